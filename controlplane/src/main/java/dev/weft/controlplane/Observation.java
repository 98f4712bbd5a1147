package dev.weft.controlplane;

import dev.weft.controlplane.identity.NodeId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A state in which this machine saw a member, with the evidence.
 *
 * @param since when it began, as far as this machine can tell
 * @param witness the member whose accusation this rests on, if any
 */
public record Observation(
        MemberStatus status,
        Instant since,
        Reason reason,
        @Nullable NodeId witness) {
    /** What a state rests on. */
    public enum Reason {
        /** Nothing speaks against the member, or an entry has ended its membership. */
        NONE(""),
        /** Its host answered that nothing listens on the agent's port. */
        REFUSED("refused"),
        /** Nothing came back. */
        SILENT("silent"),
        /** Nothing came back from several members at once. */
        OUTAGE("outage"),
        /** Another member could not reach it, and this machine has not found the same. */
        REPORTED("reported"),
        /** The coordinator gets no report from it. */
        COORDINATOR("coordinator"),
        /** The coordinator has not said anything of it yet. */
        UNCHECKED("unchecked"),
        /** It gave notice that its agent stops. */
        STOPPED("stopped"),
        /** It gave notice that its agent starts again at once. */
        RESTARTING("restarting"),
        /** It gave that notice, and stayed away. */
        OVERDUE("overdue");

        private final String word;

        Reason(String word) {
            this.word = word;
        }

        /** The name in JSON and in the log; empty for {@link #NONE}. */
        public String word() {
            return word;
        }

        /** Whether a lost link explains it as well as a failure would. */
        public boolean isSilence() {
            return this == SILENT || this == OUTAGE;
        }

        /** Whether the member is doing what it gave notice of. */
        public boolean isPlanned() {
            return this == STOPPED || this == RESTARTING;
        }
    }

    /** A member's state as its view has it, without evidence. */
    public static Observation of(Member member) {
        return new Observation(member.status(), member.since(), Reason.NONE, null);
    }

    /** Returns a copy with a reason that needs no witness. */
    public Observation because(Reason other) {
        return new Observation(status, since, other, null);
    }

    /** Returns a copy that began at this time. */
    public Observation from(Instant time) {
        return new Observation(status, time, reason, witness);
    }

    /** The evidence in words, which call the member {@code it}; empty if there is none to tell. */
    public String detail(Snapshot snapshot) {
        if (status == MemberStatus.ALIVE && reason.isPlanned()) {
            return "it has given notice that its agent stops";
        }
        return switch (reason) {
            case NONE -> "";
            case REFUSED -> "its host told " + who(snapshot) + " that no agent listens";
            case SILENT -> who(snapshot) + " got no answer from it";
            case OUTAGE -> who(snapshot) + " lost contact with it and with others at once";
            case REPORTED -> who(snapshot) + " could not reach it";
            case COORDINATOR -> "its reports did not reach the coordinator";
            case UNCHECKED -> "the coordinator has not reported on it yet";
            case STOPPED -> "its agent was shut down";
            case RESTARTING -> "its agent stopped in order to restart";
            case OVERDUE -> "its agent stopped in order to restart, and stayed away";
        };
    }

    private String who(Snapshot snapshot) {
        return witness == null || witness.equals(snapshot.self())
                ? "this machine"
                : snapshot.view().member(witness).map(Member::name).orElse(witness.shortText());
    }
}
