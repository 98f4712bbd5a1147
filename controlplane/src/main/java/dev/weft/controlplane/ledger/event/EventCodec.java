package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.ClockWasAhead;
import dev.weft.controlplane.ledger.event.Event.Dead;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Left;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.Event.Suspected;
import dev.weft.controlplane.ledger.event.Event.Unknown;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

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
    public static final int CHECKPOINT = 10;
    public static final int CLOCK_WAS_AHEAD = 11;
    public static final int ACCESS_RULES = 12;
    public static final int ROLE_SET = 13;
    public static final int RECOVERY_KEY = 14;
    public static final int RECOVERY_BEGUN = 15;
    static final int INVITE_TERMS = 16;
    public static final int TERMS_MET = 17;
    public static final int FORGOTTEN = 18;
    public static final int ADDRESSES_KEPT = 19;

    public static final int STATED = 30;

    private EventCodec() {}

    /** The kind stored in the entry. */
    public static int kind(Event event) {
        return event instanceof Unknown unknown ? unknown.kind() : event.type().kind;
    }

    /** The body stored in the entry. */
    public static byte[] encode(Event event) {
        return CborWriter.write(writer -> encode(writer, event));
    }

    private static void encode(CborWriter writer, Event event) {
        switch (event.type()) {
            case GENESIS -> encodeGenesis(writer, (Genesis) event);
            case ADMISSION -> encodeAdmission(writer, (Admission) event);
            case INVITE_ISSUED -> {
                ((InviteIssued) event).invite().encode(writer.array(1));
                writer.end();
            }
            case ANNOUNCED -> encodeAnnounced(writer, (Announced) event);
            case LEFT -> writer.array(0).end();
            case SUSPECTED -> encodeSuspected(writer, (Suspected) event);
            case DEAD -> encodeDead(writer, (Dead) event);
            case INVITE_WITHDRAWN -> encodeInviteWithdrawn(writer, (InviteWithdrawn) event);
            case REVOKED -> encodeRevoked(writer, (Revoked) event);
            case CHECKPOINT -> {
                writer.array(1).array(((Checkpoint) event).kept().size());
                ((Checkpoint) event).kept().forEach(writer::number);
                writer.end().end();
            }
            case CLOCK_WAS_AHEAD ->
                writer.array(1).number(((ClockWasAhead) event).aheadMillis()).end();
            case ACCESS_RULES -> encodeAccessRules(writer, (AccessRules) event);
            case ROLE_SET, RECOVERY_KEY, RECOVERY_BEGUN, INVITE_TERMS, TERMS_MET ->
                GovernanceCodec.encode(writer, event);
            case FORGOTTEN -> ForgettingCodec.encode(writer, (Event.Forgotten) event);
            case ADDRESSES_KEPT -> ForgettingCodec.encode(writer, (Event.AddressesKept) event);
            case STATED -> FactCodec.encode(writer, (Event.Stated) event);
            case UNKNOWN -> throw new IllegalArgumentException("an unknown event has no body of ours");
        }
    }

    private static void encodeSuspected(CborWriter writer, Suspected suspected) {
        writer.array(suspected.tellsOfPing() ? 3 : 2);
        encodeIncarnation(writer, suspected.target());
        writer.bool(suspected.evidence() == Evidence.REFUSED);
        if (suspected.tellsOfPing()) {
            writer.number(suspected.unansweredMillis());
        }
        writer.end();
    }

    private static void encodeAccessRules(CborWriter writer, AccessRules rules) {
        writer.array(5)
                .bytes(eight(rules.digest()))
                .number(rules.part())
                .number(rules.parts())
                .number(rules.trialMillis())
                .bytes(rules.piece())
                .end();
    }

    /** The entry's event; {@link Unknown} for a kind from another version or an unreadable body. */
    public static Event decode(Entry entry) {
        try {
            return CborReader.read(entry.body(), reader -> decodeBody(entry.kind(), reader), EventCodec::encode);
        } catch (MalformedException | IllegalArgumentException e) {
            return new Unknown(entry.kind());
        }
    }

    private static Event decodeBody(int kind, CborReader reader) throws MalformedException {
        return switch (EventType.of(kind)) {
            case GENESIS -> decodeGenesis(reader);
            case ADMISSION -> decodeAdmission(reader);
            case INVITE_ISSUED -> decodeInviteIssued(reader);
            case ANNOUNCED -> decodeAnnounced(reader);
            case LEFT -> decodeLeft(reader);
            case SUSPECTED -> decodeSuspected(reader);
            case DEAD -> decodeDead(reader);
            case INVITE_WITHDRAWN -> decodeInviteWithdrawn(reader);
            case REVOKED -> decodeRevoked(reader);
            case CHECKPOINT -> decodeCheckpoint(reader);
            case CLOCK_WAS_AHEAD -> decodeClockWasAhead(reader);
            case ACCESS_RULES -> decodeAccessRules(reader);
            case ROLE_SET, RECOVERY_KEY, RECOVERY_BEGUN, INVITE_TERMS, TERMS_MET ->
                GovernanceCodec.decode(kind, reader);
            case FORGOTTEN -> ForgettingCodec.decodeForgotten(reader);
            case ADDRESSES_KEPT -> ForgettingCodec.decodeAddressesKept(reader);
            case STATED -> FactCodec.decode(reader);
            case UNKNOWN -> throw new MalformedException("kind " + kind);
        };
    }

    private static void encodeGenesis(CborWriter writer, Genesis genesis) {
        byte[] network =
                ByteBuffer.allocate(4).putInt(genesis.ipv4Range().network()).array();
        writer.array(6)
                .text(genesis.networkName())
                .bytes(network)
                .number(genesis.ipv4Range().prefixLength())
                .bytes(genesis.controlKey().toBytes())
                .bytes(genesis.wireguardKey().toBytes())
                .bytes(genesis.salt())
                .end();
    }

    private static Genesis decodeGenesis(CborReader reader) throws MalformedException {
        reader.array(6);
        String name = NodeName.check(reader.text(NodeName.MAX_LENGTH));
        int network = ByteBuffer.wrap(reader.bytes(4)).getInt();
        Ipv4Range range = new Ipv4Range(network, (int) reader.number(0, 32));
        Genesis genesis = new Genesis(name, range, key(reader), key(reader), reader.bytes(Genesis.SALT_BYTES));
        reader.end();
        return genesis;
    }

    private static void encodeAdmission(CborWriter writer, Admission admission) {
        writer.array(4);
        admission.invite().encode(writer);
        writer.bytes(admission.controlKey().toBytes())
                .bytes(admission.wireguardKey().toBytes())
                .bytes(admission.proof())
                .end();
    }

    private static Admission decodeAdmission(CborReader reader) throws MalformedException {
        reader.array(4);
        Admission admission =
                new Admission(Invite.decode(reader), key(reader), key(reader), reader.bytes(Crypto.SIGNATURE_BYTES));
        reader.end();
        return admission;
    }

    private static InviteIssued decodeInviteIssued(CborReader reader) throws MalformedException {
        reader.array(1);
        InviteIssued issued = new InviteIssued(Invite.decode(reader));
        reader.end();
        return issued;
    }

    private static void encodeAnnounced(CborWriter writer, Announced announced) {
        writer.array(5).text(announced.name()).bytes(announced.wireguardKey().toBytes());
        Contact.encodeEndpoints(writer, announced.endpoints());
        Contact.encodeEndpoints(writer, announced.controlEndpoints());
        writer.array(announced.services().size());
        for (Service service : announced.services()) {
            writer.array(3)
                    .text(service.name())
                    .number(service.port())
                    .array(service.attributes().size());
            service.attributes()
                    .forEach((name, value) ->
                            writer.array(2).text(name).text(value).end());
            writer.end().end();
        }
        writer.end().end();
    }

    private static Announced decodeAnnounced(CborReader reader) throws MalformedException {
        reader.array(5);
        String name = NodeName.check(reader.text(NodeName.MAX_LENGTH));
        PublicKey32 wireguardKey = key(reader);
        List<Endpoint> endpoints = Contact.decodeEndpoints(reader, LocalFacts.MAX_ENDPOINTS);
        List<Endpoint> controlEndpoints = Contact.decodeEndpoints(reader, LocalFacts.MAX_ENDPOINTS);
        int size = reader.array(0, LocalFacts.MAX_SERVICES);
        List<Service> services = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            services.add(decodeService(reader));
        }
        reader.end();
        reader.end();
        return new Announced(name, wireguardKey, endpoints, controlEndpoints, List.copyOf(services));
    }

    private static Service decodeService(CborReader reader) throws MalformedException {
        reader.array(3);
        String name = reader.text(64);
        int port = (int) reader.number(1, 65535);
        int size = reader.array(0, Service.MAX_ATTRIBUTES);
        Map<String, String> attributes = new TreeMap<>();
        for (int i = 0; i < size; i++) {
            reader.array(2);
            attributes.put(reader.text(Service.MAX_KEY_LENGTH), reader.text(Service.MAX_VALUE_LENGTH));
            reader.end();
        }
        reader.end();
        reader.end();
        return new Service(name, port, attributes);
    }

    private static Left decodeLeft(CborReader reader) throws MalformedException {
        reader.array(0);
        reader.end();
        return new Left();
    }

    private static Suspected decodeSuspected(CborReader reader) throws MalformedException {
        int size = reader.array(2, 3);
        Incarnation target = decodeIncarnation(reader);
        Evidence evidence = reader.bool() ? Evidence.REFUSED : Evidence.SILENT;
        long unanswered = size == 2 ? Suspected.NOT_TOLD : reader.number(0, Suspected.MAX_UNANSWERED_MILLIS);
        reader.end();
        return new Suspected(target, evidence, unanswered);
    }

    private static void encodeDead(CborWriter writer, Dead dead) {
        writer.array(2);
        encodeIncarnation(writer, dead.target());
        writer.array(dead.suspicions().size());
        for (EntryRef ref : dead.suspicions()) {
            writer.array(2).bytes(ref.author().toBytes()).number(ref.sequence()).end();
        }
        writer.end().end();
    }

    private static Dead decodeDead(CborReader reader) throws MalformedException {
        reader.array(2);
        Incarnation target = decodeIncarnation(reader);
        int size = reader.array(1, Dead.MAX_SUSPICIONS);
        List<EntryRef> suspicions = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            reader.array(2);
            suspicions.add(
                    new EntryRef(NodeId.fromBytes(reader.bytes(NodeId.BYTES)), reader.number(1, Long.MAX_VALUE - 1)));
            reader.end();
        }
        reader.end();
        reader.end();
        return new Dead(target, List.copyOf(suspicions));
    }

    private static void encodeInviteWithdrawn(CborWriter writer, InviteWithdrawn withdrawn) {
        writer.array(4)
                .bytes(withdrawn.inviteKey().toBytes())
                .number(withdrawn.part())
                .number(withdrawn.parts());
        writer.array(withdrawn.admitted().size());
        withdrawn.admitted().forEach(node -> writer.bytes(node.toBytes()));
        writer.end().end();
    }

    private static InviteWithdrawn decodeInviteWithdrawn(CborReader reader) throws MalformedException {
        reader.array(4);
        PublicKey32 inviteKey = key(reader);
        int part = (int) reader.number(1, InviteWithdrawn.MAX_PARTS);
        int parts = (int) reader.number(part, InviteWithdrawn.MAX_PARTS);
        int size = reader.array(0, InviteWithdrawn.MAX_ADMITTED);
        List<NodeId> admitted = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            admitted.add(NodeId.fromBytes(reader.bytes(NodeId.BYTES)));
        }
        reader.end();
        reader.end();
        return new InviteWithdrawn(inviteKey, part, parts, List.copyOf(admitted));
    }

    private static void encodeRevoked(CborWriter writer, Revoked revoked) {
        Cut end = revoked.end();
        boolean isPart = revoked.parts() > 1;
        writer.array(isPart ? 7 : end.isExact() ? 5 : 2)
                .bytes(revoked.target().toBytes())
                .number(end.last());
        if (end.isExact()) {
            ByteBuffer older = ByteBuffer.allocate(Long.BYTES * end.older().size());
            end.older().forEach(older::putLong);
            writer.bytes(eight(end.hash())).number(end.first()).bytes(older.array());
        }
        if (isPart) {
            writer.number(revoked.part()).number(revoked.parts());
        }
        writer.end();
    }

    private static Revoked decodeRevoked(CborReader reader) throws MalformedException {
        int size = reader.array(2, 7);
        NodeId target = NodeId.fromBytes(reader.bytes(NodeId.BYTES));
        long last = reader.number(1, Long.MAX_VALUE - 1);
        Cut end = size == 2 ? Cut.at(last) : decodeExactCut(last, reader);
        int part = size == 7 ? (int) reader.number(1, Cut.MAX_PARTS) : 1;
        int parts = size == 7 ? (int) reader.number(part, Cut.MAX_PARTS) : 1;
        reader.end();
        return new Revoked(target, end, part, parts);
    }

    private static Cut decodeExactCut(long last, CborReader reader) throws MalformedException {
        long hash = ByteBuffer.wrap(reader.bytes(Long.BYTES)).getLong();
        long first = reader.number(1, last);
        ByteBuffer bytes = ByteBuffer.wrap(reader.bytes(0, Long.BYTES * Cut.MAX_OLDER));
        List<Long> older = new ArrayList<>();
        while (bytes.remaining() >= Long.BYTES) {
            older.add(bytes.getLong());
        }
        return new Cut(last, hash, first, List.copyOf(older));
    }

    private static Checkpoint decodeCheckpoint(CborReader reader) throws MalformedException {
        reader.array(1);
        int size = reader.array(0, Checkpoint.MAX_KEPT);
        List<Long> kept = new ArrayList<>(size);
        long last = 1;
        for (int i = 0; i < size; i++) {
            last = reader.number(last + 1, Long.MAX_VALUE - 2);
            kept.add(last);
        }
        reader.end();
        reader.end();
        return new Checkpoint(List.copyOf(kept));
    }

    private static ClockWasAhead decodeClockWasAhead(CborReader reader) throws MalformedException {
        reader.array(1);
        ClockWasAhead event = new ClockWasAhead(reader.number(1, ClockWasAhead.MAX_MILLIS));
        reader.end();
        return event;
    }

    private static AccessRules decodeAccessRules(CborReader reader) throws MalformedException {
        reader.array(5);
        long digest = ByteBuffer.wrap(reader.bytes(Long.BYTES)).getLong();
        int part = (int) reader.number(1, AccessRules.MAX_PARTS);
        int parts = (int) reader.number(part, AccessRules.MAX_PARTS);
        long trialMillis = reader.number(0, AccessRules.MAX_TRIAL_MILLIS);
        AccessRules rules =
                new AccessRules(digest, part, parts, trialMillis, reader.bytes(0, AccessRules.MAX_PIECE_BYTES));
        reader.end();
        return rules;
    }

    private static void encodeIncarnation(CborWriter writer, Incarnation target) {
        writer.array(3)
                .bytes(target.node().toBytes())
                .number(target.sequence())
                .bytes(eight(target.shortHash()))
                .end();
    }

    private static Incarnation decodeIncarnation(CborReader reader) throws MalformedException {
        reader.array(3);
        Incarnation target = new Incarnation(
                NodeId.fromBytes(reader.bytes(NodeId.BYTES)),
                reader.number(1, Long.MAX_VALUE - 1),
                ByteBuffer.wrap(reader.bytes(8)).getLong());
        reader.end();
        return target;
    }

    private static byte[] eight(long hash) {
        return ByteBuffer.allocate(Long.BYTES).putLong(hash).array();
    }

    static PublicKey32 key(CborReader reader) throws MalformedException {
        return PublicKey32.fromBytes(reader.bytes(PublicKey32.BYTES));
    }
}
