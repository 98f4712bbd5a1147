package dev.weft.agent.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.testing.FakeClock;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

class UplinkResolverTest {
    private static final Name EXIT = Name.fromConstantString("exit.test.");
    private static final Name HOME = Name.fromConstantString("home.test.");
    private static final InetAddress IPV4 = address("203.0.113.1");
    private static final InetAddress IPV6 = address("2001:db8::1");
    private static final InetAddress IN_MESH = address("10.86.0.7");

    @TempDir
    private Path root;

    private final FakeClock clock = new FakeClock();
    private final List<List<InetAddress>> asked = new ArrayList<>();
    private long ttlSeconds = 300;
    private int code = Rcode.NOERROR;
    private boolean truncatesUdp;
    private UnaryOperator<byte[]> damage = UnaryOperator.identity();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run/systemd/resolve/resolv.conf",
                "run/NetworkManager/no-stub-resolv.conf",
                "run/dnsmasq/resolv.conf",
                "run/resolvconf/interface/eth0.dhclient",
                "run/resolvconf/interfaces/eth0.dhcp"
            })
    void serversBehindAStubAreAskedAndTheRouterLast(String list) throws IOException {
        write("etc/resolv.conf", "nameserver 127.0.0.53\n");
        write(
                list,
                "# nameserver 192.0.2.9\nnameserver 10.86.0.7\nnameserver nonsense\n nameserver\t192.0.2.53 ; old\n");
        routeVia("192.168.5.1");

        assertThat(resolver().resolve("exit.test")).containsExactly(IPV4, IPV6);
        assertThat(asked).containsExactly(List.of(address("192.0.2.53"), address("192.168.5.1")));
    }

    @Test
    void serversAreDistinctAndBounded() throws IOException {
        write("etc/resolv.conf", "nameserver 192.0.2.1\nnameserver 192.0.2.2\n");
        write("run/dnsmasq/resolv.conf", "nameserver 192.0.2.1\nnameserver 192.0.2.3\nnameserver 192.0.2.4\n");
        routeVia("192.0.2.2");

        resolver().resolve("exit.test");

        assertThat(asked).containsExactly(List.of(address("192.0.2.1"), address("192.0.2.2"), address("192.0.2.3")));
    }

    @Test
    void literalsAndTheHostsFileNeedNoServer() throws IOException {
        write("etc/hosts", """
                # 192.0.2.1 exit.test
                192.0.2.2 other.test # exit.test
                192.0.2.3 exit.test.example
                nonsense exit.test

                 192.0.2.4\tbox Exit.Test
                2001:db8::4 exit.test
                """);
        UplinkResolver resolver = resolver();

        assertThat(resolver.resolve("exit.test")).containsExactly(address("192.0.2.4"), address("2001:db8::4"));
        assertThat(resolver.resolve("203.0.113.1")).containsExactly(IPV4);
        assertThat(resolver.resolve("2001:db8::1")).containsExactly(IPV6);
        assertThat(resolver.resolve("[2001:db8::1]")).containsExactly(IPV6);
        assertThat(asked).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 86_400})
    void answerIsKeptForItsTtlButNoLongerThanTheMaximum(int ttl) throws IOException {
        routeVia("192.168.5.1");
        ttlSeconds = ttl;
        UplinkResolver resolver = resolver();
        resolver.resolve("exit.test");

        clock.nowMillis += Math.min(ttl, UplinkResolver.MAX_CACHE_SECONDS) * 1_000L - 1;
        resolver.resolve("exit.test");
        assertThat(asked).hasSize(1);

        clock.nowMillis++;
        resolver.resolve("exit.test");
        assertThat(asked).hasSize(2);
    }

    @Test
    void truncatedAnswerIsRepeatedOverTcp() throws IOException {
        routeVia("192.168.5.1");
        truncatesUdp = true;

        assertThat(resolver().resolve("exit.test")).containsExactly(IPV4, IPV6);
    }

    @Test
    void unknownNameIsLeftToTheSystemAndBlamesNoServer() throws IOException {
        routeVia("192.168.5.1");
        code = Rcode.NXDOMAIN;

        assertThat(resolver().resolve("printer.local")).containsExactly(address("192.168.5.9"));
        assertThatThrownBy(() -> resolver().resolve("exit.test")).isExactlyInstanceOf(UnknownHostException.class);
        assertThatThrownBy(() -> resolver().resolve("a..b")).isExactlyInstanceOf(UnknownHostException.class);
    }

    @Test
    void refusingServerIsNamed() throws IOException {
        routeVia("192.168.5.1");
        code = Rcode.REFUSED;

        assertServerIsBlamed("(asked: 192.168.5.1)");
    }

    @Test
    void damagedOrUnrelatedResponseIsNoAnswer() throws IOException {
        routeVia("192.168.5.1");

        damage = bytes -> Arrays.copyOf(bytes, bytes.length - 1);
        assertServerIsBlamed("192.168.5.1");

        damage = bytes -> {
            // The first letter of the question.
            bytes[13] = 'x';
            return bytes;
        };
        assertServerIsBlamed("192.168.5.1");
    }

    @Test
    void machineWithoutAServerSaysSo() throws IOException {
        write("etc/resolv.conf", "nameserver ::1\n");
        routeVia("0.0.0.0");

        assertServerIsBlamed("knows no name server");
    }

    private void assertServerIsBlamed(String text) {
        assertThatThrownBy(() -> resolver().resolve("exit.test"))
                .isInstanceOf(Underlay.NoNameServerException.class)
                .hasMessageContaining(text);
    }

    private UplinkResolver resolver() {
        return new UplinkResolver(
                new ResolverFiles(root),
                server -> !server.isLoopbackAddress() && !server.equals(IN_MESH),
                servers -> {
                    asked.add(servers);
                    return (query, isTcp) ->
                            servers.isEmpty() ? Optional.empty() : Optional.of(damage.apply(respond(query, isTcp)));
                },
                host -> {
                    if (!host.equals("printer.local")) {
                        throw new UnknownHostException(host);
                    }
                    return new InetAddress[] {address("192.168.5.9")};
                },
                clock);
    }

    /** exit.test is an alias of home.test. */
    private byte[] respond(byte[] query, boolean isTcp) {
        try {
            Message message = new Message(query);
            message.getHeader().setFlag(Flags.QR);
            message.getHeader().setRcode(code);
            if (truncatesUdp && !isTcp) {
                message.getHeader().setFlag(Flags.TC);
            } else if (code == Rcode.NOERROR) {
                message.addRecord(new CNAMERecord(EXIT, DClass.IN, 86_400, HOME), Section.ANSWER);
                message.addRecord(
                        message.getQuestion().getType() == Type.A
                                ? new ARecord(HOME, DClass.IN, ttlSeconds, IPV4)
                                : new AAAARecord(HOME, DClass.IN, ttlSeconds, IPV6),
                        Section.ANSWER);
            }
            return message.toWire();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void routeVia(String gateway) throws IOException {
        int hop = ByteBuffer.wrap(address(gateway).getAddress())
                .order(ByteOrder.nativeOrder())
                .getInt();
        write("proc/net/route", "eth0\t00000000\t%08X\t0003\t0\t0\t0\t00000000\t0\t0\t0\n".formatted(hop));
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
    }

    private static InetAddress address(String text) {
        return Endpoint.parseAddress(text);
    }
}
