package dev.weft.agent.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.testing.Samples;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import dev.weft.agent.world.Place;
import dev.weft.agent.world.World;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.commons.io.IOUtils;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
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
    private InetSocketAddress address = new InetSocketAddress(own(3), PORTS.incrementAndGet());

    private final Path resolvConf;

    @AutoClose
    private DnsServer server;

    private final AtomicLong nowMillis = new AtomicLong();

    DnsServerTest(@TempDir Path folder) throws IOException {
        // Nothing listens at the first.
        resolvConf = Files.writeString(
                folder.resolve("resolv.conf"),
                "nameserver " + own(5).getHostAddress() + "\nnameserver " + UPSTREAM.getHostString() + "\n");
        List<Turn> upstream = Turn.of(ResolverFiles.serversIn(resolvConf), UPSTREAM.getPort(), Handling.Via.ANY_ROUTE);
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
        socket.setSoTimeout(WAIT_MILLIS);
        DataInputStream stream = new DataInputStream(socket.getInputStream());
        return stream.readNBytes(stream.readUnsignedShort());
    }

    private static void write(Socket socket, byte[] message) throws IOException {
        socket.getOutputStream().write(TcpMessage.framed(message));
    }

    private Socket connect(InetAddress source) throws IOException {
        return new Socket(address.getAddress(), address.getPort(), source, 0);
    }

    /** Serves anew, with a clock that only the test moves, so that no query is repeated or given up. */
    private void stopTheClock() {
        server.close();
        address = new InetSocketAddress(own(3), PORTS.incrementAndGet());
        server = new DnsServer(new Clock() {
            @Override
            public long monotonicMillis() {
                return nowMillis.get();
            }

            @Override
            public long wallMillis() {
                return 0;
            }
        });
        server.serve(directory, List.of(address));
    }

    private static byte[] noSuchName(byte[] query) throws IOException {
        return response(query, Rcode.NXDOMAIN);
    }

    private static void respond(DatagramSocket server, int code) throws IOException {
        DatagramPacket asked = receive(server);
        byte[] response = response(bytes(asked), code);
        server.send(new DatagramPacket(response, response.length, asked.getSocketAddress()));
    }

    static byte[] response(byte[] query, int code) throws IOException {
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

    @ParameterizedTest
    @CsvSource({
        "node2.weft., NXDOMAIN, NOERROR node2.weft. 10.86.0.18",
        "nobody.weft., NOERROR, NXDOMAIN nobody.weft.",
        "gone.example., NXDOMAIN, NXDOMAIN gone.example.",
        "photos.example., NOERROR, NOERROR photos.example."
    })
    void publicAliasIsFollowedIntoTheNetwork(String target, String code, String expected) throws IOException {
        try (DatagramSocket world = new DatagramSocket(UPSTREAM);
                DatagramSocket guest = new DatagramSocket(0, GUEST)) {
            send(guest, query("photos.example"));
            DatagramPacket asked = receive(world);
            Message alias = new Message(response(bytes(asked), Rcode.value(code)));
            alias.getHeader().setFlag(Flags.AD);
            alias.addRecord(
                    new CNAMERecord(alias.getQuestion().getName(), DClass.IN, 300, Name.fromString(target)),
                    Section.ANSWER);
            world.send(new DatagramPacket(alias.toWire(), alias.toWire().length, asked.getSocketAddress()));

            Message received = new Message(bytes(receive(guest)));
            assertThat(ResponderTest.text(received)).isEqualTo(expected);
            assertThat(received.getHeader().getID()).isEqualTo(alias.getHeader().getID());
            assertThat(received.getHeader().getFlag(Flags.AD)).isEqualTo(!target.endsWith(".weft."));
        }
    }

    @Test
    void deadUpstreamYieldsServfailWhileMeshNamesStillResolve() throws IOException {
        assertThat(ask(GUEST, "other.example")).isEqualTo("SERVFAIL");
        assertThat(ask(GUEST, "node2.weft")).isEqualTo("NOERROR 10.86.0.18");
    }

    @Test
    void aThousandQueriesWaitWithoutThreadsAndTheNextIsRefusedAtOnce() throws IOException {
        stopTheClock();
        InetSocketAddress dead = new InetSocketAddress(own(7), UPSTREAM.getPort());
        Directory.OtherDomains others = new Directory.OtherDomains() {
            @Override
            public Handling handling(InetAddress source, List<String> name) {
                InetAddress chosen = (name.contains("internal") ? dead : UPSTREAM).getAddress();
                return new Handling(List.of(new Handling.Server(chosen, Handling.Via.ANY_ROUTE)), Handling.Action.FAIL);
            }

            @Override
            public Lookup lookup(Handling handling, byte[] query, boolean isTcp) {
                return new Lookup(
                        query, isTcp, List.of(new Turn(handling.servers().get(0), dead.getPort(), 0, 2_000)), 0);
            }
        };
        server.serve(new Directory(Samples.snapshot(), NameDuties.NONE, List.of(), others), List.of(address));
        try (DatagramSocket office = new DatagramSocket(dead);
                DatagramSocket world = new DatagramSocket(UPSTREAM);
                DatagramSocket guest = new DatagramSocket(0, GUEST)) {
            int threads = Thread.activeCount();
            List<DatagramPacket> waiting = new ArrayList<>();
            for (int i = 0; i < 1_000; i++) {
                send(guest, query(i + ".office.internal"));
                waiting.add(receive(office));
            }
            assertThat(Thread.activeCount()).isLessThan(threads + 10);
            assertThat(ask(GUEST, "more.office.internal")).isEqualTo("REFUSED");

            byte[] other = query("other.example");
            send(guest, other);
            respond(world, Rcode.NXDOMAIN);
            assertThat(bytes(receive(guest))).isEqualTo(noSuchName(other));
            for (DatagramPacket asked : waiting) {
                byte[] response = noSuchName(bytes(asked));
                office.send(new DatagramPacket(response, response.length, asked.getSocketAddress()));
                assertThat(bytes(receive(guest))).isEqualTo(response);
            }
            send(guest, query("more.office.internal"));
            respond(office, Rcode.NOERROR);
            assertThat(new Message(bytes(receive(guest))).getRcode()).isEqualTo(Rcode.NOERROR);
        }
    }

    @ParameterizedTest
    @CsvSource({"400, false", "600, true"})
    void serverThatDropsDatagramsIsAskedByTcp(int padding, boolean isTruncated) throws IOException {
        stopTheClock();
        try (DatagramSocket limited = new DatagramSocket(UPSTREAM);
                ServerSocket world = new ServerSocket(UPSTREAM.getPort(), 1, UPSTREAM.getAddress());
                DatagramSocket guest = new DatagramSocket(0, GUEST)) {
            byte[] query = query("other.example");
            send(guest, query);
            receive(limited);
            nowMillis.addAndGet(Turn.WAIT_MILLIS / 2);
            assertThat(ask(GUEST, "node2.weft")).startsWith("NOERROR");
            assertThat(bytes(receive(limited))).isEqualTo(query);
            byte[] response = Arrays.copyOf(noSuchName(query), query.length + padding);
            world.setSoTimeout(WAIT_MILLIS);
            try (Socket asked = world.accept()) {
                assertThat(read(asked)).isEqualTo(query);
                write(asked, response);
            }

            Message received = new Message(bytes(receive(guest)));
            assertThat(received.getHeader().getFlag(Flags.TC)).isEqualTo(isTruncated);
            assertThat(received.getRcode()).isEqualTo(isTruncated ? Rcode.NOERROR : Rcode.NXDOMAIN);
        }
    }

    @Test
    void connectionsToServersAreBoundedAndTheOthersWait() throws IOException {
        stopTheClock();
        List<Socket> open = new ArrayList<>();
        try (ServerSocket world = new ServerSocket(UPSTREAM.getPort(), 1_000, UPSTREAM.getAddress())) {
            for (int client = 0; client <= LookupLoop.MAX_STREAMS / TcpClient.MAX_OPEN_QUERIES; client++) {
                open.add(connect(GUEST));
                for (int i = 0; i < TcpClient.MAX_OPEN_QUERIES; i++) {
                    write(open.get(client), query("other.example"));
                }
                // This one stays unread, or it would be answered.
                write(open.get(client), query("node2.weft"));
            }
            world.setSoTimeout(WAIT_MILLIS);
            for (int i = 0; i < LookupLoop.MAX_STREAMS; i++) {
                open.add(world.accept());
            }
            world.setSoTimeout(200);
            assertThatThrownBy(world::accept).isInstanceOf(SocketTimeoutException.class);
            assertThat(open.get(0).getInputStream().available()).isZero();

            open.get(open.size() - 1).close();
            world.setSoTimeout(WAIT_MILLIS);
            open.add(world.accept());
        } finally {
            open.forEach(IOUtils::closeQuietly);
        }
    }

    @Test
    void clientsConnectionsAreBoundedAndEndWhenIdle() throws IOException {
        stopTheClock();
        List<Socket> open = new ArrayList<>();
        try {
            for (int i = 0; i <= 200; i++) {
                open.add(connect(GUEST));
            }
            assertThatThrownBy(() -> read(open.get(200))).isInstanceOf(EOFException.class);
            open.add(connect(MEMBER));
            write(open.get(201), query("node2.weft"));
            assertThat(ResponderTest.text(new Message(read(open.get(201))))).startsWith("NOERROR");

            nowMillis.addAndGet(TcpClient.IDLE_MILLIS);
            assertThatThrownBy(() -> read(open.get(199))).isInstanceOf(EOFException.class);
        } finally {
            open.forEach(IOUtils::closeQuietly);
        }
    }

    @Test
    void loopTakesABoundedNumberOfTasks() throws IOException {
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> end = new CompletableFuture<>();
        try (LookupLoop loop = LookupLoop.inBackground(Clock.system())) {
            loop.submit(() -> {
                started.complete(null);
                end.join();
            });
            started.join();
            assertThat(IntStream.rangeClosed(0, LookupLoop.MAX_TASKS).filter(task -> loop.submit(() -> {})))
                    .hasSize(LookupLoop.MAX_TASKS);
        } finally {
            end.complete(null);
        }
    }

    @Test
    void oneConnectionCarriesSeveralQuestions() throws IOException {
        try (ServerSocket world = new ServerSocket(UPSTREAM.getPort(), 1, UPSTREAM.getAddress());
                Socket guest = new Socket(address.getAddress(), address.getPort(), GUEST, 0)) {
            byte[] query = query("other.example");
            write(guest, query("node2.weft"));
            write(guest, query);
            world.setSoTimeout(WAIT_MILLIS);
            try (Socket asked = world.accept()) {
                write(asked, noSuchName(read(asked)));
            }

            assertThat(ResponderTest.text(new Message(read(guest)))).isEqualTo("NOERROR 10.86.0.18");
            assertThat(read(guest)).isEqualTo(noSuchName(query));
            write(guest, new byte[] {1});
            assertThatThrownBy(() -> read(guest)).isInstanceOf(EOFException.class);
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
            write(client, query("node1.weft"));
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

    /** In the world, because every address of the loopback is answered. */
    @Test
    void aStrangersConnectionIsClosedBeforeItAsks(@TempDir Path folder) {
        try (World world = new World(folder, 1)) {
            Place lan = world.place(Kind.SYMMETRIC);
            Node machine = world.machine("machine", lan);
            Node client = world.machine("client", lan);
            Node stranger = world.machine("stranger", lan);
            InetSocketAddress resolver = new InetSocketAddress(machine.address(), NameDuties.DNS_PORT);
            Directory forClient = new Directory(
                    Samples.snapshot(),
                    new NameDuties(List.of(), List.of(), null),
                    List.of(IpPrefix.host(client.address())),
                    directory.others());
            machine.start("resolver", () -> {
                new DnsServer(Clock.system()).serve(forClient, List.of(resolver));
                Surroundings.current().pause(WAIT_MILLIS);
            });
            world.run(Duration.ofSeconds(1));

            assertThat(client.run(() -> isClosedAtOnce(resolver))).isFalse();
            assertThat(stranger.run(() -> isClosedAtOnce(resolver))).isTrue();
        }
    }

    private static boolean isClosedAtOnce(InetSocketAddress resolver) throws IOException {
        try (Socket socket = Surroundings.current().tcpSocket()) {
            socket.connect(resolver);
            socket.setSoTimeout(1_000);
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException stillOpen) {
            return false;
        }
    }

    @Test
    void noClientTakesAllPlaces() {
        Quota<Integer> quota = new Quota<>(Resolver.MAX_WAITING);

        assertThat(IntStream.rangeClosed(1, 4)
                        .mapToLong(client -> IntStream.range(0, Resolver.MAX_WAITING)
                                .filter(query -> quota.take(client))
                                .count()))
                .containsExactly(1_000L, 334L, 111L, 37L);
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
