package dev.weft.controlplane.ledger.event;

import java.util.stream.Stream;

/** The event types, each with the numeric kind of its entries and a name for users and programs. */
public enum EventType {
    GENESIS(EventCodec.GENESIS, "genesis"),
    ADMISSION(EventCodec.ADMISSION, "admission"),
    INVITE_ISSUED(EventCodec.INVITE_ISSUED, "invite-issued"),
    INVITE_WITHDRAWN(EventCodec.INVITE_WITHDRAWN, "invite-withdrawn"),
    ANNOUNCED(EventCodec.ANNOUNCED, "announced"),
    LEFT(EventCodec.LEFT, "left"),
    SUSPECTED(EventCodec.SUSPECTED, "suspected"),
    DEAD(EventCodec.DEAD, "dead"),
    REVOKED(EventCodec.REVOKED, "revoked"),
    OLD_CHECKPOINT(EventCodec.OLD_CHECKPOINT, "old-checkpoint"),
    CLOCK_WAS_AHEAD(EventCodec.CLOCK_WAS_AHEAD, "clock-was-ahead"),
    ACCESS_RULES(EventCodec.ACCESS_RULES, "access-rules"),
    ROLE_SET(EventCodec.ROLE_SET, "role-set"),
    RECOVERY_KEY(EventCodec.RECOVERY_KEY, "recovery-key"),
    RECOVERY_BEGUN(EventCodec.RECOVERY_BEGUN, "recovery-begun"),
    INVITE_TERMS(EventCodec.INVITE_TERMS, "invite-terms"),
    TERMS_MET(EventCodec.TERMS_MET, "terms-met"),
    FORGOTTEN(EventCodec.FORGOTTEN, "forgotten"),
    ADDRESSES_KEPT(EventCodec.ADDRESSES_KEPT, "addresses-kept"),
    OUTAGE(EventCodec.OUTAGE, "outage"),
    STATED(EventCodec.STATED, "stated"),
    SUPERSEDING(EventCodec.SUPERSEDING, "superseding"),
    ORIGIN(EventCodec.ORIGIN, "origin"),
    CHECKPOINT(EventCodec.CHECKPOINT, "checkpoint"),
    ROLE_TAKEN(EventCodec.ROLE_TAKEN, "role-taken"),
    REVIEW(EventCodec.REVIEW, "review"),
    COPY(EventCodec.COPY, "copy"),
    HEARD(EventCodec.HEARD, "heard"),
    /** Any other kind, or an unreadable body. */
    UNKNOWN(-1, "unknown");

    /** Cached, because millions of entries are read and each call of values() makes a copy. */
    private static final EventType[] ALL = values();

    final int kind;
    final String word;

    EventType(int kind, String word) {
        this.kind = kind;
        this.word = word;
    }

    /** The type for an entry kind. */
    static EventType of(int kind) {
        for (EventType type : ALL) {
            if (type.kind == kind) {
                return type;
            }
        }
        return UNKNOWN;
    }

    /** All types that this version can read. */
    static Stream<EventType> known() {
        return Stream.of(values()).filter(type -> type != UNKNOWN);
    }
}
