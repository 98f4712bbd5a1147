package dev.weft.agent.rendezvous;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Where a machine says that it is, best first.
 *
 * @param awaited the first control endpoint in the record that it has read, if any. Its router is open for that
 *     record's writer, who therefore need not hold back
 */
record EndpointRecord(NodeId node, List<Endpoint> control, List<Endpoint> wireguard, List<Endpoint> awaited) {
    static final int MAX_ENDPOINTS = 4;

    /** All records have this size, so that it tells nothing about the machine. */
    static final int BYTES = 256;

    EndpointRecord {
        control = control.stream().distinct().limit(MAX_ENDPOINTS).toList();
        wireguard = wireguard.stream().distinct().limit(MAX_ENDPOINTS).toList();
        awaited = awaited.stream().limit(1).toList();
    }

    EndpointRecord(NodeId node, List<Endpoint> control, List<Endpoint> wireguard) {
        this(node, control, wireguard, List.of());
    }

    EndpointRecord awaiting(EndpointRecord other) {
        return new EndpointRecord(node, control, wireguard, other.control);
    }

    /** The length of the fields, the fields, and padding that readers ignore. */
    byte[] toBytes() {
        byte[] fields = encode();
        return ByteBuffer.allocate(BYTES).put((byte) fields.length).put(fields).array();
    }

    static EndpointRecord fromBytes(byte[] bytes) throws MalformedException {
        if (bytes.length != BYTES) {
            throw new MalformedException("a record of " + bytes.length + " bytes");
        }
        byte[] fields = Arrays.copyOfRange(bytes, 1, 1 + Byte.toUnsignedInt(bytes[0]));
        return CborReader.read(fields, EndpointRecord::decode, EndpointRecord::encode);
    }

    private byte[] encode() {
        return CborWriter.write(writer -> {
            Contact.encodeEndpoints(writer.array(4).bytes(node.toBytes()), control);
            Contact.encodeEndpoints(writer, wireguard);
            Contact.encodeEndpoints(writer, awaited);
            writer.end();
        });
    }

    private static EndpointRecord decode(CborReader reader) throws MalformedException {
        reader.array(4);
        EndpointRecord record = new EndpointRecord(
                NodeId.fromBytes(reader.bytes(NodeId.BYTES)),
                Contact.decodeEndpoints(reader, MAX_ENDPOINTS),
                Contact.decodeEndpoints(reader, MAX_ENDPOINTS),
                Contact.decodeEndpoints(reader, 1));
        reader.end();
        return record;
    }
}
