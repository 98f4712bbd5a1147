package dev.weft.agent.os.netlink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.wireguard.WireGuardDump;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.identity.PublicKey32;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Messages as linux/wireguard.h lays them out; {@code ./run vm drift} asks a real kernel. */
class WireGuardMessagesTest {
    private static final byte[] OWN = key(1);
    private static final byte[] NEAR = key(2);
    private static final byte[] FAR = key(3);
    private static final byte[] DEVICE = join(attribute(3, key(9)), attribute(4, OWN), attribute(6, small(51820)));

    @Test
    void parsedStateMatchesTheWgDump() {
        byte[] near = peer(NEAR, join(small(2), hex("ca6c c6120002 0000000000000000")), allowed("0a000002", 32));
        byte[] rest = attribute(0, attribute(1, NEAR), attribute(9, allowed("fd000000000000000000000000000002", 128)));
        byte[] far = peer(FAR, join(small(10), hex("0050 00000000 20010db8000000000000000000000003 00000000")));
        String dump = "(hidden)\t%s\t51820\toff\n".formatted(PublicKey32.fromBytes(OWN))
                + line(NEAR, "198.18.0.2:51820\t10.0.0.2/32,fd00::2/128")
                + line(FAR, "[2001:db8::3]:80\t(none)");

        assertThat(WireGuardMessages.read(
                        List.of(message(0, DEVICE, attribute(8, near)), message(0, attribute(8, rest, far)))))
                .contains(WireGuardDump.parse(dump));
    }

    @Test
    void aNewInterfaceHasNeitherKeyNorPeers() {
        assertThat(WireGuardMessages.read(List.of(message(0, attribute(6, small(0))))))
                .contains(WireGuardState.empty());
    }

    @Test
    void incompleteResponseIsDiscarded() {
        assertThat(WireGuardMessages.read(List.of())).isEmpty();
        assertThat(WireGuardMessages.read(List.of(message(NetlinkMessage.DUMP_INTERRUPTED, DEVICE))))
                .isEmpty();
        assertThat(WireGuardMessages.read(List.of(message(0, DEVICE, attribute(8, peer(NEAR, small(2)))))))
                .isEmpty();
    }

    private static String line(byte[] key, String addresses) {
        return PublicKey32.fromBytes(key) + "\t(none)\t" + addresses + "\t1700000000\t5000000000\t7\t25\n";
    }

    private static byte[] peer(byte[] key, byte[] endpoint, byte[]... allowed) {
        return attribute(
                0,
                attribute(1, key),
                attribute(4, endpoint),
                attribute(5, small(25)),
                attribute(6, large(1_700_000_000), large(99)),
                attribute(7, large(5_000_000_000L)),
                attribute(8, large(7)),
                attribute(9, allowed));
    }

    private static byte[] allowed(String address, int length) {
        return attribute(0, attribute(3, new byte[] {(byte) length}), attribute(2, hex(address)));
    }

    private static NetlinkMessage message(int flags, byte[]... attributes) {
        return new NetlinkMessage(
                30,
                flags,
                1,
                ByteBuffer.wrap(join(new byte[4], join(attributes))).order(ByteOrder.nativeOrder()));
    }

    private static byte[] attribute(int type, byte[]... parts) {
        byte[] value = join(parts);
        return join(small(4 + value.length), small(type), Arrays.copyOf(value, NetlinkMessage.aligned(value.length)));
    }

    private static byte[] small(int value) {
        return ByteBuffer.allocate(2)
                .order(ByteOrder.nativeOrder())
                .putShort((short) value)
                .array();
    }

    private static byte[] large(long value) {
        return ByteBuffer.allocate(8)
                .order(ByteOrder.nativeOrder())
                .putLong(value)
                .array();
    }

    private static byte[] key(int number) {
        return hex(("0" + number).repeat(32));
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }
}
