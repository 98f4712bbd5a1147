package dev.weft.agent.world;

import dev.weft.controlplane.collection.LruMap;
import java.nio.ByteBuffer;
import java.util.Map;

/** The model's WireGuard sends objects. On their way through a program, as over TCP, bytes stand for them. */
final class Parcels {
    /** More than can be under way. */
    private static final int MAX_PARCELS = 16_384;

    private final Map<Long, Object> contents = new LruMap<>(MAX_PARCELS);
    private long count;

    Datagram wrap(Datagram datagram) {
        contents.put(++count, datagram.payload());
        byte[] bytes = ByteBuffer.allocate(Math.max(Long.BYTES, datagram.bytes()))
                .putLong(count)
                .array();
        return new Datagram(datagram.from(), datagram.to(), bytes.length, bytes);
    }

    Datagram unwrap(Datagram datagram) {
        Object content = datagram.payload() instanceof byte[] bytes && bytes.length >= Long.BYTES
                ? contents.get(ByteBuffer.wrap(bytes).getLong())
                : null;
        return content == null ? datagram : new Datagram(datagram.from(), datagram.to(), datagram.bytes(), content);
    }
}
