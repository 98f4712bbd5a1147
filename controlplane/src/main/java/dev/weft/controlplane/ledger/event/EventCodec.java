package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.ClockWasAhead;
import dev.weft.controlplane.ledger.event.Event.Dead;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.Event.Suspected;
import dev.weft.controlplane.ledger.event.Event.Unknown;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes events: a kind, and a body of positional CBOR. The longer bodies have a codec for each family of
 * kinds. It opens the array when it writes, and finds it open when it reads; this class closes it.
 */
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

    /** Of the longest body that is no list, a part of a revocation. */
    private static final int MAX_FIELDS = 7;

    /** The position in this list is a role's number on the wire. */
    private static final List<Role> ROLES = List.of(Role.MEMBER, Role.ADMIN, Role.OWNER);

    private static final List<Event.Review.Step> STEPS = List.of(Event.Review.Step.values());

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
        return CborWriter.write(writer -> encode(writer, event));
    }

    private static void encode(CborWriter writer, Event event) {
        switch (event) {
            case Genesis genesis -> AdmissionCodec.encode(writer, genesis);
            case Admission admission -> AdmissionCodec.encode(writer, admission);
            case InviteIssued issued -> issued.invite().encode(writer.array(1));
            case InviteWithdrawn withdrawn -> AdmissionCodec.encode(writer, withdrawn);
            case Revoked revoked -> AdmissionCodec.encode(writer, revoked);
            case Announced announced -> StatusCodec.encode(writer, announced);
            case Event.Left _ -> writer.array(0);
            case Suspected suspected -> StatusCodec.encode(writer, suspected);
            case Dead dead -> StatusCodec.encode(writer, dead);
            case Event.Outage outage -> StatusCodec.encode(writer, outage);
            case Checkpoint checkpoint -> CheckpointCodec.encode(writer, checkpoint);
            case Event.OldCheckpoint checkpoint -> CheckpointCodec.encode(writer, checkpoint);
            case ClockWasAhead clock -> writer.array(1).number(clock.aheadMillis());
            case AccessRules rules ->
                writer.array(5)
                        .bytes(longBytes(rules.digest()))
                        .number(rules.part())
                        .number(rules.parts())
                        .number(rules.trialMillis())
                        .bytes(rules.piece());
            case Event.Forgotten list -> ForgettingCodec.encode(writer, list);
            case Event.AddressesKept kept -> ForgettingCodec.encode(writer, kept);
            case Event.Stated fact -> FactCodec.encode(writer, fact);
            case Event.Superseding naming -> FactCodec.encode(writer, naming);
            case Event.RoleSet set ->
                writer.array(4)
                        .bytes(set.target().toBytes())
                        .number(ROLES.indexOf(set.role()))
                        .number(set.version())
                        .bytes(hashBytes(set.upheld()));
            case Event.RecoveryKey named -> writer.array(1).bytes(named.key().toBytes());
            case Event.RecoveryBegun begun -> writer.array(1).bytes(begun.designation());
            case Event.InviteTerms terms ->
                writer.array(3)
                        .bytes(terms.inviteKey().toBytes())
                        .bool(terms.owner())
                        .bytes(idOrNone(terms.replaces()));
            case Event.Origin origin ->
                writer.array(3)
                        .bytes(origin.device().toBytes())
                        .text(origin.name())
                        .bytes(hashBytes(origin.entries()));
            case Event.RoleTaken taken -> writer.array(1).bytes(hashBytes(taken.promotions()));
            case Event.Review review ->
                writer.array(3)
                        .bytes(review.target().toBytes())
                        .number(STEPS.indexOf(review.step()))
                        .bytes(hashBytes(review.closings()));
            case Event.Copy copy ->
                writer.array(3)
                        .bytes(longBytes(copy.entry()))
                        .number(copy.part())
                        .bytes(copy.piece());
            case Event.Heard heard -> writer.array(1).bytes(longBytes(heard.review()));
            case Event.TermsMet met ->
                writer.array(3)
                        .bytes(met.inviteKey().toBytes())
                        .bytes(met.invitee().toBytes())
                        .bytes(idOrNone(met.replaces()));
            case Unknown _ -> throw new IllegalArgumentException("an unknown event cannot be encoded");
        }
        writer.end();
    }

    /** The entry's event; {@link Unknown} for a kind from another version or an unreadable body. */
    public static Event decode(Entry entry) {
        try {
            return CborReader.read(entry.body(), reader -> decodeBody(entry.kind(), reader), EventCodec::encode);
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

    /** A body with too few fields fails where one is missing, and one with too many where its array has to end. */
    private static Event decodeBody(int kind, CborReader reader) throws MalformedException {
        int size = switch (kind) {
            case FORGOTTEN -> reader.array(1, ForgettingCodec.MAX_GONE);
            case ADDRESSES_KEPT -> reader.array(1, Event.AddressesKept.MAX_MEMBERS);
            default -> reader.array(0, MAX_FIELDS);
        };
        Event event = switch (kind) {
            case GENESIS -> AdmissionCodec.decodeGenesis(reader);
            case ADMISSION -> AdmissionCodec.decodeAdmission(reader);
            case INVITE_ISSUED -> new InviteIssued(Invite.decode(reader));
            case ANNOUNCED -> StatusCodec.decodeAnnounced(reader);
            case LEFT -> new Event.Left();
            case SUSPECTED -> StatusCodec.decodeSuspected(reader, size);
            case DEAD -> StatusCodec.decodeDead(reader);
            case OUTAGE -> StatusCodec.decodeOutage(reader);
            case INVITE_WITHDRAWN -> AdmissionCodec.decodeInviteWithdrawn(reader);
            case REVOKED -> AdmissionCodec.decodeRevoked(reader, size);
            case CHECKPOINT -> CheckpointCodec.decode(reader);
            case OLD_CHECKPOINT -> CheckpointCodec.decodeOld(reader);
            case CLOCK_WAS_AHEAD -> new ClockWasAhead(reader.number(1, ClockWasAhead.MAX_MILLIS));
            case ACCESS_RULES -> decodeAccessRules(reader);
            case FORGOTTEN -> ForgettingCodec.decodeForgotten(reader, size);
            case ADDRESSES_KEPT -> ForgettingCodec.decodeAddressesKept(reader, size);
            case STATED -> FactCodec.decode(reader);
            case SUPERSEDING -> FactCodec.decodeSuperseding(reader);
            case ROLE_SET ->
                new Event.RoleSet(
                        node(reader),
                        ROLES.get((int) reader.number(0, ROLES.size() - 1)),
                        (int) reader.number(1, Event.RoleSet.MAX_VERSION),
                        hashes(reader, Event.RoleSet.MAX_UPHELD));
            case RECOVERY_KEY -> new Event.RecoveryKey(key(reader));
            case RECOVERY_BEGUN -> new Event.RecoveryBegun(reader.bytes(0, LedgerLimits.MAX_ENTRY_BYTES));
            case INVITE_TERMS -> new Event.InviteTerms(key(reader), reader.bool(), nodeOrNone(reader));
            case ORIGIN ->
                new Event.Origin(
                        node(reader), reader.text(NodeName.MAX_LENGTH), hashes(reader, Event.Origin.MAX_ENTRIES));
            case ROLE_TAKEN -> new Event.RoleTaken(hashes(reader, Event.RoleTaken.MAX_PROMOTIONS));
            case REVIEW ->
                new Event.Review(
                        node(reader),
                        STEPS.get((int) reader.number(0, STEPS.size() - 1)),
                        hashes(reader, Event.Review.MAX_CLOSINGS));
            case COPY ->
                new Event.Copy(hash(reader), (int) reader.number(1, 2), reader.bytes(1, Event.Copy.MAX_PIECE_BYTES));
            case HEARD -> new Event.Heard(hash(reader));
            case TERMS_MET -> new Event.TermsMet(key(reader), node(reader), nodeOrNone(reader));
            default -> throw new MalformedException("kind " + kind);
        };
        reader.end();
        return event;
    }

    private static AccessRules decodeAccessRules(CborReader reader) throws MalformedException {
        long digest = hash(reader);
        int part = (int) reader.number(1, AccessRules.MAX_PARTS);
        int parts = (int) reader.number(part, AccessRules.MAX_PARTS);
        long trialMillis = reader.number(0, AccessRules.MAX_TRIAL_MILLIS);
        return new AccessRules(digest, part, parts, trialMillis, reader.bytes(0, AccessRules.MAX_PIECE_BYTES));
    }

    static byte[] longBytes(long hash) {
        return ByteBuffer.allocate(Long.BYTES).putLong(hash).array();
    }

    static byte[] hashBytes(List<Long> hashes) {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * hashes.size());
        hashes.forEach(bytes::putLong);
        return bytes.array();
    }

    static long hash(CborReader reader) throws MalformedException {
        return ByteBuffer.wrap(reader.bytes(Long.BYTES)).getLong();
    }

    /** Surplus bytes fail the check that a body is encoded in only one way. */
    static List<Long> hashes(CborReader reader, int most) throws MalformedException {
        ByteBuffer bytes = ByteBuffer.wrap(reader.bytes(0, Long.BYTES * most));
        List<Long> hashes = new ArrayList<>();
        while (bytes.remaining() >= Long.BYTES) {
            hashes.add(bytes.getLong());
        }
        return List.copyOf(hashes);
    }

    static <T> List<T> list(CborReader reader, int least, int most, CborReader.Decoder<T> item)
            throws MalformedException {
        List<T> items = new ArrayList<>();
        for (int left = reader.array(least, most); left > 0; left--) {
            items.add(item.decode(reader));
        }
        reader.end();
        return List.copyOf(items);
    }

    static NodeId node(CborReader reader) throws MalformedException {
        return NodeId.fromBytes(reader.bytes(NodeId.BYTES));
    }

    private static byte[] idOrNone(@Nullable NodeId node) {
        return node == null ? new byte[0] : node.toBytes();
    }

    /** Any other length than none or an id's fails the check that a body is encoded in only one way. */
    private static @Nullable NodeId nodeOrNone(CborReader reader) throws MalformedException {
        byte[] bytes = reader.bytes(0, NodeId.BYTES);
        return bytes.length == NodeId.BYTES ? NodeId.fromBytes(bytes) : null;
    }

    static PublicKey32 key(CborReader reader) throws MalformedException {
        return PublicKey32.fromBytes(reader.bytes(PublicKey32.BYTES));
    }
}
