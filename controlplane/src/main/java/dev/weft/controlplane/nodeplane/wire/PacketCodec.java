package dev.weft.controlplane.nodeplane.wire;

import dev.weft.controlplane.GuestContact;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Bucket;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.wire.Message.Ack;
import dev.weft.controlplane.nodeplane.wire.Message.Buckets;
import dev.weft.controlplane.nodeplane.wire.Message.Gossip;
import dev.weft.controlplane.nodeplane.wire.Message.Guests;
import dev.weft.controlplane.nodeplane.wire.Message.GuestsRequest;
import dev.weft.controlplane.nodeplane.wire.Message.Have;
import dev.weft.controlplane.nodeplane.wire.Message.Head;
import dev.weft.controlplane.nodeplane.wire.Message.Heads;
import dev.weft.controlplane.nodeplane.wire.Message.Introduced;
import dev.weft.controlplane.nodeplane.wire.Message.Nack;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import dev.weft.controlplane.nodeplane.wire.Message.PingRequest;
import dev.weft.controlplane.nodeplane.wire.Message.Range;
import dev.weft.controlplane.nodeplane.wire.Message.Refused;
import dev.weft.controlplane.nodeplane.wire.Message.RelayAnswer;
import dev.weft.controlplane.nodeplane.wire.Message.RelayRequest;
import dev.weft.controlplane.nodeplane.wire.Message.RelayedAck;
import dev.weft.controlplane.nodeplane.wire.Message.Sighted;
import dev.weft.controlplane.nodeplane.wire.Message.Stale;
import dev.weft.controlplane.nodeplane.wire.Message.SyncEntries;
import dev.weft.controlplane.nodeplane.wire.Message.Time;
import dev.weft.controlplane.nodeplane.wire.Message.Tunnels;
import dev.weft.controlplane.nodeplane.wire.Message.TunnelsRequest;
import dev.weft.controlplane.nodeplane.wire.Message.Want;
import dev.weft.controlplane.time.AgeClock;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The bytes of a packet: {@code [[type, fields…], [entry, …]]}. */
public final class PacketCodec {
    /** More small entries than this do not fit into a datagram anyway. */
    public static final int MAX_ENTRIES = 12;

    private static final int MAX_FIELDS = 4;
    private static final long MAX_32_BITS = 0xffffffffL;

    private PacketCodec() {}

    public static byte[] encode(Packet packet) {
        return CborWriter.write(writer -> {
            writer.array(2);
            encodeMessage(writer, packet.message());
            writer.list(packet.entries(), writer::bytes).end();
        });
    }

    public static Packet decode(byte[] bytes) throws MalformedException {
        return CborReader.read(bytes, PacketCodec::decodePacket, PacketCodec::encode);
    }

    private static Packet decodePacket(CborReader reader) throws MalformedException {
        reader.array(2);
        Message message = decodeMessage(reader);
        List<byte[]> entries = reader.list(0, MAX_ENTRIES, item -> item.bytes(1, LedgerLimits.MAX_ENTRY_BYTES));
        reader.end();
        return new Packet(message, entries);
    }

    private static void encodeMessage(CborWriter writer, Message message) {
        switch (message) {
            case Gossip gossip -> start(writer, message, 1).fixed64(gossip.digest());
            case Ping ping -> start(writer, ping, 2).number(ping.probeId()).fixed64(ping.digest());
            case Ack ack -> start(writer, ack, 2).number(ack.probeId()).fixed64(ack.digest());
            case PingRequest request ->
                start(writer, request, 2)
                        .number(request.probeId())
                        .bytes(request.target().toBytes());
            case RelayedAck ack ->
                start(writer, ack, 2).number(ack.probeId()).bytes(ack.target().toBytes());
            case Nack nack ->
                start(writer, nack, 2)
                        .number(nack.probeId())
                        .bytes(nack.target().toBytes());
            case Heads heads -> {
                start(writer, heads, 3)
                        .bytes(heads.from().toBytes())
                        .bytes(heads.to().toBytes());
                encodeHeads(writer, heads.heads());
            }
            case Buckets buckets ->
                start(writer, buckets, 3)
                        .bytes(buckets.bucket().first().toBytes())
                        .number(buckets.bucket().depth())
                        .bytes(digests(buckets.digests()));
            case Have have -> encodeHeads(start(writer, message, 1), have.heads());
            case Want want -> encodeRanges(start(writer, want, 2).number(want.question()), want.ranges());
            case SyncEntries sync ->
                start(writer, sync, 4)
                        .number(sync.question())
                        .number(sync.number())
                        .number(sync.of())
                        .fixed64(sync.digest());
            case Introduced introduced ->
                start(writer, introduced, 2).number(introduced.headSequence()).fixed64(introduced.digest());
            case Stale stale -> start(writer, message, 1).number(stale.session());
            case Sighted sighted -> {
                start(writer, sighted, 2);
                Contact.encodeEndpoints(writer, sighted.wireguard());
                Contact.encodeEndpoints(writer, sighted.control());
            }
            case RelayRequest request ->
                start(writer, message, 1).bytes(request.other().toBytes());
            case RelayAnswer answer ->
                start(writer, answer, 2).bytes(answer.other().toBytes()).number(answer.granted() ? 1 : 0);
            case Time time ->
                start(writer, time, 3)
                        .fixed64(time.reading().wallMillis())
                        .number(time.reading().steadyMillis())
                        .number(time.isAnswer() ? 1 : 0);
            case TunnelsRequest _, GuestsRequest _ -> start(writer, message, 0);
            case Guests guests -> encodeGuests(start(writer, message, 1), guests.guests());
            case Tunnels tunnels -> TunnelsCodec.encode(start(writer, message, 2), tunnels);
            case Refused refused -> start(writer, message, 1).text(refused.reason());
        }
        writer.end();
    }

    private static Message decodeMessage(CborReader reader) throws MalformedException {
        int size = reader.array(1, 1 + MAX_FIELDS);
        int type = (int) reader.number(0, 255);
        Message.Kind kind = Message.Kind.of(type)
                .orElseThrow(() -> new MalformedException("message of type " + type + " with " + size + " fields"));
        Message message = switch (kind) {
            case GOSSIP -> new Gossip(reader.fixed64());
            case PING -> new Ping(id(reader), reader.fixed64());
            case ACK -> new Ack(id(reader), reader.fixed64());
            case PING_REQUEST -> new PingRequest(id(reader), node(reader));
            case RELAYED_ACK -> new RelayedAck(id(reader), node(reader));
            case NACK -> new Nack(id(reader), node(reader));
            case HEADS -> new Heads(node(reader), node(reader), decodeHeads(reader));
            case BUCKETS -> decodeBuckets(reader);
            case HAVE -> new Have(decodeHeads(reader));
            case WANT -> new Want(id(reader), decodeRanges(reader));
            case SYNC_ENTRIES -> decodeSyncEntries(reader);
            case INTRODUCED -> new Introduced(id(reader), reader.fixed64());
            case STALE -> new Stale(id(reader));
            case SIGHTED -> new Sighted(Contact.decodeEndpoints(reader, 1), Contact.decodeEndpoints(reader, 1));
            case RELAY_REQUEST -> new RelayRequest(node(reader));
            case RELAY_ANSWER -> new RelayAnswer(node(reader), reader.number(0, 1) == 1);
            case TIME -> new Time(new AgeClock.Reading(reader.fixed64(), id(reader)), reader.number(0, 1) == 1);
            case TUNNELS_REQUEST -> new TunnelsRequest();
            case TUNNELS -> TunnelsCodec.decode(reader);
            case GUESTS_REQUEST -> new GuestsRequest();
            case GUESTS -> new Guests(reader.rows(Guests.MAX_GUESTS, 3, PacketCodec::decodeGuest));
            case REFUSED -> new Refused(reader.text(Refused.MAX_REASON_LENGTH));
        };
        reader.end();
        return message;
    }

    private static CborWriter start(CborWriter writer, Message message, int fields) {
        return writer.array(1 + fields).number(message.kind().number);
    }

    private static void encodeHeads(CborWriter writer, List<Head> heads) {
        writer.list(
                heads,
                head -> writer.array(3)
                        .bytes(head.author().toBytes())
                        .number(head.sequence())
                        .fixed64(head.digest())
                        .end());
    }

    private static List<Head> decodeHeads(CborReader reader) throws MalformedException {
        return reader.rows(Heads.MAX_HEADS, 3, row -> new Head(node(row), id(row), row.fixed64()));
    }

    private static void encodeRanges(CborWriter writer, List<Range> ranges) {
        writer.list(
                ranges,
                range -> writer.array(3)
                        .bytes(range.author().toBytes())
                        .number(range.after())
                        .number(range.upTo())
                        .end());
    }

    private static List<Range> decodeRanges(CborReader reader) throws MalformedException {
        return reader.rows(Want.MAX_RANGES, 3, row -> new Range(node(row), id(row), id(row)));
    }

    private static void encodeGuests(CborWriter writer, List<Guests.Seen> guests) {
        writer.list(
                guests,
                guest -> writer.array(3)
                        .number(guest.key())
                        .number(guest.contact().latestHandshakeSeconds())
                        .number(guest.contact().isConnected() ? 1 : 0)
                        .end());
    }

    private static Guests.Seen decodeGuest(CborReader reader) throws MalformedException {
        return new Guests.Seen(
                reader.number(0, MAX_32_BITS),
                new GuestContact(reader.number(0, MAX_32_BITS), reader.number(0, 1) == 1));
    }

    private static Buckets decodeBuckets(CborReader reader) throws MalformedException {
        NodeId first = node(reader);
        int depth = (int) reader.number(0, Bucket.MAX_DEPTH - 1);
        ByteBuffer bytes = ByteBuffer.wrap(reader.bytes(Bucket.CHILDREN * Long.BYTES));
        List<Long> digests = new ArrayList<>(Bucket.CHILDREN);
        for (int i = 0; i < Bucket.CHILDREN; i++) {
            digests.add(bytes.getLong());
        }
        try {
            return new Buckets(new Bucket(first, depth), digests);
        } catch (IllegalArgumentException e) {
            throw new MalformedException("no bucket", e);
        }
    }

    private static byte[] digests(List<Long> digests) {
        ByteBuffer bytes = ByteBuffer.allocate(digests.size() * Long.BYTES);
        digests.forEach(bytes::putLong);
        return bytes.array();
    }

    private static SyncEntries decodeSyncEntries(CborReader reader) throws MalformedException {
        long question = id(reader);
        int number = (int) reader.number(1, SyncEntries.MAX_PACKETS);
        int of = (int) reader.number(number, SyncEntries.MAX_PACKETS);
        return new SyncEntries(question, number, of, reader.fixed64());
    }

    private static NodeId node(CborReader reader) throws MalformedException {
        return NodeId.fromBytes(reader.bytes(NodeId.BYTES));
    }

    private static long id(CborReader reader) throws MalformedException {
        return reader.number(0, Long.MAX_VALUE);
    }
}
