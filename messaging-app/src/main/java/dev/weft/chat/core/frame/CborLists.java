package dev.weft.chat.core.frame;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Lists in CBOR, most of which hold byte strings. */
final class CborLists {
    private CborLists() {}

    static CborWriter write(CborWriter writer, List<byte[]> list) {
        return write(writer, list, bytes -> bytes);
    }

    static <T> CborWriter write(CborWriter writer, List<T> list, Function<T, byte[]> form) {
        writer.array(list.size());
        list.forEach(each -> writer.bytes(form.apply(each)));
        return writer.end();
    }

    /** Reads signed things in their wire form. */
    static List<byte[]> wires(CborReader reader, int maximum, int longest) throws MalformedException {
        return read(reader, maximum, each -> each.bytes(1, longest));
    }

    static List<NodeId> nodeIds(CborReader reader, int maximum) throws MalformedException {
        return read(reader, maximum, each -> NodeId.fromBytes(each.bytes(NodeId.BYTES)));
    }

    static <T> List<T> read(CborReader reader, int maximum, CborReader.Decoder<T> element) throws MalformedException {
        int size = reader.array(0, maximum);
        List<T> list = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            list.add(element.decode(reader));
        }
        reader.end();
        return list;
    }
}
