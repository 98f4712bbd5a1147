package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.Unknown;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Encodes and decodes events: a kind, and a body of positional CBOR. */
public final class EventCodec {
    static final int GENESIS = 1;
    public static final int ADMISSION = 2;
    public static final int INVITE_ISSUED = 3;
    public static final int INVITE_WITHDRAWN = 4;
    public static final int ANNOUNCED = 5;
    public static final int LEFT = 6;
    public static final int SUSPECTED = 7;
    public static final int DEAD = 8;
    public static final int REVOKED = 9;
    public static final int OLD_CHECKPOINT = 10;
    public static final int CLOCK_WAS_AHEAD = 11;
    public static final int ACCESS_RULES = 12;
    public static final int ROLE_SET = 13;
    public static final int RECOVERY_KEY = 14;
    public static final int RECOVERY_BEGUN = 15;
    public static final int INVITE_TERMS = 16;
    public static final int TERMS_MET = 17;
    public static final int FORGOTTEN = 18;
    public static final int ADDRESSES_KEPT = 19;
    public static final int OUTAGE = 20;

    public static final int STATED = 30;
    public static final int SUPERSEDING = 31;
    public static final int ORIGIN = 32;
    public static final int CHECKPOINT = 33;
    public static final int ROLE_TAKEN = 34;
    public static final int REVIEW = 35;
    public static final int COPY = 36;
    public static final int HEARD = 37;

    /** The position in this list is a role's number on the wire. */
    static final List<Role> ROLES = List.of(Role.MEMBER, Role.ADMIN, Role.OWNER);

    static final List<Event.Review.Step> STEPS = List.of(Event.Review.Step.values());

    private EventCodec() {}

    /** The kind stored in the entry. */
    public static int kind(Event event) {
        return event instanceof Unknown unknown ? unknown.kind() : EntryKinds.of(event.getClass());
    }

    /** Whether the entry is of either kind of checkpoint, readable or not. */
    public static boolean isCheckpoint(Entry entry) {
        return entry.kind() == CHECKPOINT || entry.kind() == OLD_CHECKPOINT;
    }

    /** The body stored in the entry. */
    public static byte[] encode(Event event) {
        return BodyWriter.bodyOf(event);
    }

    /** The entry's event; {@link Unknown} for a kind from another version or an unreadable body. */
    public static Event decode(Entry entry) {
        try {
            return CborReader.read(
                    entry.body(), reader -> new BodyReader(reader).event(entry.kind()), EventCodec::encode);
        } catch (MalformedException | IllegalArgumentException e) {
            return new Unknown(entry.kind());
        }
    }

    /** The entry's event, if it is a readable one of this kind. An entry of another kind is not decoded. */
    public static <T extends Event> Optional<T> decode(Entry entry, Class<T> kind) {
        return entry.kind() == EntryKinds.of(kind)
                ? Optional.of(decode(entry)).filter(kind::isInstance).map(kind::cast)
                : Optional.empty();
    }

    /** The readable events of this kind among the entries. */
    public static <T extends Event> Stream<T> all(Collection<Entry> entries, Class<T> kind) {
        int number = EntryKinds.of(kind);
        return entries.stream().filter(entry -> entry.kind() == number).flatMap(entry -> decode(entry, kind).stream());
    }

    /** The invite that the entry publishes, if it is its author's. Any member can publish another member's invite. */
    public static Optional<Invite> ownInvite(Entry entry) {
        return decode(entry, InviteIssued.class)
                .map(InviteIssued::invite)
                .filter(invite -> invite.inviter().equals(entry.authorKey()));
    }
}
