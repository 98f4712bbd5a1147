package dev.weft.controlplane.coordinator.protocol;

import dev.weft.controlplane.coordinator.protocol.Update.Window;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NodeId;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An ordered range of liveness changes. A machine's later change supersedes its earlier ones.
 *
 * @param window the numbers of the changes
 * @param changes each machine's new status
 * @param byIndex the same for machines identified by their {@link AuthorIndex}
 */
public record StatusChanges(Window window, Map<NodeId, Heard> changes, Map<Integer, Heard> byIndex) {
    public static final int BYTES_BY_ID = NodeId.BYTES + 1;
    public static final int BYTES_BY_INDEX = 3;

    private static final int INDEX_BITS = 22;

    /** A machine's liveness as seen by the coordinator. */
    public enum Heard {
        /** The coordinator has no status for the machine. */
        NOTHING(0, "nothing"),
        ALIVE(1, "alive"),
        SUSPECT(2, "suspect"),
        DEAD(3, "dead");

        private final byte code;
        private final String word;

        Heard(int code, String word) {
            this.code = (byte) code;
            this.word = word;
        }

        /** The name used in counters, logs and machine-readable output. */
        public String word() {
            return word;
        }

        static Heard of(int code) throws MalformedException {
            for (Heard heard : values()) {
                if (heard.code == code) {
                    return heard;
                }
            }
            throw new MalformedException("status " + code);
        }
    }

    public StatusChanges {
        changes = Collections.unmodifiableMap(new LinkedHashMap<>(changes));
        byIndex = Collections.unmodifiableMap(new LinkedHashMap<>(byIndex));
    }

    /** No change. */
    public static StatusChanges none(Window window) {
        return new StatusChanges(window, Map.of(), Map.of());
    }

    void write(CborWriter writer) {
        ByteBuffer ids = ByteBuffer.allocate(changes.size() * BYTES_BY_ID);
        changes.forEach(
                (node, heard) -> ids.putLong(node.high()).putLong(node.low()).put(heard.code));
        ByteBuffer places = ByteBuffer.allocate(byIndex.size() * BYTES_BY_INDEX);
        byIndex.forEach((place, heard) -> {
            int packed = heard.code << INDEX_BITS | place;
            places.put((byte) (packed >> 16)).putShort((short) packed);
        });
        writer.array(3);
        window.write(writer);
        writer.bytes(ids.array()).bytes(places.array()).end();
    }

    static StatusChanges read(CborReader reader) throws MalformedException {
        reader.array(3);
        Window window = Window.read(reader);
        ByteBuffer ids = ByteBuffer.wrap(reader.bytes(0, Datagram.MAX_PLAIN_BYTES));
        ByteBuffer places = ByteBuffer.wrap(reader.bytes(0, Datagram.MAX_PLAIN_BYTES));
        reader.end();
        if (ids.remaining() % BYTES_BY_ID != 0 || places.remaining() % BYTES_BY_INDEX != 0) {
            throw new MalformedException("statuses cut off");
        }
        Map<NodeId, Heard> changes = new LinkedHashMap<>();
        while (ids.hasRemaining()) {
            NodeId node = new NodeId(ids.getLong(), ids.getLong());
            changes.put(node, Heard.of(ids.get()));
        }
        Map<Integer, Heard> byIndex = new LinkedHashMap<>();
        while (places.hasRemaining()) {
            int packed = Byte.toUnsignedInt(places.get()) << 16 | Short.toUnsignedInt(places.getShort());
            byIndex.put(packed & (1 << INDEX_BITS) - 1, Heard.of(packed >> INDEX_BITS));
        }
        return new StatusChanges(window, changes, byIndex);
    }
}
