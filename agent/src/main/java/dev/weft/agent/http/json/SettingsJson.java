package dev.weft.agent.http.json;

import java.util.Map;

/**
 * The settings with which the agent runs.
 *
 * @param file where it has read them
 * @param start counts the starts within this process
 * @param refused why the last restart went back to the former settings; empty if it did not
 * @param values every setting by its key, also those that the file leaves out
 * @param defaultName the name while the file has none
 */
public record SettingsJson(String file, int start, String refused, Map<String, Object> values, String defaultName) {}
