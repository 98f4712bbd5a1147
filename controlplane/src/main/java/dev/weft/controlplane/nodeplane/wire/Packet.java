package dev.weft.controlplane.nodeplane.wire;

import dev.weft.controlplane.feed.Entry;
import java.util.List;

/**
 * The plaintext of one sealed datagram.
 *
 * @param message the message it carries
 * @param entries in wire form, not yet decoded
 */
public record Packet(Message message, List<byte[]> entries) {
    public Packet {
        entries = List.copyOf(entries);
    }

    public static Packet of(Message message, List<Entry> entries) {
        return new Packet(message, entries.stream().map(Entry::wire).toList());
    }
}
