package dev.weft.chat.conversation;

import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * What stays of an erased message: its place in the conversation and in its author's chain, without its words and its
 * signature. The hash of an entry covers both, so without the signature nobody can test a guess at the words. The stub
 * of an entry has that hash in the first half of the signature's place, and zeros in the second.
 */
public final class Stubs {
    /** Lets an erased part of a long text still be followed by the next. */
    private static final String PADDING = " ".repeat(TextParts.MIN_CHARACTERS);

    private static final int HALF = Crypto.SIGNATURE_BYTES / 2;
    private static final int DIGEST_BYTES = 16;

    private Stubs() {}

    /** The text field that takes the place of a deleted one. */
    public static String textFor(String text) {
        return ContentCodec.emptied(text, TextParts.mayContinue(text) ? PADDING : "");
    }

    /** Whether a text field is one that {@link #textFor} has left. */
    public static boolean isErased(String text) {
        Content content = ContentCodec.decode(text);
        return (content.isEdit() || content.kind() == Content.Kind.TEXT)
                && (content.words().isEmpty() || content.words().equals(PADDING));
    }

    /** What a deletion says of the stub of its target, so that anybody can check a stub that others pass on. */
    public static String digest(byte[] stub) {
        return HexFormat.of().formatHex(Hashes.sha256(stub), 0, DIGEST_BYTES);
    }

    /** Whether the wire form of an entry or a room message, which ends in its signature, is a stub. */
    public static boolean isStub(byte[] wire) {
        return wire.length > HALF && Arrays.equals(wire, wire.length - HALF, wire.length, new byte[HALF], 0, HALF);
    }

    /** The stub of an entry, with this text field. */
    public static Entry of(Entry entry, String text) {
        GroupBody body = GroupBody.ofStored(entry);
        byte[] payload = CborWriter.write(writer -> writer.array(7)
                .number(1)
                .bytes(entry.authorKey().toBytes())
                .number(entry.sequence())
                .bytes(previous(entry))
                .number(entry.time())
                .number(entry.kind())
                .bytes(new GroupBody(body.writtenAtMillis(), body.parents(), text).encode())
                .end());
        byte[] hash = Arrays.copyOf(hash(entry), Crypto.SIGNATURE_BYTES);
        try {
            return Entry.decode(
                    CborWriter.write(
                            writer -> writer.array(2).bytes(payload).bytes(hash).end()),
                    Entry.MAX_WIRE_BYTES);
        } catch (MalformedException e) {
            throw new IllegalStateException("a stub does not have the form of an entry", e);
        }
    }

    /** The hash of the entry as its author signed it. */
    public static byte[] hash(Entry entry) {
        byte[] wire = entry.wire();
        return isStub(wire) ? Arrays.copyOfRange(wire, wire.length - 2 * HALF, wire.length - HALF) : entry.hash();
    }

    /** The first 8 bytes of {@link #hash}. */
    public static long shortHash(Entry entry) {
        return ByteBuffer.wrap(hash(entry)).getLong();
    }

    /** Whether both are the same entry, erased or not. */
    public static boolean isSame(Entry one, Entry other) {
        return Arrays.equals(hash(one), hash(other));
    }

    /** Whether an entry names the other, erased or not, as its predecessor. */
    public static boolean follows(Entry entry, Entry other) {
        return entry.follows(other)
                || (entry.sequence() == other.sequence() + 1 && Arrays.equals(previous(entry), hash(other)));
    }

    private static byte[] previous(Entry entry) {
        try {
            byte[] payload = CborReader.reread(entry.wire(), reader -> {
                reader.array(2);
                byte[] first = reader.bytes(1, Entry.MAX_WIRE_BYTES);
                reader.bytes(Crypto.SIGNATURE_BYTES);
                reader.end();
                return first;
            });
            return CborReader.reread(payload, reader -> {
                reader.array(7);
                reader.number(1, 1);
                reader.bytes(PublicKey32.BYTES);
                reader.number(1, Long.MAX_VALUE);
                byte[] previous = reader.bytes(0, Entry.HASH_BYTES);
                reader.number(0, Long.MAX_VALUE);
                reader.number(0, Entry.MAX_KIND);
                reader.bytes(0, Entry.MAX_WIRE_BYTES);
                reader.end();
                return previous;
            });
        } catch (MalformedException e) {
            throw new IllegalStateException("an entry is malformed despite validation", e);
        }
    }
}
