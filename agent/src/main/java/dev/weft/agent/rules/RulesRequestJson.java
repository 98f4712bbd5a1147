package dev.weft.agent.rules;

import org.jspecify.annotations.Nullable;

/**
 * Rules submitted by a user.
 *
 * @param text the contents of the file
 * @param file the file name for messages; null means "rules"
 * @param trialSeconds the time after which the rules expire unless they are kept; null for no expiry
 */
public record RulesRequestJson(
        @Nullable String text,
        @Nullable String file,
        @Nullable Long trialSeconds) {}
