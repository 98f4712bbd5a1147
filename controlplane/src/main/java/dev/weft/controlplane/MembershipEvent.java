package dev.weft.controlplane;

import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A change to one member.
 *
 * @param kind what happened
 * @param member the member after the change; {@link Member#cause()} is the entry that caused it
 * @param before its account before the change; null for a member that was not known, or if not reported
 * @param changes what else is new about it: for each field, a few words whose subject is the member
 */
public record MembershipEvent(
        Kind kind, Member member, @Nullable Account before, SortedMap<String, String> changes) {
    public MembershipEvent {
        changes = Collections.unmodifiableSortedMap(new TreeMap<>(changes));
    }

    /**
     * The event that a person should be alerted with, if any. A member that has given notice becomes {@code DEAD} only
     * when it is missed, and only one that was missed has {@code RECOVERED}.
     *
     * @param after the snapshot that this event came with
     */
    public Optional<MembershipEvent> alert(Snapshot after) {
        if (kind != Kind.REVOKED && member.id().equals(after.self())) {
            return Optional.empty();
        } else if (kind == Kind.JOINED || kind == Kind.LEFT || kind == Kind.REVOKED) {
            return Optional.of(this);
        }
        Account now = after.account(member);
        if (now.isMissed() != (before != null && before.isMissed())) {
            return as(now.isMissed() ? Kind.DEAD : Kind.RECOVERED);
        }
        return now.keepsRestarting() && before != null && !before.keepsRestarting()
                ? as(Kind.UPDATED)
                : Optional.empty();
    }

    private Optional<MembershipEvent> as(Kind other) {
        return Optional.of(new MembershipEvent(other, member, before, changes));
    }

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
