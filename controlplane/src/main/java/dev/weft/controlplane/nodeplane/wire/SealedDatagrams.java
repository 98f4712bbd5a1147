package dev.weft.controlplane.nodeplane.wire;

import static org.bouncycastle.util.Arrays.concatenate;

import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.step.DropReason;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Seals and opens the datagrams between this node and its peers.
 *
 * <pre>
 *   sealed         version 1 | type 1 | sender 16 | session 4 | salt 8 | counter 8 | ciphertext, tag 16
 *   introduction   version 1 | type 2 | sender 16 | ephemeral X25519 key 32        | ciphertext, tag 16
 * </pre>
 *
 * <p>Sealed: the key is HKDF(X25519 of the two static keys, salt, network | sender | receiver | session), the nonce is
 * the counter (one for all peers of a run, so that no nonce comes twice even when a peer was forgotten in between), the
 * header is authenticated. A session is one run of the sender: {@code session} is the sequence number of the
 * announcement it began with, which only grows, and {@code salt} is random, so that no key is ever used for two runs,
 * not even on a machine whose disk was rolled back. A run that moves to a later session draws a new salt, because a
 * machine whose memory was rolled back may have used that session with the old one. Of each peer only the newest
 * session is accepted, and in it each counter once.
 *
 * <p>What is sent most has a {@link ShortDatagrams shorter form}.
 *
 * <p>Introduction: anybody who knows the receiver's key can write one; it proves nothing but what its content proves.
 */
public final class SealedDatagrams {
    public static final int MAX_DATAGRAM_BYTES = 1_200;
    public static final int SEALED = 1;
    public static final int INTRODUCTION = 2;

    public static final int VERSION = 1;
    public static final int SEALED_HEADER_BYTES = 38;
    public static final int INTRODUCTION_HEADER_BYTES = 50;

    /** Room for a packet in a sealed datagram. */
    public static final int MAX_PACKET_BYTES = MAX_DATAGRAM_BYTES - SEALED_HEADER_BYTES - Crypto.TAG_BYTES;

    /** Maximum cached sending keys; an evicted peer's key is derived again. */
    static final int MAX_OUTGOING = 4_096;

    /** Maximum cached shared secrets. Each is used for sending to a peer and for every incoming session from it. */
    static final int MAX_SECRETS = MAX_OUTGOING;

    /** Maximum peer sessions. None is ever evicted, since its datagrams could then be replayed. */
    static final int MAX_INCOMING = LedgerLimits.MAX_MEMBERS;

    /** How many sessions a node may have had, or entries it may have written, without knowing. */
    public static final long MAX_LEAP = 1_000_000;

    private static final byte[] SEALED_INFO = "weft-datagram-1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] INTRODUCTION_INFO = "weft-introduction-1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NO_SALT = {};
    private static final int SALT_BYTES = 8;

    private final Crypto crypto;
    private final NetworkId network;
    private final NodeId self;
    private final PrivateKey32 key;
    private final PublicKey32 publicKey;
    private final RandomGenerator saltSource;
    private final byte[] salt = new byte[SALT_BYTES];
    private final LruMap<NodeId, Outgoing> outgoing = new LruMap<>(MAX_OUTGOING);
    private final NavigableMap<NodeId, Incoming> incoming = new TreeMap<>();
    private final LruMap<PublicKey32, byte[]> secrets = new LruMap<>(MAX_SECRETS);
    private final ShortDatagrams shortForm;
    private long session;
    private long nextCounter;

    private record Outgoing(PublicKey32 peerKey, byte[] key) {}

    /** One run of a peer. */
    record Incoming(
            PublicKey32 peerKey, long session, byte[] salt, byte[] key, ReplayWindow window, boolean readsShort) {}

    /**
     * The result of opening a datagram.
     *
     * @param plaintext empty when it was not opened
     * @param dropReason null if it is accepted
     */
    public record Opened(
            NodeId sender, byte[] plaintext, @Nullable DropReason dropReason) {
        static Opened dropped(DropReason dropReason) {
            return new Opened(new NodeId(0, 0), NO_SALT, dropReason);
        }
    }

    public SealedDatagrams(Crypto crypto, NetworkId network, NodeId self, PrivateKey32 key, RandomGenerator random) {
        this.crypto = crypto;
        this.network = network;
        this.self = self;
        this.key = key;
        this.publicKey = crypto.agreementPublicKey(key);
        this.shortForm = new ShortDatagrams(crypto, this);
        this.saltSource = random;
        random.nextBytes(salt);
    }

    /** The compact encoding of pings and acks. */
    public ShortDatagrams shortForm() {
        return shortForm;
    }

    /** Signals to peers, through this run's counters, that this node can read the short form. */
    public void readsShort() {
        nextCounter = Math.max(nextCounter, ShortDatagrams.FIRST_COUNTER);
    }

    /**
     * Starts this run's session; nothing can be sealed before that. Later calls may advance the session but never lower
     * it, since peers may have told this node to exceed the one they know.
     */
    public void startSession(long announcementSequence) {
        if (hasSession() && announcementSequence > session) {
            saltSource.nextBytes(salt);
        }
        session = Math.max(session, announcementSequence);
        outgoing.clear();
    }

    public NodeId self() {
        return self;
    }

    /**
     * Moves to a later session, because a peer knows one at least as new as this run's and is dropping its datagrams.
     * The claim is trusted only up to a bound based on this node's feed length, so that no peer can exhaust the session
     * numbers.
     */
    public void supersedeSession(long known, long ownHead) {
        if (hasSession() && known >= session && known <= ownHead + MAX_LEAP) {
            startSession(Math.max(ownHead, known) + 1);
        }
    }

    /** Moves to a later session, because the counters of this one may have been used before. */
    public void renewSession(long ownHead) {
        supersedeSession(session, ownHead);
    }

    /** The number of the newest session of a peer that was seen here; 0 when none was. */
    public long sessionOf(NodeId peer) {
        Incoming known = incoming.get(peer);
        return known == null ? 0 : known.session;
    }

    public boolean hasSession() {
        return session > 0;
    }

    /** The number of this run's session. */
    long session() {
        return session;
    }

    /** The newest run of a peer that was heard here. */
    @Nullable
    Incoming incomingOf(NodeId peer) {
        return incoming.get(peer);
    }

    /** The sessions of the peers with this id prefix; rarely more than one. */
    Map<NodeId, Incoming> incomingFrom(int prefix) {
        long high = (long) prefix << Integer.SIZE;
        return incoming.subMap(new NodeId(high, 0), true, new NodeId(high | 0xffffffffL, -1), true);
    }

    /** Seals a datagram; empty if the peer's key is invalid. */
    public Optional<byte[]> seal(NodeId receiver, PublicKey32 receiverKey, byte[] plaintext) {
        return seal(receiver, receiverKey, this::header, plaintext);
    }

    private byte[] header(long counter) {
        return ByteBuffer.allocate(SEALED_HEADER_BYTES)
                .put((byte) VERSION)
                .put((byte) SEALED)
                .put(self.toBytes())
                .putInt((int) session)
                .put(salt)
                .putLong(counter)
                .array();
    }

    /** Seals a datagram with a custom header, built from the counter. */
    Optional<byte[]> seal(NodeId receiver, PublicKey32 receiverKey, LongFunction<byte[]> headerOf, byte[] plaintext) {
        Outgoing state = outgoing.get(receiver);
        if (state == null || !state.peerKey.equals(receiverKey)) {
            byte[] secret = secretWith(receiverKey);
            if (secret == null) {
                return Optional.empty();
            }
            byte[] derived = crypto.deriveKey(secret, salt, info(self, receiver, session));
            state = new Outgoing(receiverKey, derived);
            outgoing.put(receiver, state);
        }
        long counter = nextCounter++;
        byte[] header = headerOf.apply(counter);
        return Optional.of(concatenate(header, crypto.seal(state.key, nonce(counter), header, plaintext)));
    }

    /** See {@link MaskedDatagrams}. */
    public byte[] mask(PublicKey32 receiverKey, byte[] datagram) {
        return MaskedDatagrams.mask(crypto, receiverKey, datagram);
    }

    public byte[] unmask(byte[] datagram) {
        return MaskedDatagrams.strip(crypto, publicKey, datagram);
    }

    /** Opens a datagram of type {@link #SEALED}. */
    public Opened open(byte[] datagram, Function<NodeId, Optional<PublicKey32>> controlKeyOf) {
        if (datagram.length < SEALED_HEADER_BYTES + Crypto.TAG_BYTES) {
            return Opened.dropped(DropReason.TOO_SHORT);
        }
        ByteBuffer buffer = ByteBuffer.wrap(datagram, 2, datagram.length - 2);
        byte[] senderBytes = new byte[NodeId.BYTES];
        buffer.get(senderBytes);
        NodeId sender = NodeId.fromBytes(senderBytes);
        long theirSession = Integer.toUnsignedLong(buffer.getInt());
        byte[] theirSalt = new byte[SALT_BYTES];
        buffer.get(theirSalt);
        long counter = buffer.getLong();
        Optional<PublicKey32> peerKey = controlKeyOf.apply(sender);
        if (peerKey.isEmpty() || sender.equals(self)) {
            return Opened.dropped(DropReason.UNKNOWN_SENDER);
        }
        Incoming known = incoming.get(sender);
        if (known == null && incoming.size() >= MAX_INCOMING) {
            return Opened.dropped(DropReason.TOO_MANY_PEERS);
        }
        boolean sameSession = known != null
                && known.session == theirSession
                && Arrays.equals(known.salt, theirSalt)
                && known.peerKey.equals(peerKey.get());
        boolean isStale = known != null && !sameSession && theirSession <= known.session;
        Incoming state = sameSession && known != null
                ? known
                : startIncoming(
                        sender, peerKey.get(), theirSession, theirSalt, counter >= ShortDatagrams.FIRST_COUNTER);
        if (state == null) {
            return Opened.dropped(DropReason.NOT_OPENED);
        }
        byte[] header = Arrays.copyOf(datagram, SEALED_HEADER_BYTES);
        byte[] ciphertext = Arrays.copyOfRange(datagram, SEALED_HEADER_BYTES, datagram.length);
        byte[] plaintext = crypto.open(state.key, nonce(counter), header, ciphertext);
        if (plaintext == null) {
            return Opened.dropped(DropReason.NOT_OPENED);
        }
        if (isStale) {
            // Only after authentication, so that merely claiming a member's id gets no response.
            return new Opened(sender, plaintext, DropReason.STALE_SESSION);
        }
        if (!state.window.accept(counter)) {
            return Opened.dropped(DropReason.REPLAYED);
        }
        incoming.put(sender, state);
        return new Opened(sender, plaintext, null);
    }

    private @Nullable Incoming startIncoming(
            NodeId sender, PublicKey32 peerKey, long session, byte[] salt, boolean readsShort) {
        byte[] secret = secretWith(peerKey);
        if (secret == null) {
            return null;
        }
        byte[] derived = crypto.deriveKey(secret, salt, info(sender, self, session));
        return new Incoming(peerKey, session, salt, derived, new ReplayWindow(), readsShort);
    }

    /** Cached: the secret is expensive to compute, and the same for both directions and all sessions. */
    byte @Nullable [] secretWith(PublicKey32 peerKey) {
        byte[] known = secrets.get(peerKey);
        if (known != null) {
            return known;
        }
        byte[] secret = crypto.agree(key, peerKey);
        if (secret != null) {
            secrets.put(peerKey, secret);
        }
        return secret;
    }

    /** Seals an introduction; empty if the receiver's key is invalid. */
    public Optional<byte[]> sealIntroduction(
            NodeId receiver, PublicKey32 receiverKey, byte[] plaintext, RandomGenerator random) {
        PrivateKey32 ephemeral = PrivateKey32.random(random);
        byte[] secret = crypto.agree(ephemeral, receiverKey);
        if (secret == null) {
            return Optional.empty();
        }
        byte[] header = ByteBuffer.allocate(INTRODUCTION_HEADER_BYTES)
                .put((byte) VERSION)
                .put((byte) INTRODUCTION)
                .put(self.toBytes())
                .put(crypto.agreementPublicKey(ephemeral).toBytes())
                .array();
        byte[] derived = crypto.deriveKey(secret, NO_SALT, introductionInfo(receiver));
        return Optional.of(concatenate(header, crypto.seal(derived, nonce(0), header, plaintext)));
    }

    /** Opens a datagram of type {@link #INTRODUCTION}. */
    public Opened openIntroduction(byte[] datagram) {
        if (datagram.length < INTRODUCTION_HEADER_BYTES + Crypto.TAG_BYTES) {
            return Opened.dropped(DropReason.TOO_SHORT);
        }
        byte[] header = Arrays.copyOf(datagram, INTRODUCTION_HEADER_BYTES);
        NodeId sender = NodeId.fromBytes(Arrays.copyOfRange(header, 2, 18));
        PublicKey32 ephemeral = PublicKey32.fromBytes(Arrays.copyOfRange(header, 18, INTRODUCTION_HEADER_BYTES));
        byte[] secret = crypto.agree(key, ephemeral);
        if (secret == null) {
            return Opened.dropped(DropReason.NOT_OPENED);
        }
        byte[] derived = crypto.deriveKey(secret, NO_SALT, introductionInfo(self));
        byte[] ciphertext = Arrays.copyOfRange(datagram, INTRODUCTION_HEADER_BYTES, datagram.length);
        byte[] plaintext = crypto.open(derived, nonce(0), header, ciphertext);
        return plaintext == null ? Opened.dropped(DropReason.NOT_OPENED) : new Opened(sender, plaintext, null);
    }

    /** Drops the sessions with all other peers, which would otherwise take the places of new ones forever. */
    public void retain(Predicate<NodeId> isKnown) {
        incoming.keySet().removeIf(isKnown.negate());
        outgoing.keySet().removeIf(isKnown.negate());
    }

    /** Forgets the sending key for a peer that is not a member. */
    public void forget(NodeId peer) {
        outgoing.remove(peer);
    }

    private byte[] info(NodeId sender, NodeId receiver, long sendersSession) {
        return ByteBuffer.allocate(SEALED_INFO.length + 3 * 16 + Long.BYTES)
                .put(SEALED_INFO)
                .put(network.toBytes())
                .put(sender.toBytes())
                .put(receiver.toBytes())
                .putLong(sendersSession)
                .array();
    }

    private byte[] introductionInfo(NodeId receiver) {
        return ByteBuffer.allocate(INTRODUCTION_INFO.length + 2 * 16)
                .put(INTRODUCTION_INFO)
                .put(network.toBytes())
                .put(receiver.toBytes())
                .array();
    }

    static byte[] nonce(long counter) {
        return ByteBuffer.allocate(Crypto.NONCE_BYTES)
                .putInt(0)
                .putLong(counter)
                .array();
    }
}
