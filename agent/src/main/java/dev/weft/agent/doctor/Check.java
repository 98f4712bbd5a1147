package dev.weft.agent.doctor;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Remedies;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.program.command.Remedy;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The result of one check.
 *
 * @param topic the subject of the check, in one word
 * @param state the severity
 * @param text the details, with a remedy unless the state is fine
 * @param code the kind of finding; null if the state is fine
 * @param commands what ends it; without any, a person must act or nothing is needed
 * @param follows as in {@link FindingJson}
 * @param repair null if Weft cannot repair it; the changes are worked out on demand, since they depend on earlier
 *     repairs
 */
public record Check(
        String topic,
        State state,
        String text,
        @Nullable String code,
        List<Remedy.Step> commands,
        @Nullable String follows,
        @JsonIgnore @Nullable Supplier<Repair> repair) {
    /** The outcome of a check. */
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

    /** A check that found nothing. */
    public static Check fine(String topic, String text) {
        return new Check(topic, State.FINE, text, null, List.of(), null, null);
    }

    /** A check that found something. */
    public static Check found(String topic, Code code, String text) {
        return of(topic, FindingJson.of(code.found(text)));
    }

    /** A finding of the agent. */
    public static Check of(String topic, FindingJson finding) {
        return new Check(
                topic,
                finding.needsAction() ? State.TROUBLE : State.NOTE,
                finding.evidence(),
                finding.code(),
                finding.commands(),
                finding.follows(),
                null);
    }

    /** With another remedy than that of its kind. */
    public Check mendedBy(Remedy remedy) {
        return new Check(topic, state, text, code, remedy.steps(), follows, repair);
    }

    Check with(Supplier<Repair> offered) {
        return new Check(topic, state, text, code, Remedies.REPAIR.steps(), follows, offered);
    }
}
