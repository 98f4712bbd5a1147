package dev.weft.controlplane.nodeplane.wire;

import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.wire.Message.Ack;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams.Incoming;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams.Opened;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compact pings and acks, which make up most idle traffic. They omit what the receiver knows from earlier datagrams.
 *
 * <pre>
 *   ping   type 2 | sender 4 | counter 4 | ciphertext of: probe 4 | digest 8       , tag 16
 *   ack    type 3 | sender 4 | counter 4 | ciphertext of: probe 4 | digest 8 or none, tag 16
 * </pre>
 *
 * <p>The header has the first bytes of the sender's id and the last of the counter; key, nonce and session are those of
 * {@link SealedDatagrams}. An ack without a digest confirms the ping's. A run signals support by starting its counters
 * at {@link #FIRST_COUNTER}, and gets short datagrams once it has answered one of this session. A peer that has since
 * forgotten the session does not answer, so the probe's next ping is a long one.
 */
public final class ShortDatagrams {
    /** The type byte, in the position where a long datagram has its version. */
    static final int PING = 2;

    static final int ACK = 3;

    /** No run reaches this value by counting. */
    static final long FIRST_COUNTER = 1L << 48;

    static final int HEADER_BYTES = 9;

    private static final long MAX_PROBE_ID = 0xffffffffL;
    /** Matches no ledger that has entries, and so triggers a comparison. */
    private static final long UNKNOWN_DIGEST = 0;

    private static final int ACK_BYTES = Integer.BYTES;
    private static final int FULL_BYTES = Integer.BYTES + Long.BYTES;

    private final Crypto crypto;
    private final SealedDatagrams sealed;
    private final LruMap<NodeId, Reader> readers = new LruMap<>(SealedDatagrams.MAX_OUTGOING);
    /** The last ping sent to each peer, which an ack without a digest refers to. */
    private final LruMap<NodeId, Ping> asked = new LruMap<>(SealedDatagrams.MAX_OUTGOING);

    /** The session of the last ping to each peer that has answered none since. */
    private final LruMap<NodeId, Long> unanswered = new LruMap<>(SealedDatagrams.MAX_OUTGOING);

    /** Records that a peer's run has answered a datagram from the given session of this node. */
    private record Reader(ReplayWindow peerRun, long ownSession) {}

    ShortDatagrams(Crypto crypto, SealedDatagrams sealed) {
        this.crypto = crypto;
        this.sealed = sealed;
    }

    /** Whether a datagram that is not empty has this form. */
    public static boolean isShort(byte[] datagram) {
        return datagram[0] == PING || datagram[0] == ACK;
    }

    /** A peer has answered a ping of this run. */
    public void answered(NodeId peer) {
        unanswered.remove(peer);
        Incoming run = sealed.incomingOf(peer);
        if (run != null && run.readsShort()) {
            readers.put(peer, new Reader(run.window(), sealed.session()));
        }
    }

    /** Records a ping. The answer to a long one may be short too. */
    public void sent(NodeId peer, Ping ping) {
        asked.put(peer, ping);
        unanswered.put(peer, sealed.session());
    }

    /** Whether the peer was pinged in this session, and has not answered since. */
    public boolean awaitsAnswer(NodeId peer) {
        Long session = unanswered.get(peer);
        return session != null && session == sealed.session();
    }

    /** Empty when the peer may not be able to read it. */
    public Optional<byte[]> ping(NodeId peer, PublicKey32 peerKey, Ping ping) {
        if (ping.probeId() > MAX_PROBE_ID || !isReader(peer)) {
            return Optional.empty();
        }

        sent(peer, ping);
        ByteBuffer text = ByteBuffer.allocate(FULL_BYTES).putInt((int) ping.probeId());
        return seal(PING, peer, peerKey, text.putLong(ping.digest()).array());
    }

    /** Empty when the peer may not be able to read it. */
    public Optional<byte[]> answer(NodeId peer, PublicKey32 peerKey, Ping ping, long digest) {
        if (ping.probeId() > MAX_PROBE_ID || !isReader(peer)) {
            return Optional.empty();
        }
        boolean same = digest == ping.digest();
        ByteBuffer text = ByteBuffer.allocate(same ? ACK_BYTES : FULL_BYTES).putInt((int) ping.probeId());
        return seal(
                ACK, peer, peerKey, same ? text.array() : text.putLong(digest).array());
    }

    private boolean isReader(NodeId peer) {
        Reader reader = readers.get(peer);
        Incoming run = sealed.incomingOf(peer);
        return reader != null && run != null && reader.peerRun == run.window() && reader.ownSession == sealed.session();
    }

    private Optional<byte[]> seal(int type, NodeId peer, PublicKey32 peerKey, byte[] text) {
        int sender = prefix(sealed.self());
        return sealed.seal(
                peer,
                peerKey,
                counter -> ByteBuffer.allocate(HEADER_BYTES)
                        .put((byte) type)
                        .putInt(sender)
                        .putInt((int) counter)
                        .array(),
                text);
    }

    private static int prefix(NodeId node) {
        return (int) (node.high() >>> Integer.SIZE);
    }

    /** Opens a short datagram. */
    public Opened open(byte[] datagram, Function<NodeId, Optional<PublicKey32>> controlKeyOf) {
        if (datagram.length < HEADER_BYTES + Crypto.TAG_BYTES) {
            return Opened.dropped(DropReason.TOO_SHORT);
        }
        ByteBuffer buffer = ByteBuffer.wrap(datagram, 1, HEADER_BYTES - 1);
        int sender = buffer.getInt();
        int end = buffer.getInt();
        byte[] header = Arrays.copyOf(datagram, HEADER_BYTES);
        byte[] ciphertext = Arrays.copyOfRange(datagram, HEADER_BYTES, datagram.length);
        for (Map.Entry<NodeId, Incoming> known : sealed.incomingFrom(sender).entrySet()) {
            Incoming run = known.getValue();
            long counter = run.window().nearest(end);
            byte[] text = crypto.open(run.key(), SealedDatagrams.nonce(counter), header, ciphertext);
            if (text != null) {
                boolean isMember = controlKeyOf
                        .apply(known.getKey())
                        .filter(run.peerKey()::equals)
                        .isPresent();
                DropReason reason = !isMember
                        ? DropReason.UNKNOWN_SENDER
                        : run.window().accept(counter) ? null : DropReason.REPLAYED;
                return new Opened(known.getKey(), text, reason);
            }
        }
        return Opened.dropped(DropReason.NOT_OPENED);
    }

    /** Decodes the message in an opened datagram. */
    public Message read(byte[] datagram, NodeId sender, byte[] text) throws MalformedException {
        ByteBuffer buffer = ByteBuffer.wrap(text);
        if (text.length != FULL_BYTES && (datagram[0] == PING || text.length != ACK_BYTES)) {
            throw new MalformedException("a short datagram with " + text.length + " bytes of text");
        }
        long probeId = Integer.toUnsignedLong(buffer.getInt());
        if (datagram[0] == PING) {
            return new Ping(probeId, buffer.getLong());
        }
        if (buffer.hasRemaining()) {
            return new Ack(probeId, buffer.getLong());
        }
        Ping ping = asked.get(sender);
        return new Ack(probeId, ping != null && ping.probeId() == probeId ? ping.digest() : UNKNOWN_DIGEST);
    }
}
