package dev.weft.agent.rules;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * Rules submitted by a user.
 *
 * @param text the contents of the file
 * @param file the file name for messages; null means "rules"
 * @param trialSeconds the time after which the rules expire unless they are kept; null for no expiry
 * @param own whether an owner means its own rules instead of the network's
 */
@JsonInclude(JsonInclude.Include.NON_NULL) // An older agent may still be running and not know every field.
public record RulesRequestJson(
        @Nullable String text,
        @Nullable String file,
        @Nullable Long trialSeconds,
        @Nullable Boolean own) {
    /** The network's rules on an owner, and else this machine's. */
    public RulesRequestJson(@Nullable String text, @Nullable String file, @Nullable Long trialSeconds) {
        this(text, file, trialSeconds, null);
    }
}
