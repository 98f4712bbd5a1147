package dev.weft.agent.os.netlink;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One message from the kernel, in the layout of netlink(7): a header, a type-specific struct, then attributes. All
 * numbers are in native byte order.
 *
 * @param type the message type
 * @param flags see {@link #DUMP_INTERRUPTED}
 * @param sequence the number of the request that it answers
 * @param payload everything after the header
 */
record NetlinkMessage(int type, int flags, int sequence, ByteBuffer payload) {
    static final int HEADER_BYTES = 16;
    static final int TYPE_ERROR = 2;
    static final int TYPE_DONE = 3;
    /** The data changed during the dump, so the result may be inconsistent. */
    static final int DUMP_INTERRUPTED = 0x10;

    private static final int ATTRIBUTE_HEADER_BYTES = 4;
    private static final int ATTRIBUTE_TYPE_MASK = 0x3fff;

    /** Splits a datagram into messages, dropping a truncated one at the end. */
    static List<NetlinkMessage> split(byte[] datagram, int length) {
        List<NetlinkMessage> messages = new ArrayList<>();
        ByteBuffer buffer = ByteBuffer.wrap(datagram, 0, length).slice().order(ByteOrder.nativeOrder());
        int at = 0;
        while (length - at >= HEADER_BYTES) {
            int size = buffer.getInt(at);
            if (size < HEADER_BYTES || size > length - at) {
                break;
            }
            messages.add(new NetlinkMessage(
                    Short.toUnsignedInt(buffer.getShort(at + 4)),
                    Short.toUnsignedInt(buffer.getShort(at + 6)),
                    buffer.getInt(at + 8),
                    part(buffer, at + HEADER_BYTES, size - HEADER_BYTES)));
            at += aligned(size);
        }
        return messages;
    }

    /**
     * Whether this is the last message of a response.
     *
     * @throws NetlinkException if it reports that the request failed; at the end of a dump, this means the dump is
     *     incomplete
     */
    boolean endsAnswer() {
        boolean isLast = type == TYPE_ERROR || type == TYPE_DONE;
        if (isLast && errorNumber() > 0) {
            throw new NetlinkException(errorNumber());
        }
        return isLast;
    }

    /** The error number in a final message; 0 means success. */
    private int errorNumber() {
        return payload.remaining() < Integer.BYTES ? 0 : -payload.getInt(0);
    }

    /** The attributes that follow a struct of the given size, by type. */
    Map<Integer, ByteBuffer> attributes(int structBytes) {
        return attributes(payload, aligned(structBytes));
    }

    /** The attributes inside an attribute, by their type. */
    static Map<Integer, ByteBuffer> nested(ByteBuffer value) {
        return attributes(value, 0);
    }

    /** The items of a list attribute; empty if the attribute is missing. */
    static List<ByteBuffer> items(@Nullable ByteBuffer list) {
        List<ByteBuffer> items = new ArrayList<>();
        if (list != null) {
            forEach(list, 0, (type, item) -> items.add(item));
        }
        return items;
    }

    private static Map<Integer, ByteBuffer> attributes(ByteBuffer bytes, int from) {
        Map<Integer, ByteBuffer> attributes = new TreeMap<>();
        forEach(bytes, from, attributes::put);
        return attributes;
    }

    private static void forEach(ByteBuffer bytes, int from, BiConsumer<Integer, ByteBuffer> taker) {
        int at = from;
        while (bytes.limit() - at >= ATTRIBUTE_HEADER_BYTES) {
            int size = Short.toUnsignedInt(bytes.getShort(at));
            if (size < ATTRIBUTE_HEADER_BYTES || size > bytes.limit() - at) {
                break;
            }
            taker.accept(
                    bytes.getShort(at + 2) & ATTRIBUTE_TYPE_MASK,
                    part(bytes, at + ATTRIBUTE_HEADER_BYTES, size - ATTRIBUTE_HEADER_BYTES));
            at += aligned(size);
        }
    }

    static Optional<Integer> number(Map<Integer, ByteBuffer> attributes, int type) {
        return Optional.ofNullable(attributes.get(type))
                .filter(value -> value.remaining() == Integer.BYTES)
                .map(value -> value.getInt(0));
    }

    /** Reads a NUL-terminated string. */
    static Optional<String> text(Map<Integer, ByteBuffer> attributes, int type) {
        return Optional.ofNullable(attributes.get(type)).map(value -> {
            String text = new String(bytes(value), StandardCharsets.UTF_8);
            int end = text.indexOf('\0');
            return end < 0 ? text : text.substring(0, end);
        });
    }

    static byte[] bytes(ByteBuffer value) {
        byte[] bytes = new byte[value.remaining()];
        value.get(0, bytes);
        return bytes;
    }

    static int aligned(int length) {
        return (length + 3) & ~3;
    }

    private static ByteBuffer part(ByteBuffer whole, int from, int length) {
        return whole.slice(from, length).order(ByteOrder.nativeOrder());
    }
}
