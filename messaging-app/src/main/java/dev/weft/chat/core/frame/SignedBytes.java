package dev.weft.chat.core.frame;

import dev.weft.controlplane.identity.NetworkId;
import java.nio.ByteBuffer;

/** Builds the bytes that a signature covers: a domain string, the network id and the payload. */
final class SignedBytes {
    private SignedBytes() {}

    static byte[] of(byte[] domain, NetworkId network, byte[] parts) {
        return ByteBuffer.allocate(domain.length + NetworkId.BYTES + parts.length)
                .put(domain)
                .put(network.toBytes())
                .put(parts)
                .array();
    }
}
