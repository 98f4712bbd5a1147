package dev.weft.controlplane;

import java.util.Locale;

/**
 * A change to one member.
 *
 * @param kind what happened
 * @param member the member after the change; {@link Member#cause()} is the entry that caused it
 */
public record MembershipEvent(Kind kind, Member member) {
    /** What happened to a member. */
    public enum Kind {
        JOINED,
        LEFT,
        SUSPECTED,
        DEAD,
        RECOVERED,
        UPDATED,
        REVOKED;

        /** The machine-readable event name: {@code member-joined}, … */
        public String word() {
            return "member-" + name().toLowerCase(Locale.ROOT);
        }
    }
}
