package dev.weft.chat.net;

import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.function.LongSupplier;

/**
 * This chat's identity in a handshake.
 *
 * @param startNumber raised each time the daemon starts, and occasionally while it runs
 */
public record LocalChat(NetworkId network, PublicKey32 key, PrivateKey32 signingKey, LongSupplier startNumber) {
    public NodeId chatId() {
        return NodeId.of(key);
    }
}
