package dev.weft.agent.dht;

import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.PublicKey32;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;

/** One of the 160-bit numbers that place nodes and items in the DHT. */
record DhtId(BigInteger number) {
    static final int BYTES = 20;

    static DhtId fromBytes(byte[] bytes) {
        return new DhtId(new BigInteger(1, bytes));
    }

    static DhtId random(RandomGenerator random) {
        byte[] bytes = new byte[BYTES];
        random.nextBytes(bytes);
        return fromBytes(bytes);
    }

    /** Where the key's item is stored. SHA-1 only places it; the signature protects it. */
    static DhtId of(PublicKey32 key) {
        return fromBytes(Hashes.digest("SHA-1").digest(key.toBytes()));
    }

    byte[] toBytes() {
        // The extra bit preserves leading zeros.
        return Arrays.copyOfRange(number.setBit(BYTES * Byte.SIZE).toByteArray(), 1, BYTES + 1);
    }

    BigInteger distanceTo(DhtId other) {
        return number.xor(other.number);
    }

    /** Whether the first 21 bits follow from the address (BEP 42), so that the node cannot have chosen its place. */
    boolean isBoundTo(InetAddress address) {
        int input = (ByteBuffer.wrap(address.getAddress()).getInt() & 0x030f3fff) | (number.intValue() << 29);
        CRC32C checksum = new CRC32C();
        checksum.update(ByteBuffer.allocate(Integer.BYTES).putInt(input).array());
        return (checksum.getValue() >> 11) == number.shiftRight(139).longValue();
    }
}
