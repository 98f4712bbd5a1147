package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.Event.Superseding;
import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.TreeMap;

/** The bodies of the entries about facts. */
final class FactCodec {
    private FactCodec() {}

    static void encode(CborWriter writer, Stated stated) {
        writer.array(5)
                .text(stated.topic())
                .bool(stated.byOwners())
                .text(stated.key())
                .number(stated.version())
                .array(2 * stated.fields().size());
        stated.fields().forEach((name, value) -> writer.text(name).text(value));
        writer.end().end();
    }

    static void encode(CborWriter writer, Superseding names) {
        writer.array(3)
                .bytes(EventCodec.longBytes(names.statement()))
                .bytes(EventCodec.hashBytes(names.replaced()))
                .bool(names.isMerge())
                .end();
    }

    static Superseding decodeSuperseding(CborReader reader) throws MalformedException {
        reader.array(3);
        Superseding names = new Superseding(
                ByteBuffer.wrap(reader.bytes(Long.BYTES)).getLong(),
                EventCodec.hashes(reader, Superseding.MAX_REPLACED),
                reader.bool());
        reader.end();
        return names;
    }

    static Stated decode(CborReader reader) throws MalformedException {
        reader.array(5);
        String topic = reader.text(Stated.MAX_CHARACTERS);
        boolean byOwners = reader.bool();
        String key = reader.text(Stated.MAX_CHARACTERS);
        long version = reader.number(1, Stated.MAX_VERSION);
        SortedMap<String, String> fields = new TreeMap<>();
        for (int pairs = reader.array(0, 2 * Stated.MAX_FIELDS) / 2; pairs > 0; pairs--) {
            fields.put(reader.text(Stated.MAX_CHARACTERS), reader.text(Stated.MAX_CHARACTERS));
        }
        reader.end();
        reader.end();
        return new Stated(topic, byOwners, key, version, fields);
    }
}
