package dev.weft.controlplane.encoding;

import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Writes positional CBOR (RFC 8949) in its deterministic form: definite lengths, shortest integers. Only arrays, byte
 * strings, texts, unsigned integers and booleans exist; maps, floats and tags do not.
 */
public final class CborWriter {
    static final CBORFactory FACTORY = CBORFactory.builder()
            .enable(CBORGenerator.Feature.WRITE_MINIMAL_INTS)
            .build();

    /** The generator splits longer strings into chunks. */
    private static final int MAX_WHOLE_CHARACTERS = 3_996;

    private final CBORGenerator generator;

    private CborWriter(CBORGenerator generator) {
        this.generator = generator;
    }

    /** Runs the writing steps and returns the bytes. */
    public static byte[] write(Consumer<CborWriter> steps) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(256);
        try (CBORGenerator generator = FACTORY.createGenerator(out)) {
            steps.accept(new CborWriter(generator));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /** Starts an array of exactly {@code size} items; the items follow, and {@link #end} closes it. */
    public CborWriter array(int size) {
        return step((out, items) -> out.writeStartArray(null, items), size);
    }

    public CborWriter end() {
        return step((out, unused) -> out.writeEndArray(), this);
    }

    public CborWriter bytes(byte[] value) {
        return step(CBORGenerator::writeBinary, value);
    }

    /** @throws IllegalArgumentException if the string is not valid Unicode */
    public CborWriter text(String value) {
        if (value.length() <= MAX_WHOLE_CHARACTERS) {
            return legacyText(value);
        }
        try {
            ByteBuffer utf8 = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(value));
            return step((out, text) -> out.writeUTF8String(text.array(), text.arrayOffset(), text.remaining()), utf8);
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("not a text: " + e.getMessage(), e);
        }
    }

    /**
     * Writes a string in the legacy encoding, which uses indefinite-length chunks for long strings and is not the
     * deterministic form. Needed to read data in that encoding.
     */
    public CborWriter legacyText(String value) {
        return step(CBORGenerator::writeString, value);
    }

    /** @param value 0 to 2^63 − 1 */
    public CborWriter number(long value) {
        if (value < 0) {
            throw new IllegalArgumentException("negative number " + value);
        }
        return step((out, number) -> out.writeNumber(number.longValue()), value);
    }

    public CborWriter bool(boolean value) {
        return step(CBORGenerator::writeBoolean, value);
    }

    /**
     * The value is passed rather than captured: under the C1 compiler, each capturing lambda costs a call into the JVM.
     */
    private <T> CborWriter step(Step<T> step, T value) {
        try {
            step.run(generator, value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return this;
    }

    private interface Step<T> {
        void run(CBORGenerator out, T value) throws IOException;
    }
}
