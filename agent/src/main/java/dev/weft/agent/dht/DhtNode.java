package dev.weft.agent.dht;

import dev.weft.controlplane.Endpoint;
import java.util.HexFormat;

/** A node with the id that it, or another node, claims for it. */
record DhtNode(DhtId id, Endpoint endpoint) {
    /** @throws IllegalArgumentException unless {@link #toString} could have written the text */
    static DhtNode parse(String text) {
        String[] words = text.split(" ", -1);
        if (words.length != 2 || words[0].length() != 2 * DhtId.BYTES) {
            throw new IllegalArgumentException("a line is not an id and an endpoint");
        }
        return new DhtNode(DhtId.fromBytes(HexFormat.of().parseHex(words[0])), Endpoint.parse(words[1]));
    }

    @Override
    public String toString() {
        return HexFormat.of().formatHex(id.toBytes()) + " " + endpoint;
    }
}
