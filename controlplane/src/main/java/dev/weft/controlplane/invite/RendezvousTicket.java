package dev.weft.controlplane.invite;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.PrivateKey32;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a token with which a newcomer finds its inviter in the DHT.
 *
 * @param secret known to the inviter and the holders of the token, but not to other members
 * @param bootstrap empty for the public DHT
 */
public record RendezvousTicket(PrivateKey32 secret, List<BootstrapNode> bootstrap) {
    public RendezvousTicket {
        bootstrap = List.copyOf(bootstrap);
    }

    /** Writes the fields as one array. */
    public void encode(CborWriter writer) {
        List<String> nodes = BootstrapNode.texts(bootstrap);
        writer.array(1 + nodes.size()).bytes(secret.toBytes());
        nodes.forEach(writer::text);
        writer.end();
    }

    /** Reads what {@link #encode} wrote. */
    public static RendezvousTicket decode(CborReader reader) throws MalformedException {
        int size = reader.array(2, 1 + BootstrapNode.MAX_NODES);
        PrivateKey32 secret = PrivateKey32.fromBytes(reader.bytes(PrivateKey32.BYTES));
        List<String> nodes = new ArrayList<>();
        for (int i = 1; i < size; i++) {
            nodes.add(reader.text(BootstrapNode.MAX_TEXT_LENGTH));
        }
        reader.end();
        try {
            return new RendezvousTicket(secret, BootstrapNode.parseAll(nodes));
        } catch (IllegalArgumentException e) {
            throw new MalformedException("the invite token has an invalid bootstrap node", e);
        }
    }
}
