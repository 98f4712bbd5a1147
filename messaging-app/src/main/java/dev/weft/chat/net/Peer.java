package dev.weft.chat.net;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.util.List;

/**
 * A chat that may connect and be dialled: a present member and its announcement.
 *
 * @param name the machine's name, for log lines
 * @param key the announced chat key
 * @param addresses the machine's mesh addresses
 * @param port the chat's port
 * @param incarnation the machine's incarnation, according to the local agent
 */
public record Peer(String name, PublicKey32 key, List<InetAddress> addresses, int port, long incarnation) {
    public Peer {
        addresses = List.copyOf(addresses);
    }

    public NodeId chatId() {
        return NodeId.of(key);
    }
}
