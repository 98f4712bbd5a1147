package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.Event.AddressesKept;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.ClockWasAhead;
import dev.weft.controlplane.ledger.event.Event.Dead;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.Event.Forgotten;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.Event.Gone;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteTerms;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.OldCheckpoint;
import dev.weft.controlplane.ledger.event.Event.Origin;
import dev.weft.controlplane.ledger.event.Event.Outage;
import dev.weft.controlplane.ledger.event.Event.Review;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.Event.Superseding;
import dev.weft.controlplane.ledger.event.Event.Suspected;
import dev.weft.controlplane.ledger.event.Event.TermsMet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@link BodyWriter} writes. A body with too few fields fails where one is missing, and one with too many
 * where its array has to end. Surplus bytes in a field fail the check that a body is encoded in only one way.
 */
record BodyReader(CborReader reader) {
    /** Of the longest body that is no list, a part of a revocation. */
    private static final int MAX_FIELDS = 7;

    private static final int MAX_GONE = ForgettingCodec.FULL_BYTES / NodeId.BYTES + 1;
    private static final int MAX_ATTEMPT = 1 << 30;
    private static final long MAX_KEPT_NUMBER = Long.MAX_VALUE - 2;

    Event event(int kind) throws MalformedException {
        int size = switch (kind) {
            case EventCodec.FORGOTTEN -> reader.array(1, MAX_GONE);
            case EventCodec.ADDRESSES_KEPT -> reader.array(1, AddressesKept.MAX_MEMBERS);
            default -> reader.array(0, MAX_FIELDS);
        };
        return closed(
                switch (kind) {
                    case EventCodec.GENESIS ->
                        new Genesis(name(), range(), key(), key(), reader.bytes(Genesis.SALT_BYTES));
                    case EventCodec.ADMISSION ->
                        new Admission(Invite.decode(reader), key(), key(), reader.bytes(Crypto.SIGNATURE_BYTES));
                    case EventCodec.INVITE_ISSUED -> new InviteIssued(Invite.decode(reader));
                    case EventCodec.INVITE_WITHDRAWN -> withdrawal();
                    case EventCodec.ANNOUNCED ->
                        new Announced(
                                name(),
                                key(),
                                endpoints(),
                                endpoints(),
                                list(0, LocalFacts.MAX_SERVICES, _ -> service()));
                    case EventCodec.LEFT -> new Event.Left();
                    case EventCodec.SUSPECTED ->
                        new Suspected(
                                incarnation(),
                                reader.bool() ? Evidence.REFUSED : Evidence.SILENT,
                                size == 2 ? Suspected.NOT_REPORTED : reader.number(0, Suspected.MAX_UNANSWERED_MILLIS));
                    case EventCodec.DEAD -> new Dead(incarnation(), list(1, Dead.MAX_SUSPICIONS, _ -> ref()));
                    case EventCodec.REVOKED -> revocation(size);
                    case EventCodec.OLD_CHECKPOINT -> oldCheckpoint();
                    case EventCodec.CLOCK_WAS_AHEAD -> new ClockWasAhead(reader.number(1, ClockWasAhead.MAX_MILLIS));
                    case EventCodec.ACCESS_RULES -> rules();
                    case EventCodec.ROLE_SET ->
                        new RoleSet(
                                node(),
                                oneOf(EventCodec.ROLES),
                                integer(1, RoleSet.MAX_VERSION),
                                hashes(RoleSet.MAX_UPHELD));
                    case EventCodec.RECOVERY_KEY -> new Event.RecoveryKey(key());
                    case EventCodec.RECOVERY_BEGUN ->
                        new Event.RecoveryBegun(reader.bytes(0, LedgerLimits.MAX_ENTRY_BYTES));
                    case EventCodec.INVITE_TERMS -> new InviteTerms(key(), reader.bool(), nodeOrNone());
                    case EventCodec.TERMS_MET -> new TermsMet(key(), node(), nodeOrNone());
                    case EventCodec.FORGOTTEN -> forgotten(size);
                    case EventCodec.ADDRESSES_KEPT -> addressesKept(size);
                    case EventCodec.OUTAGE ->
                        new Outage(
                                integer(0, Outage.SLOTS - 1),
                                reader.number(0, Outage.MAX_LASTED_MILLIS),
                                hashes(Outage.MAX_SILENT));
                    case EventCodec.STATED ->
                        new Stated(
                                factText(), reader.bool(), factText(), reader.number(1, Stated.MAX_VERSION), fields());
                    case EventCodec.SUPERSEDING ->
                        new Superseding(hash(), hashes(Superseding.MAX_REPLACED), reader.bool());
                    case EventCodec.ORIGIN -> new Origin(node(), name(), hashes(Origin.MAX_ENTRIES));
                    case EventCodec.CHECKPOINT ->
                        new Checkpoint(runs(), reader.number(0, Long.MAX_VALUE), reader.number(0, Long.MAX_VALUE));
                    case EventCodec.ROLE_TAKEN -> new Event.RoleTaken(hashes(Event.RoleTaken.MAX_PROMOTIONS));
                    case EventCodec.REVIEW -> new Review(node(), oneOf(EventCodec.STEPS), hashes(Review.MAX_CLOSINGS));
                    case EventCodec.COPY ->
                        new Event.Copy(hash(), integer(1, 2), reader.bytes(1, Event.Copy.MAX_PIECE_BYTES));
                    case EventCodec.HEARD -> new Event.Heard(hash());
                    default -> throw new MalformedException("kind " + kind);
                });
    }

    private Ipv4Range range() throws MalformedException {
        return new Ipv4Range(ByteBuffer.wrap(reader.bytes(4)).getInt(), integer(0, 32));
    }

    private InviteWithdrawn withdrawal() throws MalformedException {
        PublicKey32 inviteKey = key();
        int part = integer(1, InviteWithdrawn.MAX_PARTS);
        int parts = integer(part, InviteWithdrawn.MAX_PARTS);
        return new InviteWithdrawn(inviteKey, part, parts, list(0, InviteWithdrawn.MAX_ADMITTED, _ -> node()));
    }

    private List<Endpoint> endpoints() throws MalformedException {
        return Contact.decodeEndpoints(reader, LocalFacts.MAX_ENDPOINTS);
    }

    private Service service() throws MalformedException {
        reader.array(3);
        String name = reader.text(64);
        int port = integer(1, 65535);
        Map<String, String> attributes = new TreeMap<>();
        for (int left = reader.array(0, Service.MAX_ATTRIBUTES); left > 0; left--) {
            reader.array(2);
            attributes.put(reader.text(Service.MAX_KEY_LENGTH), reader.text(Service.MAX_VALUE_LENGTH));
            reader.end();
        }
        reader.end();
        return closed(new Service(name, port, attributes));
    }

    private Incarnation incarnation() throws MalformedException {
        reader.array(3);
        return closed(new Incarnation(node(), sequence(), hash()));
    }

    private EntryRef ref() throws MalformedException {
        reader.array(2);
        return closed(new EntryRef(node(), sequence()));
    }

    private Revoked revocation(int size) throws MalformedException {
        NodeId target = node();
        long last = sequence();
        Cut end = size == 2 ? Cut.at(last) : new Cut(last, hash(), reader.number(1, last), hashes(Cut.MAX_OLDER));
        int part = size == 7 ? integer(1, Cut.MAX_PARTS) : 1;
        return new Revoked(target, end, part, size == 7 ? integer(part, Cut.MAX_PARTS) : 1);
    }

    private OldCheckpoint oldCheckpoint() throws MalformedException {
        List<Long> kept = new ArrayList<>();
        for (int left = reader.array(0, OldCheckpoint.MAX_KEPT); left > 0; left--) {
            kept.add(reader.number((kept.isEmpty() ? 1 : kept.getLast()) + 1, MAX_KEPT_NUMBER));
        }
        return closed(new OldCheckpoint(List.copyOf(kept)));
    }

    private AccessRules rules() throws MalformedException {
        long digest = hash();
        int part = integer(1, AccessRules.MAX_PARTS);
        int parts = integer(part, AccessRules.MAX_PARTS);
        long trialMillis = reader.number(0, AccessRules.MAX_TRIAL_MILLIS);
        return new AccessRules(digest, part, parts, trialMillis, reader.bytes(0, AccessRules.MAX_PIECE_BYTES));
    }

    private Forgotten forgotten(int size) throws MalformedException {
        List<Gone> members = new ArrayList<>();
        for (int left = size; left > 0; left--) {
            byte[] bytes = reader.bytes(Long.BYTES + NodeId.BYTES, Long.BYTES + NodeId.BYTES * MAX_GONE);
            long invite = ByteBuffer.wrap(bytes).getLong();
            for (int at = Long.BYTES; at + NodeId.BYTES <= bytes.length; at += NodeId.BYTES) {
                members.add(new Gone(NodeId.fromBytes(Arrays.copyOfRange(bytes, at, at + NodeId.BYTES)), invite));
            }
        }
        return new Forgotten(List.copyOf(members));
    }

    private AddressesKept addressesKept(int size) throws MalformedException {
        SortedMap<NodeId, Integer> attempts = new TreeMap<>();
        for (int left = size; left > 0; left--) {
            reader.array(2);
            attempts.put(node(), integer(1, MAX_ATTEMPT));
            reader.end();
        }
        return new AddressesKept(attempts);
    }

    private SortedMap<String, String> fields() throws MalformedException {
        SortedMap<String, String> fields = new TreeMap<>();
        for (int pairs = reader.array(0, 2 * Stated.MAX_FIELDS) / 2; pairs > 0; pairs--) {
            fields.put(factText(), factText());
        }
        return closed(fields);
    }

    private String factText() throws MalformedException {
        return reader.text(Stated.MAX_CHARACTERS);
    }

    private List<Long> runs() throws MalformedException {
        List<Long> kept = new ArrayList<>();
        long last = 1;
        for (int left = reader.array(0, 2 * Checkpoint.MAX_KEPT) / 2; left > 0; left--) {
            long first = last + reader.number(1, MAX_KEPT_NUMBER - Checkpoint.MAX_KEPT - last);
            last = first + reader.number(1, Checkpoint.MAX_KEPT - kept.size()) - 1;
            LongStream.rangeClosed(first, last).forEach(kept::add);
        }
        return closed(List.copyOf(kept));
    }

    private <T> List<T> list(int least, int most, CborReader.Decoder<T> item) throws MalformedException {
        List<T> items = new ArrayList<>();
        for (int left = reader.array(least, most); left > 0; left--) {
            items.add(item.decode(reader));
        }
        return closed(List.copyOf(items));
    }

    /** Ends the array from which the value was read. */
    private <T> T closed(T value) throws MalformedException {
        reader.end();
        return value;
    }

    private int integer(int least, int most) throws MalformedException {
        return (int) reader.number(least, most);
    }

    private <T> T oneOf(List<T> choices) throws MalformedException {
        return choices.get(integer(0, choices.size() - 1));
    }

    private long sequence() throws MalformedException {
        return reader.number(1, Long.MAX_VALUE - 1);
    }

    private String name() throws MalformedException {
        return NodeName.check(reader.text(NodeName.MAX_LENGTH));
    }

    private long hash() throws MalformedException {
        return ByteBuffer.wrap(reader.bytes(Long.BYTES)).getLong();
    }

    private List<Long> hashes(int most) throws MalformedException {
        ByteBuffer bytes = ByteBuffer.wrap(reader.bytes(0, Long.BYTES * most));
        List<Long> hashes = new ArrayList<>();
        while (bytes.remaining() >= Long.BYTES) {
            hashes.add(bytes.getLong());
        }
        return List.copyOf(hashes);
    }

    private NodeId node() throws MalformedException {
        return NodeId.fromBytes(reader.bytes(NodeId.BYTES));
    }

    private @Nullable NodeId nodeOrNone() throws MalformedException {
        byte[] bytes = reader.bytes(0, NodeId.BYTES);
        return bytes.length == NodeId.BYTES ? NodeId.fromBytes(bytes) : null;
    }

    private PublicKey32 key() throws MalformedException {
        return PublicKey32.fromBytes(reader.bytes(PublicKey32.BYTES));
    }
}
