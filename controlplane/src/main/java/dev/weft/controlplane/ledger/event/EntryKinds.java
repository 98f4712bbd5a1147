package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.feed.Entry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** The kinds of entries that this version can read, each with its name for users and programs, and its event. */
public final class EntryKinds {
    private static final String OTHER = "kind-";

    private static final List<Kind> KNOWN = List.of(
            new Kind(EventCodec.GENESIS, "genesis", Event.Genesis.class),
            new Kind(EventCodec.ADMISSION, "admission", Event.Admission.class),
            new Kind(EventCodec.INVITE_ISSUED, "invite-issued", Event.InviteIssued.class),
            new Kind(EventCodec.INVITE_WITHDRAWN, "invite-withdrawn", Event.InviteWithdrawn.class),
            new Kind(EventCodec.ANNOUNCED, "announced", Event.Announced.class),
            new Kind(EventCodec.LEFT, "left", Event.Left.class),
            new Kind(EventCodec.SUSPECTED, "suspected", Event.Suspected.class),
            new Kind(EventCodec.DEAD, "dead", Event.Dead.class),
            new Kind(EventCodec.REVOKED, "revoked", Event.Revoked.class),
            new Kind(EventCodec.OLD_CHECKPOINT, "old-checkpoint", Event.OldCheckpoint.class),
            new Kind(EventCodec.CLOCK_WAS_AHEAD, "clock-was-ahead", Event.ClockWasAhead.class),
            new Kind(EventCodec.ACCESS_RULES, "access-rules", Event.AccessRules.class),
            new Kind(EventCodec.ROLE_SET, "role-set", Event.RoleSet.class),
            new Kind(EventCodec.RECOVERY_KEY, "recovery-key", Event.RecoveryKey.class),
            new Kind(EventCodec.RECOVERY_BEGUN, "recovery-begun", Event.RecoveryBegun.class),
            new Kind(EventCodec.INVITE_TERMS, "invite-terms", Event.InviteTerms.class),
            new Kind(EventCodec.TERMS_MET, "terms-met", Event.TermsMet.class),
            new Kind(EventCodec.FORGOTTEN, "forgotten", Event.Forgotten.class),
            new Kind(EventCodec.ADDRESSES_KEPT, "addresses-kept", Event.AddressesKept.class),
            new Kind(EventCodec.OUTAGE, "outage", Event.Outage.class),
            new Kind(EventCodec.STATED, "stated", Event.Stated.class),
            new Kind(EventCodec.SUPERSEDING, "superseding", Event.Superseding.class),
            new Kind(EventCodec.ORIGIN, "origin", Event.Origin.class),
            new Kind(EventCodec.CHECKPOINT, "checkpoint", Event.Checkpoint.class),
            new Kind(EventCodec.ROLE_TAKEN, "role-taken", Event.RoleTaken.class),
            new Kind(EventCodec.REVIEW, "review", Event.Review.class),
            new Kind(EventCodec.COPY, "copy", Event.Copy.class),
            new Kind(EventCodec.HEARD, "heard", Event.Heard.class));

    private static final Map<Class<?>, Integer> NUMBERS =
            KNOWN.stream().collect(Collectors.toMap(Kind::type, Kind::number));

    private record Kind(int number, String word, Class<? extends Event> type) {}

    private EntryKinds() {}

    static int of(Class<? extends Event> type) {
        return Objects.requireNonNull(NUMBERS.get(type));
    }

    /** The kind's name; {@code kind-N} for a kind that this version does not know. */
    public static String word(int number) {
        return KNOWN.stream()
                .filter(kind -> kind.number == number)
                .findFirst()
                .map(Kind::word)
                .orElse(OTHER + number);
    }

    /** The kind with that name; empty if there is none. */
    public static OptionalInt parse(String text) {
        OptionalInt known = KNOWN.stream()
                .filter(kind -> kind.word.equals(text))
                .mapToInt(Kind::number)
                .findFirst();
        if (known.isPresent() || !text.matches(OTHER + "[0-9]{1,5}")) {
            return known;
        }
        int number = Integer.parseInt(text.substring(OTHER.length()));
        return number <= Entry.MAX_KIND ? OptionalInt.of(number) : OptionalInt.empty();
    }

    /** The names of all kinds that this version knows. */
    public static List<String> words() {
        return KNOWN.stream().map(Kind::word).toList();
    }
}
