package dev.weft.agent.http.view;

import dev.weft.agent.http.json.SettingsJson;

/** The running agent's settings. */
public interface SettingsControl {
    SettingsJson state();

    /**
     * Reads the file, so that the agent starts again with it when it is next stopped.
     *
     * @throws dev.weft.agent.config.ConfigException if the file is invalid
     */
    void prepareRestart();

    /** The options that make a command act on this agent, each after a space. */
    String selection();
}
