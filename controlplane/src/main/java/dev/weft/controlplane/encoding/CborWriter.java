package dev.weft.controlplane.encoding;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.dataformat.cbor.CBORFactory;

/**
 * Writes positional CBOR (RFC 8949) in its deterministic form: definite lengths, shortest integers. Only arrays, byte
 * strings, texts, unsigned integers and booleans exist; maps, floats and tags do not.
 */
public final class CborWriter {
    static final CBORFactory FACTORY = new CBORFactory();

    /** The generator splits longer strings into chunks. */
    private static final int MAX_WHOLE_CHARACTERS = 3_996;

    private final JsonGenerator generator;

    private CborWriter(JsonGenerator generator) {
        this.generator = generator;
    }

    /** Runs the writing steps and returns the bytes. */
    public static byte[] write(Consumer<CborWriter> steps) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(256);
        try (JsonGenerator generator = FACTORY.createGenerator(ObjectWriteContext.empty(), out)) {
            steps.accept(new CborWriter(generator));
        } catch (JacksonException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
        return out.toByteArray();
    }

    /** Starts an array of exactly {@code size} items; the items follow, and {@link #end} closes it. */
    public CborWriter array(int size) {
        generator.writeStartArray(null, size);
        return this;
    }

    public CborWriter end() {
        generator.writeEndArray();
        return this;
    }

    /** Writes a whole array, with one item for each value. */
    public <T> CborWriter list(List<T> values, Consumer<T> item) {
        array(values.size());
        values.forEach(item);
        return end();
    }

    /** Any 64 bits, as a byte string. */
    public CborWriter fixed64(long value) {
        return bytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
    }

    public CborWriter bytes(byte[] value) {
        generator.writeBinary(value);
        return this;
    }

    /** @throws IllegalArgumentException if the string is not valid Unicode */
    public CborWriter text(String value) {
        if (value.length() <= MAX_WHOLE_CHARACTERS) {
            return legacyText(value);
        }
        try {
            ByteBuffer utf8 = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(value));
            generator.writeUTF8String(utf8.array(), utf8.arrayOffset(), utf8.remaining());
            return this;
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("not a text: " + e.getMessage(), e);
        }
    }

    /**
     * Writes a string in the legacy encoding, which uses indefinite-length chunks for long strings and is not the
     * deterministic form. Needed to read data in that encoding.
     */
    public CborWriter legacyText(String value) {
        generator.writeString(value);
        return this;
    }

    /** @param value 0 to 2^63 − 1 */
    public CborWriter number(long value) {
        if (value < 0) {
            throw new IllegalArgumentException("negative number " + value);
        }
        generator.writeNumber(value);
        return this;
    }

    public CborWriter bool(boolean value) {
        generator.writeBoolean(value);
        return this;
    }
}
