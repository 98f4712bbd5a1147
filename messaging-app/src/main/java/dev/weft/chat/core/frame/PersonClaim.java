package dev.weft.chat.core.frame;

import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.conversation.ChatLimits;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A chat's signed claim about its user: {@code [key, time, name, [other machine …], signature]}. A machine's newest
 * claim replaces its earlier ones.
 *
 * @param time hybrid time
 * @param name the person's name; empty when the machine has withdrawn its claim
 * @param machines chat ids of other machines that the person uses
 */
public record PersonClaim(PublicKey32 key, long time, String name, List<NodeId> machines, byte[] signature) {
    public static final int MAX_BYTES = 512;

    private static final byte[] DOMAIN = "weft-chat-person-1\0".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NONE = {};

    public PersonClaim {
        machines = List.copyOf(machines);
    }

    public static PersonClaim sign(
            Crypto crypto, ChatIdentity identity, NetworkId network, long time, String name, List<NodeId> machines) {
        PersonClaim unsigned = new PersonClaim(identity.key(), time, name, machines, NONE);
        byte[] signature = crypto.sign(identity.signing(), unsigned.signedBytes(network));
        return new PersonClaim(identity.key(), time, name, machines, signature);
    }

    public boolean isGenuine(Crypto crypto, NetworkId network) {
        return crypto.verify(key, signedBytes(network), signature);
    }

    private byte[] signedBytes(NetworkId network) {
        return SignedBytes.of(DOMAIN, network, new PersonClaim(key, time, name, machines, NONE).encode());
    }

    /** The machine that makes the claim. */
    public NodeId by() {
        return NodeId.of(key);
    }

    /** Whether this claim supersedes another by the same machine. All nodes pick the same winner. */
    public boolean replaces(PersonClaim other) {
        return time != other.time ? time > other.time : hash().compareTo(other.hash()) > 0;
    }

    private NodeId hash() {
        return NodeId.fromBytes(Hashes.sha256(encode()));
    }

    public byte[] encode() {
        return CborWriter.write(writer -> {
            writer.array(5).bytes(key.toBytes()).number(time).text(name);
            CborLists.write(writer, machines, NodeId::toBytes).bytes(signature).end();
        });
    }

    public static PersonClaim decode(byte[] wire) throws MalformedException {
        return CborReader.read(wire, PersonClaim::read, PersonClaim::encode);
    }

    private static PersonClaim read(CborReader reader) throws MalformedException {
        reader.array(5);
        PublicKey32 key = PublicKey32.fromBytes(reader.bytes(PublicKey32.BYTES));
        long time = reader.number(1, ChatLimits.MAX_TIME);
        // A code point takes up to two UTF-16 chars.
        String name = reader.text(2 * ChatLimits.MAX_PERSON_NAME_CHARACTERS);
        List<NodeId> machines = CborLists.nodeIds(reader, ChatLimits.MAX_MACHINES_NAMED);
        byte[] signature = reader.bytes(Crypto.SIGNATURE_BYTES);
        reader.end();
        return new PersonClaim(key, time, name, machines, signature);
    }
}
