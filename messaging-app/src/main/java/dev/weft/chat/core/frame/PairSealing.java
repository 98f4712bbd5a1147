package dev.weft.chat.core.frame;

import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.conversation.MessageId;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Seals frames between two chats, so that only the holders of their keys can read or forge them. Each frame has its own
 * key, derived from the X25519 shared secret and 16 random bytes, which precede the ciphertext.
 */
public final class PairSealing {
    private static final byte[] DOMAIN = "weft-chat-pair-1\0".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NONCE = new byte[Crypto.NONCE_BYTES];
    private static final int SALT_BYTES = MessageId.Direct.BYTES;
    /** The overhead of sealing. */
    static final int OVERHEAD_BYTES = SALT_BYTES + Crypto.TAG_BYTES;

    private final Crypto crypto;
    private final byte[] secret;
    private final byte[] toPeer;
    private final byte[] fromPeer;

    private PairSealing(Crypto crypto, byte[] secret, NodeId self, NodeId peer) {
        this.crypto = crypto;
        this.secret = secret;
        this.toPeer = context(self, peer);
        this.fromPeer = context(peer, self);
    }

    /** Empty when the peer's key is invalid. */
    public static Optional<PairSealing> between(
            Crypto crypto, ChatIdentity identity, NodeId peer, PublicKey32 peerSeal) {
        byte[] secret = crypto.agree(identity.sealing(), peerSeal);
        return secret == null
                ? Optional.empty()
                : Optional.of(new PairSealing(crypto, secret, identity.chatId(), peer));
    }

    public byte[] seal(byte[] plain, RandomGenerator random) {
        byte[] salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        byte[] ciphertext = crypto.seal(crypto.deriveKey(secret, salt, toPeer), NONCE, toPeer, plain);
        return ByteBuffer.allocate(SALT_BYTES + ciphertext.length)
                .put(salt)
                .put(ciphertext)
                .array();
    }

    /** Empty when it was not sealed by the peer for this chat. */
    public Optional<byte[]> open(byte[] sealed) {
        if (sealed.length < OVERHEAD_BYTES) {
            return Optional.empty();
        }
        byte[] key = crypto.deriveKey(secret, Arrays.copyOf(sealed, SALT_BYTES), fromPeer);
        byte[] ciphertext = Arrays.copyOfRange(sealed, SALT_BYTES, sealed.length);
        return Optional.ofNullable(crypto.open(key, NONCE, fromPeer, ciphertext));
    }

    private static byte[] context(NodeId from, NodeId to) {
        return ByteBuffer.allocate(DOMAIN.length + 2 * NodeId.BYTES)
                .put(DOMAIN)
                .put(from.toBytes())
                .put(to.toBytes())
                .array();
    }
}
