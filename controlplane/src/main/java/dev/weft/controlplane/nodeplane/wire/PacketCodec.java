package dev.weft.controlplane.nodeplane.wire;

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

    private PacketCodec() {}

    public static byte[] encode(Packet packet) {
        return CborWriter.write(writer -> {
            writer.array(2);
            encodeMessage(writer, packet.message());
            writer.array(packet.entries().size());
            packet.entries().forEach(writer::bytes);
            writer.end().end();
        });
    }

    public static Packet decode(byte[] bytes) throws MalformedException {
        return CborReader.read(bytes, PacketCodec::decodePacket, PacketCodec::encode);
    }

    private static Packet decodePacket(CborReader reader) throws MalformedException {
        reader.array(2);
        Message message = decodeMessage(reader);
        int size = reader.array(0, MAX_ENTRIES);
        List<byte[]> entries = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            entries.add(reader.bytes(1, LedgerLimits.MAX_ENTRY_BYTES));
        }
        reader.end();
        reader.end();
        return new Packet(message, entries);
    }

    private static void encodeMessage(CborWriter writer, Message message) {
        switch (message.kind()) {
            case GOSSIP -> start(writer, message, 1).bytes(fixed64(((Gossip) message).digest()));
            case PING -> {
                Ping ping = (Ping) message;
                start(writer, ping, 2).number(ping.probeId()).bytes(fixed64(ping.digest()));
            }
            case ACK -> {
                Ack ack = (Ack) message;
                start(writer, ack, 2).number(ack.probeId()).bytes(fixed64(ack.digest()));
            }
            case PING_REQUEST -> {
                PingRequest request = (PingRequest) message;
                start(writer, request, 2)
                        .number(request.probeId())
                        .bytes(request.target().toBytes());
            }
            case RELAYED_ACK -> {
                RelayedAck ack = (RelayedAck) message;
                start(writer, ack, 2).number(ack.probeId()).bytes(ack.target().toBytes());
            }
            case NACK -> {
                Nack nack = (Nack) message;
                start(writer, nack, 2)
                        .number(nack.probeId())
                        .bytes(nack.target().toBytes());
            }
            case HEADS -> {
                Heads heads = (Heads) message;
                start(writer, heads, 3)
                        .bytes(heads.from().toBytes())
                        .bytes(heads.to().toBytes());
                encodeHeads(writer, heads.heads());
            }
            case BUCKETS -> {
                Buckets buckets = (Buckets) message;
                start(writer, buckets, 3)
                        .bytes(buckets.bucket().first().toBytes())
                        .number(buckets.bucket().depth())
                        .bytes(digests(buckets.digests()));
            }
            case HAVE -> encodeHeads(start(writer, message, 1), ((Have) message).heads());
            case WANT -> {
                Want want = (Want) message;
                encodeRanges(start(writer, want, 2).number(want.question()), want.ranges());
            }
            case SYNC_ENTRIES -> {
                SyncEntries sync = (SyncEntries) message;
                start(writer, sync, 4)
                        .number(sync.question())
                        .number(sync.number())
                        .number(sync.of())
                        .bytes(fixed64(sync.digest()));
            }
            case INTRODUCED -> {
                Introduced introduced = (Introduced) message;
                start(writer, introduced, 2).number(introduced.headSequence()).bytes(fixed64(introduced.digest()));
            }
            case STALE -> start(writer, message, 1).number(((Stale) message).session());
            case SIGHTED -> {
                Sighted sighted = (Sighted) message;
                start(writer, sighted, 2);
                Contact.encodeEndpoints(writer, sighted.wireguard());
                Contact.encodeEndpoints(writer, sighted.control());
            }
            case RELAY_REQUEST ->
                start(writer, message, 1).bytes(((RelayRequest) message).other().toBytes());
            case RELAY_ANSWER -> {
                RelayAnswer answer = (RelayAnswer) message;
                start(writer, answer, 2).bytes(answer.other().toBytes()).number(answer.granted() ? 1 : 0);
            }
            case TIME -> {
                Time time = (Time) message;
                start(writer, time, 3)
                        .bytes(fixed64(time.reading().wallMillis()))
                        .number(time.reading().steadyMillis())
                        .number(time.isAnswer() ? 1 : 0);
            }
            case TUNNELS_REQUEST, GUESTS_REQUEST -> start(writer, message, 0);
            case GUESTS -> GuestsCodec.encode(start(writer, message, 1), (Guests) message);
            case TUNNELS -> TunnelsCodec.encode(start(writer, message, 2), (Tunnels) message);
            case REFUSED -> start(writer, message, 1).text(((Refused) message).reason());
        }
        writer.end();
    }

    private static Message decodeMessage(CborReader reader) throws MalformedException {
        int size = reader.array(1, 1 + MAX_FIELDS);
        int type = (int) reader.number(0, 255);
        Message.Kind kind = Message.Kind.of(type)
                .orElseThrow(() -> new MalformedException("message of type " + type + " with " + size + " fields"));
        Message message = switch (kind) {
            case GOSSIP -> new Gossip(fixed64(reader));
            case PING -> new Ping(id(reader), fixed64(reader));
            case ACK -> new Ack(id(reader), fixed64(reader));
            case PING_REQUEST -> new PingRequest(id(reader), node(reader));
            case RELAYED_ACK -> new RelayedAck(id(reader), node(reader));
            case NACK -> new Nack(id(reader), node(reader));
            case HEADS -> new Heads(node(reader), node(reader), decodeHeads(reader, Heads.MAX_HEADS));
            case BUCKETS -> decodeBuckets(reader);
            case HAVE -> new Have(decodeHeads(reader, Heads.MAX_HEADS));
            case WANT -> new Want(id(reader), decodeRanges(reader));
            case SYNC_ENTRIES -> decodeSyncEntries(reader);
            case INTRODUCED -> new Introduced(id(reader), fixed64(reader));
            case STALE -> new Stale(id(reader));
            case SIGHTED -> new Sighted(Contact.decodeEndpoints(reader, 1), Contact.decodeEndpoints(reader, 1));
            case RELAY_REQUEST -> new RelayRequest(node(reader));
            case RELAY_ANSWER -> new RelayAnswer(node(reader), reader.number(0, 1) == 1);
            case TIME -> new Time(new AgeClock.Reading(fixed64(reader), id(reader)), reader.number(0, 1) == 1);
            case TUNNELS_REQUEST -> new TunnelsRequest();
            case TUNNELS -> TunnelsCodec.decode(reader);
            case GUESTS_REQUEST -> new GuestsRequest();
            case GUESTS -> GuestsCodec.decode(reader);
            case REFUSED -> new Refused(reader.text(Refused.MAX_REASON_LENGTH));
        };
        reader.end();
        return message;
    }

    private static CborWriter start(CborWriter writer, Message message, int fields) {
        return writer.array(1 + fields).number(message.kind().number);
    }

    private static void encodeHeads(CborWriter writer, List<Head> heads) {
        writer.array(heads.size());
        for (Head head : heads) {
            writer.array(3)
                    .bytes(head.author().toBytes())
                    .number(head.sequence())
                    .bytes(fixed64(head.digest()))
                    .end();
        }
        writer.end();
    }

    private static List<Head> decodeHeads(CborReader reader, int maximum) throws MalformedException {
        int size = reader.array(0, maximum);
        List<Head> heads = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            reader.array(3);
            heads.add(new Head(node(reader), id(reader), fixed64(reader)));
            reader.end();
        }
        reader.end();
        return heads;
    }

    private static void encodeRanges(CborWriter writer, List<Range> ranges) {
        writer.array(ranges.size());
        for (Range range : ranges) {
            writer.array(3)
                    .bytes(range.author().toBytes())
                    .number(range.after())
                    .number(range.upTo())
                    .end();
        }
        writer.end();
    }

    private static List<Range> decodeRanges(CborReader reader) throws MalformedException {
        int size = reader.array(0, Want.MAX_RANGES);
        List<Range> ranges = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            reader.array(3);
            ranges.add(new Range(node(reader), id(reader), id(reader)));
            reader.end();
        }
        reader.end();
        return ranges;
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
        return new SyncEntries(question, number, of, fixed64(reader));
    }

    private static NodeId node(CborReader reader) throws MalformedException {
        return NodeId.fromBytes(reader.bytes(NodeId.BYTES));
    }

    private static long id(CborReader reader) throws MalformedException {
        return reader.number(0, Long.MAX_VALUE);
    }

    private static byte[] fixed64(long value) {
        return ByteBuffer.allocate(8).putLong(value).array();
    }

    private static long fixed64(CborReader reader) throws MalformedException {
        return ByteBuffer.wrap(reader.bytes(8)).getLong();
    }
}
