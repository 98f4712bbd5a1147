package dev.weft.controlplane.nodeplane.wire;

import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Makes a sealed datagram or an introduction look random to whoever lacks the receiver's public control key.
 *
 * <pre>
 *   masked   its first byte + 8 | the rest, XOR a key stream that follows from that key and the tag | tag 16
 * </pre>
 *
 * <p>That hides the sender's id. And since the tag depends on the content, two datagrams that a restored snapshot has
 * sealed with one nonce get different masks, so they cannot be compared.
 */
public final class MaskedDatagrams {
    private static final int MASKED = 8;
    private static final byte[] INFO = "weft-mask-1".getBytes(StandardCharsets.US_ASCII);

    private MaskedDatagrams() {}

    public static byte[] mask(Crypto crypto, PublicKey32 receiverKey, byte[] datagram) {
        int end = datagram.length - Crypto.TAG_BYTES;
        byte[] key = crypto.deriveKey(receiverKey.toBytes(), Arrays.copyOfRange(datagram, end, datagram.length), INFO);
        byte[] stream = crypto.seal(key, SealedDatagrams.nonce(0), new byte[0], new byte[end - 1]);
        byte[] masked = datagram.clone();
        masked[0] = (byte) (masked[0] ^ MASKED);
        for (int i = 1; i < end; i++) {
            masked[i] = (byte) (masked[i] ^ stream[i - 1]);
        }
        return masked;
    }

    /** The content of a masked datagram; any other is returned as it is. */
    public static byte[] strip(Crypto crypto, PublicKey32 ownKey, byte[] datagram) {
        return isMasked(datagram) ? mask(crypto, ownKey, datagram) : datagram;
    }

    public static boolean isMasked(byte[] datagram) {
        return datagram.length > Crypto.TAG_BYTES
                && datagram.length <= SealedDatagrams.MAX_DATAGRAM_BYTES
                && datagram[0] > MASKED
                && datagram[0] <= MASKED + ShortDatagrams.ACK;
    }
}
