package dev.weft.controlplane.feed;

import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A statement signed by one author.
 *
 * <p>Wire form: {@code [payload, signature]}, where payload is the byte string of {@code [1, author's Ed25519 key,
 * sequence, hash of the previous entry (empty for the first), hybrid time, kind, body]}. The signature covers a domain
 * string and exactly these payload bytes; an entry's hash is the SHA-256 of its wire form. Every entry includes the
 * author's key, so it can be verified on its own.
 */
public final class Entry {
    /** The size limit for entries of any feed; users of the library set lower limits. */
    public static final int MAX_WIRE_BYTES = 64 * 1024;

    /** The maximum size of the fields around the body. */
    public static final int MAX_OVERHEAD_BYTES = 180;

    public static final int HASH_BYTES = 32;
    public static final int MAX_KIND = 0xffff;

    private static final int VERSION = 1;
    private static final byte[] DOMAIN = "weft-entry-1\0".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NONE = {};

    /** CBOR's type and length of a byte string of {@link Crypto#SIGNATURE_BYTES}. */
    private static final int SIGNATURE_HEADER_BYTES = 2;

    private final PublicKey32 authorKey;
    private final NodeId author;
    private final long sequence;
    private final byte[] previous;
    private final long time;
    private final int kind;
    /** Accounts for most of a ledger's memory; the payload, signature and body are read from it. */
    private final byte[] wire;

    private final int payloadLength;
    private final int bodyLength;
    private final byte[] hash;
    private final long shortHash;

    /** Set before a store hands the entry out, and never after. */
    private boolean isStored;

    private volatile boolean isVerified;

    /** Its turn has come, so it is too late to verify it ahead. */
    private volatile boolean wasAsked;

    private Entry(Payload parts, int payloadLength, byte[] wire, @Nullable Entry neighbour) {
        Entry sameFeed = neighbour != null && neighbour.authorKey.equals(parts.authorKey) ? neighbour : null;
        this.authorKey = sameFeed == null ? parts.authorKey : sameFeed.authorKey;
        this.author = sameFeed == null ? NodeId.of(parts.authorKey) : sameFeed.author;
        this.sequence = parts.sequence;
        this.previous =
                sameFeed != null && Arrays.equals(sameFeed.hash, parts.previous) ? sameFeed.hash : parts.previous;
        this.time = parts.time;
        this.kind = parts.kind;
        this.wire = wire;
        this.payloadLength = payloadLength;
        this.bodyLength = parts.body.length;
        this.hash = Hashes.sha256(wire);
        this.shortHash = ByteBuffer.wrap(hash).getLong();
    }

    /**
     * Writes and signs the entry that follows {@code previousHash} (empty when {@code sequence} is 1).
     *
     * @param kind 0 to {@link #MAX_KIND}; what it means is up to the user of the library
     */
    public static Entry sign(
            Crypto crypto,
            PrivateKey32 key,
            PublicKey32 authorKey,
            long sequence,
            byte[] previousHash,
            long time,
            int kind,
            byte[] body) {
        Payload parts = new Payload(authorKey, sequence, previousHash, time, kind, body);
        byte[] payload = encodePayload(parts);
        Wire outer = new Wire(payload, crypto.sign(key, signedBytes(payload)));
        return new Entry(parts, payload.length, encodeWire(outer), null);
    }

    /**
     * Reads the wire form. Does not verify the signature: see {@link #hasValidSignature}.
     *
     * @throws MalformedException if the bytes are longer than {@code maxBytes} or not an entry in canonical form
     */
    public static Entry decode(byte[] wire, int maxBytes) throws MalformedException {
        requireFit(wire, maxBytes);
        Wire outer = CborReader.read(wire, Entry::decodeWire, Entry::encodeWire);
        Payload parts = CborReader.read(outer.payload, Entry::decodePayload, Entry::encodePayload);
        return new Entry(parts, outer.payload.length, wire.clone(), null);
    }

    /**
     * The same for a store, which compares the hash, and so knows that these bytes have passed {@link #decode} before.
     * An entry shares the memory of what it has in common with its neighbour.
     */
    static Entry stored(byte[] wire, int maxBytes, @Nullable Entry neighbour) throws MalformedException {
        requireFit(wire, maxBytes);
        Wire outer = CborReader.reread(wire, Entry::decodeWire);
        Entry entry = new Entry(
                CborReader.reread(outer.payload, Entry::decodePayload), outer.payload.length, wire, neighbour);
        entry.isStored = true;
        return entry;
    }

    private static void requireFit(byte[] wire, int maxBytes) throws MalformedException {
        if (wire.length > maxBytes) {
            throw new MalformedException("entry of " + wire.length + " bytes, at most " + maxBytes + " are allowed");
        }
    }

    /** Whether the author has signed this entry. For an entry that a store has loaded, this is already known. */
    public boolean hasValidSignature(Crypto crypto) {
        wasAsked = true;
        return isStored || isVerified || verify(crypto);
    }

    /** The same without any trust in a store, which may have come from elsewhere. */
    public boolean verify(Crypto crypto) {
        byte[] payload = Arrays.copyOfRange(wire, payloadEnd() - payloadLength, payloadEnd());
        byte[] signature = Arrays.copyOfRange(wire, wire.length - Crypto.SIGNATURE_BYTES, wire.length);
        return crypto.verify(authorKey, signedBytes(payload), signature);
    }

    /** Spares {@link #hasValidSignature} its work, if the signature is valid. Any thread may call this. */
    public void verifyAhead(Crypto crypto) {
        if (!wasAsked) {
            isVerified = hasValidSignature(crypto);
        }
    }

    /** Whether a store has loaded it. All signatures in it were verified before it was stored. */
    public boolean isStored() {
        return isStored;
    }

    private int payloadEnd() {
        return wire.length - Crypto.SIGNATURE_BYTES - SIGNATURE_HEADER_BYTES;
    }

    public PublicKey32 authorKey() {
        return authorKey;
    }

    public NodeId author() {
        return author;
    }

    /** Starts at 1 and has no gaps. */
    public long sequence() {
        return sequence;
    }

    public EntryRef ref() {
        return new EntryRef(author, sequence);
    }

    /** See {@link HybridTime}. */
    public long time() {
        return time;
    }

    public int kind() {
        return kind;
    }

    public byte[] body() {
        // The last field of the payload.
        return Arrays.copyOfRange(wire, payloadEnd() - bodyLength, payloadEnd());
    }

    /** The body without a copy, for passes over a whole ledger. */
    public ByteBuffer bodyView() {
        return ByteBuffer.wrap(wire, payloadEnd() - bodyLength, bodyLength).asReadOnlyBuffer();
    }

    public byte[] wire() {
        return wire.clone();
    }

    public int wireLength() {
        return wire.length;
    }

    /** SHA-256 of the wire form, 32 bytes. */
    public byte[] hash() {
        return hash.clone();
    }

    /** The first 8 bytes of the hash. */
    public long shortHash() {
        return shortHash;
    }

    /** Whether this entry names {@code other} as its predecessor. */
    public boolean follows(Entry other) {
        return author.equals(other.author) && sequence == other.sequence + 1 && Arrays.equals(previous, other.hash);
    }

    /** Whether both entries claim the same position in a feed: the same author, number and predecessor. */
    public boolean hasSamePrevious(Entry other) {
        return author.equals(other.author) && sequence == other.sequence && Arrays.equals(previous, other.previous);
    }

    /** The hash of the entry's predecessor. */
    ByteBuffer previous() {
        return ByteBuffer.wrap(previous).asReadOnlyBuffer();
    }

    private static byte[] signedBytes(byte[] payload) {
        byte[] bytes = Arrays.copyOf(DOMAIN, DOMAIN.length + payload.length);
        System.arraycopy(payload, 0, bytes, DOMAIN.length, payload.length);
        return bytes;
    }

    private record Wire(byte[] payload, byte[] signature) {}

    private record Payload(PublicKey32 authorKey, long sequence, byte[] previous, long time, int kind, byte[] body) {}

    private static byte[] encodeWire(Wire outer) {
        return CborWriter.write(writer ->
                writer.array(2).bytes(outer.payload).bytes(outer.signature).end());
    }

    private static Wire decodeWire(CborReader reader) throws MalformedException {
        reader.array(2);
        Wire outer = new Wire(reader.bytes(1, MAX_WIRE_BYTES), reader.bytes(Crypto.SIGNATURE_BYTES));
        reader.end();
        return outer;
    }

    private static byte[] encodePayload(Payload parts) {
        return CborWriter.write(writer -> writer.array(7)
                .number(VERSION)
                .bytes(parts.authorKey.toBytes())
                .number(parts.sequence)
                .bytes(parts.previous)
                .number(parts.time)
                .number(parts.kind)
                .bytes(parts.body)
                .end());
    }

    private static Payload decodePayload(CborReader reader) throws MalformedException {
        reader.array(7);
        reader.number(VERSION, VERSION);
        PublicKey32 authorKey = PublicKey32.fromBytes(reader.bytes(PublicKey32.BYTES));
        long sequence = reader.number(1, Long.MAX_VALUE - 1);
        byte[] previous = sequence == 1 ? reader.bytes(0) : reader.bytes(HASH_BYTES);
        long time = reader.number(0, Long.MAX_VALUE - 1);
        int kind = (int) reader.number(0, MAX_KIND);
        byte[] body = reader.bytes(0, MAX_WIRE_BYTES);
        reader.end();
        return new Payload(authorKey, sequence, previous, time, kind, body);
    }

    /** The predecessor hash for the first entry of a feed. */
    public static byte[] noPrevious() {
        return NONE;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Entry entry && Arrays.equals(hash, entry.hash);
    }

    @Override
    public int hashCode() {
        return (int) shortHash();
    }

    @Override
    public String toString() {
        return "Entry[" + ref().shortText() + " kind=" + kind + "]";
    }
}
