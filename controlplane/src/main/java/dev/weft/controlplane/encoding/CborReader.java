package dev.weft.controlplane.encoding;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.dataformat.cbor.CBORParser;
import tools.jackson.dataformat.cbor.CBORReadContext;

/**
 * Accepts only what {@link CborWriter} writes. {@link #read} re-encodes the result and compares the bytes, so that each
 * value has exactly one valid encoding.
 */
public final class CborReader {
    private static final int MAX_DEPTH = 6;

    private final CBORParser parser;
    private int depth;

    private CborReader(CBORParser parser) {
        this.parser = parser;
    }

    /** Turns bytes into a value. */
    @FunctionalInterface
    public interface Decoder<T> {
        T decode(CborReader reader) throws MalformedException;
    }

    /** Turns a value into bytes. */
    @FunctionalInterface
    public interface Encoder<T> {
        byte[] encode(T value);
    }

    /**
     * Decodes all of {@code bytes}.
     *
     * @param encoder the inverse of the decoder, used to reject non-canonical encodings
     * @throws MalformedException if the bytes are not exactly one value in canonical form
     */
    public static <T> T read(byte[] bytes, Decoder<T> decoder, Encoder<T> encoder) throws MalformedException {
        T value = reread(bytes, decoder);
        try {
            // The parser accepts strings that cannot be re-encoded: those with unpaired surrogates.
            if (!Arrays.equals(encoder.encode(value), bytes)) {
                throw new MalformedException("not in the one allowed encoding");
            }
            return value;
        } catch (IllegalArgumentException e) {
            throw new MalformedException("not valid: " + firstLine(e), e);
        }
    }

    /** Decodes bytes that {@link #read} has accepted before, in half its time. */
    public static <T> T reread(byte[] bytes, Decoder<T> decoder) throws MalformedException {
        try (CBORParser parser = (CBORParser) CborWriter.FACTORY.createParser(ObjectReadContext.empty(), bytes)) {
            CborReader reader = new CborReader(parser);
            T value = decoder.decode(reader);
            if (reader.next() != null) {
                throw new MalformedException("bytes after the end of the value");
            }
            return value;
        } catch (JacksonException | IllegalArgumentException e) {
            throw new MalformedException("not valid: " + firstLine(e), e);
        }
    }

    /** Enters an array and returns its size, which is between the two bounds. */
    public int array(int minimum, int maximum) throws MalformedException {
        expect(JsonToken.START_ARRAY);
        if (++depth > MAX_DEPTH) {
            throw new MalformedException("nested too deeply");
        }
        CBORReadContext array = (CBORReadContext) parser.streamReadContext();
        int size = array.hasExpectedLength() ? array.getExpectedLength() : -1;
        if (size < minimum || size > maximum) {
            throw new MalformedException("array of " + size + " items");
        }
        return size;
    }

    /** Enters an array of exactly {@code size} items. */
    public void array(int size) throws MalformedException {
        array(size, size);
    }

    public void end() throws MalformedException {
        expect(JsonToken.END_ARRAY);
        depth--;
    }

    /** Reads a whole array whose items are all of one kind, and whose size is between the two bounds. */
    public <T> List<T> list(int minimum, int maximum, Decoder<T> item) throws MalformedException {
        int size = array(minimum, maximum);
        List<T> items = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            items.add(item.decode(this));
        }
        end();
        return items;
    }

    /** The same for items that are arrays of {@code fields} values each, which the decoder reads. */
    public <T> List<T> rows(int maximum, int fields, Decoder<T> row) throws MalformedException {
        return list(0, maximum, _ -> {
            array(fields);
            T value = row.decode(this);
            end();
            return value;
        });
    }

    /** Reads what {@link CborWriter#fixed64} wrote. */
    public long fixed64() throws MalformedException {
        return ByteBuffer.wrap(bytes(Long.BYTES)).getLong();
    }

    /** A byte string of {@code minimum} to {@code maximum} bytes. */
    public byte[] bytes(int minimum, int maximum) throws MalformedException {
        expect(JsonToken.VALUE_EMBEDDED_OBJECT);
        byte[] value;
        try {
            value = parser.getBinaryValue();
        } catch (JacksonException e) {
            throw new MalformedException("byte string cut off", e);
        }
        if (value == null) {
            throw new MalformedException("expected a byte string, found a simple value");
        }
        if (value.length < minimum || value.length > maximum) {
            throw new MalformedException("byte string of " + value.length + " bytes");
        }
        return value;
    }

    /** A byte string of exactly {@code length} bytes. */
    public byte[] bytes(int length) throws MalformedException {
        return bytes(length, length);
    }

    /** A string of at most {@code maximumLength} UTF-16 units. */
    public String text(int maximumLength) throws MalformedException {
        expect(JsonToken.VALUE_STRING);
        String value;
        try {
            value = parser.getString();
        } catch (JacksonException e) {
            throw new MalformedException("text cut off", e);
        }
        if (value.length() > maximumLength) {
            throw new MalformedException("text of " + value.length() + " characters");
        }
        return value;
    }

    /** An integer between the two bounds, inclusive. */
    public long number(long minimum, long maximum) throws MalformedException {
        expect(JsonToken.VALUE_NUMBER_INT);
        long value;
        try {
            value = parser.getLongValue();
        } catch (JacksonException e) {
            throw new MalformedException("number too large", e);
        }
        if (value < minimum || value > maximum) {
            throw new MalformedException("number " + value + " out of range");
        }
        return value;
    }

    public boolean bool() throws MalformedException {
        JsonToken token = next();
        if (token != JsonToken.VALUE_TRUE && token != JsonToken.VALUE_FALSE) {
            throw new MalformedException("expected a boolean, found " + token);
        }
        return token == JsonToken.VALUE_TRUE;
    }

    private void expect(JsonToken expected) throws MalformedException {
        JsonToken token = next();
        if (token != expected) {
            throw new MalformedException("expected " + expected + ", found " + token);
        }
    }

    private @Nullable JsonToken next() throws MalformedException {
        try {
            return parser.nextToken();
        } catch (JacksonException e) {
            throw new MalformedException("not CBOR: " + firstLine(e), e);
        }
    }

    private static String firstLine(Exception e) {
        String message = String.valueOf(e.getMessage());
        int newline = message.indexOf('\n');
        return newline < 0 ? message : message.substring(0, newline);
    }
}
