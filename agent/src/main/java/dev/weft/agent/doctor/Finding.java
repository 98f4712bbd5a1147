package dev.weft.agent.doctor;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/**
 * The result of one check.
 *
 * @param topic the subject of the check, in one word
 * @param state the severity
 * @param text the details, with a remedy unless the state is fine
 */
public record Finding(String topic, State state, String text) {
    /** The severity of a finding. */
    public enum State {
        FINE,
        /** Worth knowing, but an agent can still work. */
        NOTE,
        /** An agent cannot work, or not with every member. */
        TROUBLE;

        /** The name used in text and JSON output. */
        @JsonValue
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Finding fine(String topic, String text) {
        return new Finding(topic, State.FINE, text);
    }

    static Finding note(String topic, String text) {
        return new Finding(topic, State.NOTE, text);
    }

    static Finding trouble(String topic, String text) {
        return new Finding(topic, State.TROUBLE, text);
    }
}
