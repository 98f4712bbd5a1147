package dev.weft.controlplane.ledger.event;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.Event.Superseding;
import dev.weft.controlplane.routing.Offer;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/** The bodies of the entries about facts. */
public final class FactCodec {
    /** How the body of an offer begins: an array of five, and the topic. */
    private static final ByteBuffer OFFER = ByteBuffer.wrap(Arrays.copyOf(
            EventCodec.encode(new Stated(Offer.OFFERED.name(), false, "", 1, new TreeMap<>())),
            2 + Offer.OFFERED.name().length()));

    private static final int SHORT_TEXT = 0x60;
    private static final int LONG_TEXT = 0x78;
    private static final byte TRUE = (byte) 0xf5;

    private FactCodec() {}

    /** Whether the entry states an offer. It reads only the first bytes, since every pass over a feed asks this. */
    public static boolean isOffer(Entry stated) {
        ByteBuffer body = stated.bodyView().slice();
        return body.limit() > OFFER.limit() && body.limit(OFFER.limit()).equals(OFFER);
    }

    /** The same for a fact of the owners. */
    public static boolean isByOwners(Entry stated) {
        ByteBuffer body = stated.bodyView().slice();
        if (body.limit() < 3) {
            return false;
        }
        int header = Byte.toUnsignedInt(body.get(1));
        int flag = header == LONG_TEXT ? 3 + Byte.toUnsignedInt(body.get(2)) : 2 + header - SHORT_TEXT;
        return flag > 1 && flag < body.limit() && body.get(flag) == TRUE;
    }

    static void encode(CborWriter writer, Stated stated) {
        writer.array(5)
                .text(stated.topic())
                .bool(stated.byOwners())
                .text(stated.key())
                .number(stated.version())
                .array(2 * stated.fields().size());
        stated.fields().forEach((name, value) -> writer.text(name).text(value));
        writer.end();
    }

    static void encode(CborWriter writer, Superseding names) {
        writer.array(3)
                .bytes(EventCodec.longBytes(names.statement()))
                .bytes(EventCodec.hashBytes(names.replaced()))
                .bool(names.isMerge());
    }

    static Superseding decodeSuperseding(CborReader reader) throws MalformedException {
        return new Superseding(
                EventCodec.hash(reader), EventCodec.hashes(reader, Superseding.MAX_REPLACED), reader.bool());
    }

    static Stated decode(CborReader reader) throws MalformedException {
        String topic = reader.text(Stated.MAX_CHARACTERS);
        boolean byOwners = reader.bool();
        String key = reader.text(Stated.MAX_CHARACTERS);
        long version = reader.number(1, Stated.MAX_VERSION);
        SortedMap<String, String> fields = new TreeMap<>();
        for (int pairs = reader.array(0, 2 * Stated.MAX_FIELDS) / 2; pairs > 0; pairs--) {
            fields.put(reader.text(Stated.MAX_CHARACTERS), reader.text(Stated.MAX_CHARACTERS));
        }
        reader.end();
        return new Stated(topic, byOwners, key, version, fields);
    }
}
