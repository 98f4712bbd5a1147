package dev.weft.chat.core.frame;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.function.Function;

/** Lists of byte strings in CBOR. */
final class CborLists {
    private CborLists() {}

    static CborWriter write(CborWriter writer, List<byte[]> list) {
        return write(writer, list, bytes -> bytes);
    }

    static <T> CborWriter write(CborWriter writer, List<T> list, Function<T, byte[]> form) {
        return writer.list(list, each -> writer.bytes(form.apply(each)));
    }

    /** Reads signed things in their wire form. */
    static List<byte[]> wires(CborReader reader, int maximum, int longest) throws MalformedException {
        return reader.list(0, maximum, each -> each.bytes(1, longest));
    }

    static List<NodeId> nodeIds(CborReader reader, int maximum) throws MalformedException {
        return reader.list(0, maximum, each -> NodeId.fromBytes(each.bytes(NodeId.BYTES)));
    }
}
