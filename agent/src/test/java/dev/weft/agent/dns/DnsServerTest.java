package dev.weft.agent.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.os.Clock;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Type;

/** The resolver on loopback addresses of this process's own, where the test plays the machine's resolver too. */
@Timeout(60)
class DnsServerTest {
    private static final int WAIT_MILLIS = 30_000;
    private static final long PID = ProcessHandle.current().pid();
    private static final InetAddress GUEST = own(1);
    private static final InetAddress MEMBER = own(2);
    private static final AtomicInteger PORTS = new AtomicInteger(NameDuties.DNS_PORT);
    private static final InetSocketAddress UPSTREAM = new InetSocketAddress(own(4), NameDuties.DNS_PORT);

    private final Directory directory;

    /** A port for each test, since a closed one is released a moment later. */
    private final InetSocketAddress address = new InetSocketAddress(own(3), PORTS.incrementAndGet());

    private final Path resolvConf;

    @AutoClose
    private final DnsServer server;

    DnsServerTest(@TempDir Path folder) throws IOException {
        // Nothing listens at the first.
        resolvConf = Files.writeString(
                folder.resolve("resolv.conf"),
                "nameserver " + own(5).getHostAddress() + "\nnameserver " + UPSTREAM.getHostString() + "\n");
        Upstream upstream = new Upstream(
                () -> ResolverFiles.serversIn(resolvConf), UPSTREAM.getPort(), Underlay.SYSTEM, Clock.system());
        List<IpPrefix> served = List.of(IpPrefix.host(GUEST), IpPrefix.parse("10.99.0.0/24"));
        directory = new Directory(
                Samples.snapshot(),
                new NameDuties(List.of(), served, null),
                List.of(IpPrefix.parse("172.17.0.0/16")),
                new Directory.PassingOn(served, upstream));
        server = new DnsServer(Clock.system());
        server.serve(directory, List.of(address));
    }

    private static InetAddress own(int last) {
        return Endpoint.parseAddress("127." + (1 + PID / 256 % 250) + "." + PID % 256 + "." + last);
    }

    private static DatagramPacket receive(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[2_048], 2_048);
        socket.setSoTimeout(WAIT_MILLIS);
        socket.receive(packet);
        return packet;
    }

    private static byte[] bytes(DatagramPacket packet) {
        return Arrays.copyOf(packet.getData(), packet.getLength());
    }

    private void send(DatagramSocket socket, byte[] query) throws IOException {
        socket.send(new DatagramPacket(query, query.length, address));
    }

    private static byte[] query(String name) {
        return ResponderTest.query(name, Type.A).toWire();
    }

    private String ask(InetAddress source, String name) throws IOException {
        try (DatagramSocket client = new DatagramSocket(0, source)) {
            send(client, query(name));
            return ResponderTest.text(new Message(bytes(receive(client))));
        }
    }

    private static byte[] read(Socket socket) throws IOException {
        return TcpMessages.read(socket, 65_535, WAIT_MILLIS, Clock.system());
    }

    private static byte[] noSuchName(byte[] query) throws IOException {
        return response(query, Rcode.NXDOMAIN);
    }

    private static void respond(DatagramSocket server, int code) throws IOException {
        DatagramPacket asked = receive(server);
        byte[] response = response(bytes(asked), code);
        server.send(new DatagramPacket(response, response.length, asked.getSocketAddress()));
    }

    private static byte[] response(byte[] query, int code) throws IOException {
        Message message = new Message(query);
        message.getHeader().setFlag(Flags.QR);
        message.getHeader().setRcode(code);
        return message.toWire();
    }

    @Test
    void queriesAreForwardedOnlyForServedClients() throws IOException {
        try (DatagramSocket world = new DatagramSocket(UPSTREAM);
                DatagramSocket guest = new DatagramSocket(0, GUEST)) {
            assertThat(ask(MEMBER, "refused.example")).isEqualTo("REFUSED");
            byte[] query = query("other.example");
            send(guest, query);
            DatagramPacket asked = receive(world);
            assertThat(bytes(asked)).isEqualTo(query);
            world.send(new DatagramPacket(noSuchName(query), query.length, asked.getSocketAddress()));

            assertThat(bytes(receive(guest))).isEqualTo(noSuchName(query));
        }
    }

    @ParameterizedTest
    @CsvSource({"SERVFAIL, NOERROR", "REFUSED, NXDOMAIN", "NOTIMP, NOERROR", "SERVFAIL, REFUSED"})
    void failingOrRefusingUpstreamFallsBackToTheNext(String first, String second) throws IOException {
        try (DatagramSocket broken = new DatagramSocket(UPSTREAM.getPort(), own(5));
                DatagramSocket world = new DatagramSocket(UPSTREAM);
                DatagramSocket guest = new DatagramSocket(0, GUEST)) {
            byte[] query = query("other.example");
            send(guest, query);
            respond(broken, Rcode.value(first));
            respond(world, Rcode.value(second));

            assertThat(bytes(receive(guest))).isEqualTo(response(query, Rcode.value(second)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SERVFAIL", "REFUSED"})
    void aFailureStandsIfNoOtherServerAnswers(String code) throws IOException {
        try (DatagramSocket first = new DatagramSocket(UPSTREAM.getPort(), own(5));
                DatagramSocket guest = new DatagramSocket(0, GUEST)) {
            send(guest, query("other.example"));
            respond(first, Rcode.value(code));

            assertThat(ResponderTest.text(new Message(bytes(receive(guest))))).isEqualTo(code);
        }
    }

    @Test
    void missingNameIsNotRetriedAtTheNextUpstream() throws IOException {
        try (DatagramSocket first = new DatagramSocket(UPSTREAM.getPort(), own(5));
                DatagramSocket second = new DatagramSocket(UPSTREAM);
                DatagramSocket guest = new DatagramSocket(0, GUEST)) {
            send(guest, query("missing.example"));
            respond(first, Rcode.NXDOMAIN);
            assertThat(ResponderTest.text(new Message(bytes(receive(guest))))).isEqualTo("NXDOMAIN");

            byte[] next = query("other.example");
            send(guest, next);
            respond(first, Rcode.SERVFAIL);
            assertThat(bytes(receive(second))).isEqualTo(next);
        }
    }

    @Test
    void deadUpstreamYieldsServfailWhileMeshNamesStillResolve() throws IOException {
        assertThat(ask(GUEST, "other.example")).isEqualTo("SERVFAIL");
        assertThat(ask(GUEST, "node2.weft")).isEqualTo("NOERROR 10.86.0.18");
    }

    @Test
    void deadServerOfOneDomainHoldsUpNoOtherName() throws IOException {
        CompletableFuture<Optional<byte[]>> silence = new CompletableFuture<>();
        Directory.OtherDomains others = new Directory.OtherDomains() {
            @Override
            public Handling handling(InetAddress source, List<String> name) {
                return new Handling(
                        List.of(new Handling.Server(own(7), Handling.Via.TUNNEL)),
                        name.contains("internal") ? Handling.Action.FAIL : Handling.Action.ASK_SYSTEM);
            }

            @Override
            public Optional<byte[]> ask(Handling handling, byte[] query, boolean isTcp) {
                return handling.otherwise() == Handling.Action.FAIL ? silence.join() : Optional.of(query);
            }
        };
        server.serve(new Directory(Samples.snapshot(), NameDuties.NONE, List.of(), others), List.of(address));
        try (DatagramSocket guest = new DatagramSocket(0, GUEST)) {
            for (int i = 0; i <= Workers.MAX_THREADS_PER_CLIENT; i++) {
                send(guest, query("wiki.office.internal"));
            }
            assertThat(ask(GUEST, "other.example")).isEqualTo("NOERROR");
            try (Socket client = new Socket(address.getAddress(), address.getPort(), GUEST, 0)) {
                TcpMessages.write(client, query("node2.weft"));
                assertThat(ResponderTest.text(new Message(read(client)))).isEqualTo("NOERROR 10.86.0.18");
            }
        } finally {
            silence.complete(Optional.empty());
        }
    }

    @Test
    void oneConnectionCarriesSeveralQuestions() throws IOException {
        try (ServerSocket world = new ServerSocket(UPSTREAM.getPort(), 1, UPSTREAM.getAddress());
                Socket guest = new Socket(address.getAddress(), address.getPort(), GUEST, 0)) {
            byte[] query = query("other.example");
            TcpMessages.write(guest, query("node2.weft"));
            TcpMessages.write(guest, query);
            world.setSoTimeout(WAIT_MILLIS);
            try (Socket asked = world.accept()) {
                TcpMessages.write(asked, noSuchName(read(asked)));
            }

            assertThat(ResponderTest.text(new Message(read(guest)))).isEqualTo("NOERROR 10.86.0.18");
            assertThat(read(guest)).isEqualTo(noSuchName(query));
            TcpMessages.write(guest, new byte[] {1});
            assertThatThrownBy(() -> read(guest)).isInstanceOf(java.io.EOFException.class);
        }
    }

    @Test
    void serverBindsAPortOnceItIsFree() throws IOException {
        InetSocketAddress other = new InetSocketAddress(own(6), address.getPort());
        try (ServerSocket holder = new ServerSocket(other.getPort(), 1, other.getAddress())) {
            server.serve(directory, List.of(address, (InetSocketAddress) holder.getLocalSocketAddress()));
            assertThat(ask(MEMBER, "node1.weft")).startsWith("NOERROR");
            assertThat(server.problem()).contains(other.getHostString(), "in use");
        }
        server.serve(directory, List.of(other));
        assertThat(server.problem()).isEmpty();

        try (Socket client = new Socket(other.getAddress(), other.getPort())) {
            TcpMessages.write(client, query("node1.weft"));
            assertThat(ResponderTest.text(new Message(read(client)))).startsWith("NOERROR");
        }
    }

    @Test
    void containersMayAskOnlyForTheNetworksNames() {
        assertThat(directory.answers(Endpoint.parseAddress("172.17.0.2"))).isTrue();
        assertThat(directory.forwardsFor(Endpoint.parseAddress("172.17.0.2"))).isFalse();
    }

    @Test
    void serverAnswersOnlyClientsOfTheNetwork() {
        assertThat(List.of("10.86.3.4", "10.99.0.2", "10.99.1.2", "192.168.1.5", "fd00:1::5", "::1"))
                .filteredOn(source -> directory.answers(Endpoint.parseAddress(source)))
                .containsExactly("10.86.3.4", "10.99.0.2", "::1");
    }

    @Test
    void oneClientCannotTakeAllThreads() {
        Workers workers = new Workers();
        CompletableFuture<Void> end = new CompletableFuture<>();
        List<Long> started = IntStream.rangeClosed(1, 5)
                .mapToObj(client -> IntStream.range(0, 2 * Workers.MAX_THREADS_PER_CLIENT)
                        .filter(task -> workers.start(own(client), end::join))
                        .count())
                .toList();
        end.complete(null);

        assertThat(started).containsExactly(32L, 32L, 32L, 32L, 0L);
    }

    @Test
    void resolvConfIsParsedAsWritten() throws IOException {
        Files.writeString(resolvConf, """
                # nameserver 192.0.2.9\r
                search lan
                nameserver\tfe80::1%1
                nameserver dns.example
                 nameserver 192.0.2.1 # home\r
                nameserver 192.0.2.2
                nameserver 192.0.2.3
                """);

        assertThat(ResolverFiles.serversIn(resolvConf))
                .extracting(InetAddress::getHostAddress)
                .containsExactly("fe80:0:0:0:0:0:0:1%1", "192.0.2.1", "192.0.2.2");
    }
}
