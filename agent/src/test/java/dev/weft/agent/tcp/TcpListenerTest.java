package dev.weft.agent.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.path.TcpEndpoints;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.SelfSignedTls;
import dev.weft.controlplane.identity.ServerTrust;
import dev.weft.controlplane.invite.TcpUrl;
import dev.weft.controlplane.nodeplane.TcpAddresses;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.underlay.Underlay;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A real listener on loopback, with two UDP sockets in place of WireGuard and the control plane. */
@Timeout(120)
class TcpListenerTest {
    private static final InetAddress HERE = Endpoint.parseAddress("127.0.0.1");
    private static final Crypto CRYPTO = new BouncyCastleCrypto();
    private static final NetworkId NETWORK = new NetworkId(1, 2);
    private static final String NOT_FOUND = "HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

    private final Random random = new Random(1);
    private final Handshake server = new Handshake(CRYPTO, NETWORK, IdentityKeys.random(random), random);
    private final Handshake client = new Handshake(CRYPTO, NETWORK, IdentityKeys.random(random), random);
    private final PublicKey32 serverKey =
            CRYPTO.agreementPublicKey(server.keys().control());
    private final NodeId node = NodeId.of(CRYPTO.signingPublicKey(client.keys().signing()));
    private final Set<NodeId> members = ConcurrentHashMap.newKeySet();
    private final AtomicLong millis = new AtomicLong();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final DatagramSocket wireguard = udp();
    private final DatagramSocket control = udp();
    private final TcpListener listener = new TcpListener(
            new InetSocketAddress(HERE, 0),
            SelfSignedTls.context(SelfSignedTls.newKeys(), "localhost").getSocketFactory(),
            server,
            new Bridge.Ports(wireguard.getLocalPort(), control.getLocalPort()),
            members::contains,
            new Clock() {
                @Override
                public long monotonicMillis() {
                    return millis.get();
                }

                @Override
                public long wallMillis() {
                    return 0;
                }
            });
    private final TcpUrl url = new TcpUrl("127.0.0.1", listener.port(), "/");

    TcpListenerTest() throws IOException {}

    @AfterEach
    void close() throws Exception {
        listener.close();
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @Test
    void aLinkCarriesDatagramsOfEverySizeBothWays() throws Exception {
        members.add(node);
        DatagramSocket ownWireguard = udp();
        DatagramSocket ownControl = udp();
        TcpEndpoints ends = link(new Bridge.Ports(ownWireguard.getLocalPort(), ownControl.getLocalPort()), any -> true)
                .endpoints()
                .orElseThrow();

        for (int length : List.of(1, 122, 123, 1_500, Records.MAX_DATAGRAM_BYTES)) {
            roundTrip(ownWireguard, ends.wireguard(), wireguard, length);
            roundTrip(ownControl, ends.control(), control, length);
        }
    }

    @Test
    void chaChaIsChosenUnlessTheClientLacksIt() throws IOException {
        SSLSocket usual = (SSLSocket) tls();
        SSLSocket proxy = (SSLSocket) tls();
        proxy.setEnabledCipherSuites(new String[] {"TLS_AES_128_GCM_SHA256"});

        assertThat(usual.getSession().getCipherSuite()).isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
        assertThat(proxy.getSession().getCipherSuite()).isEqualTo("TLS_AES_128_GCM_SHA256");
    }

    @Test
    void aMembersUrlDoesNotLeadToThisMachine() throws Exception {
        assertThat(link(new Bridge.Ports(1, 2), TcpLink::isElsewhere).failure())
                .contains("its host has no address of another machine");
        assertThat(List.of("::1", "0.0.0.0", "169.254.1.1", "fe80::1", "224.0.0.1"))
                .noneMatch(text -> TcpLink.isElsewhere(Endpoint.parseAddress(text)));
    }

    @Test
    void aStrangerGetsTheSameAnswerToEverything() throws IOException {
        String upgrade = "GET / HTTP/1.1\r\nUpgrade: websocket\r\nSec-WebSocket-Key: AAAA\r\n";
        Handshake foreign = new Handshake(CRYPTO, new NetworkId(3, 4), client.keys(), random);
        for (String request : List.of(
                "GET / HTTP/1.1\r\n\r\n",
                "\r\n\r\n",
                upgrade + "\r\n",
                upgrade + "Authorization: Bearer !\r\n\r\n",
                upgrade + "Authorization: Bearer " + "A".repeat(107) + "\r\n\r\n",
                requestOf(foreign, serverKey),
                requestOf(client, CRYPTO.agreementPublicKey(client.keys().control())))) {
            Socket socket = tls();
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            assertThat(socket.getInputStream().readNBytes(NOT_FOUND.length()))
                    .asString(StandardCharsets.ISO_8859_1)
                    .isEqualTo(NOT_FOUND);
            assertEnds(socket);
        }
    }

    @Test
    void theRequestNamesItsProgramForWebFirewalls() throws IOException {
        assertThat(HttpHead.read(new ByteArrayInputStream(recordHandshake())).header("User-Agent"))
                .isEqualTo("Weft");
    }

    private byte[] recordHandshake() throws IOException {
        Socket socket = tls();
        ByteArrayOutputStream recording = new ByteArrayOutputStream();
        client.connect(url, serverKey, socket.getInputStream(), new ByteArrayOutputStream() {
            @Override
            public void flush() throws IOException {
                writeTo(recording);
                writeTo(socket.getOutputStream());
                reset();
            }
        });
        return recording.toByteArray();
    }

    @Test
    void recordedHandshakeCannotBeReplayed() throws IOException {
        byte[] recording = recordHandshake();

        assertThatThrownBy(() -> server.accept(new ByteArrayInputStream(recording), OutputStream.nullOutputStream()))
                .hasMessage("the client does not have the key that it names");
    }

    @Test
    void nonMemberReachesOnlyTheControlPlaneAndOnlyBriefly() throws IOException {
        Socket socket = tls();
        WebSocket newcomer = connect(socket);
        send(newcomer, Records.WIREGUARD, 1);
        send(newcomer, Records.CONTROL, 2);
        assertThat(receive(control).getData()[0]).isEqualTo((byte) 2);
        wireguard.setSoTimeout(1);
        assertThatThrownBy(() -> receive(wireguard)).isInstanceOf(SocketTimeoutException.class);

        millis.set(TcpListener.PENDING_MILLIS);
        listener.reviewConnections();
        assertEnds(socket);
    }

    @Test
    void aNewcomerReachesWireGuardFromItsAdmissionToItsRevocation() throws IOException {
        Socket socket = tls();
        WebSocket newcomer = connect(socket);
        send(newcomer, Records.CONTROL, 1);
        receive(control);
        members.add(node);
        millis.set(TcpListener.PENDING_MILLIS);
        listener.reviewConnections();
        assertCarries(newcomer);

        members.clear();
        listener.reviewConnections();
        assertEnds(socket);
    }

    @Test
    void aMemberHasOneConnectionWhichIdleOnesDoNotDisplace() throws IOException {
        members.add(node);
        Socket former = tls();
        assertCarries(connect(former));
        WebSocket member = connect(tls());
        assertCarries(member);
        assertEnds(former);

        Socket oldest = tcp();
        for (int i = 0; i < TcpListener.MAX_PENDING; i++) {
            tcp();
        }
        oldest.setSoTimeout(Bridge.SILENCE_MILLIS - 2_000);
        assertEnds(oldest);
        assertCarries(member);
        assertCarries(connect(tls()));
    }

    @Test
    void oversizedInputEndsTheConnection() throws IOException {
        assertThatThrownBy(() -> HttpHead.read(new ByteArrayInputStream(new byte[HttpHead.MAX_BYTES + 1])))
                .hasMessageContaining("longer than");
        members.add(node);
        Socket socket = tls();
        connect(socket).write(new byte[] {Records.WIREGUARD, -1, -1}, 3);
        assertEnds(socket);
    }

    @Test
    void aCloseFrameIsEchoed() throws IOException {
        members.add(node);
        Socket socket = tls();
        assertCarries(connect(socket));

        socket.getOutputStream().write(HexFormat.of().parseHex("88840000000003e86f6b"));

        assertThat(lastBytes(socket)).endsWith("880203e8");
    }

    @Test
    void aRevokedMemberGetsACloseFrameAndIsCutOffThoughItIgnoresIt() throws IOException {
        members.add(node);
        Socket socket = tls();
        WebSocket member = connect(socket);
        assertCarries(member);

        members.clear();
        listener.reviewConnections();
        send(member, Records.WIREGUARD, 1);

        assertThat(lastBytes(socket)).endsWith("880203e9");
        wireguard.setSoTimeout(1);
        assertThatThrownBy(() -> receive(wireguard)).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void aLinkEndsWithACloseFrame() throws Exception {
        try (ServerSocket port = new ServerSocket(0, 1, HERE)) {
            Semaphore changed = new Semaphore(0);
            TcpLink link = TcpLink.open(
                    new TcpLink.Setup(
                            client,
                            new Bridge.Ports(wireguard.getLocalPort(), control.getLocalPort()),
                            Underlay.SYSTEM,
                            Map.of(),
                            any -> true,
                            changed::release),
                    new NodeId(5, 6),
                    new TcpUrl("127.0.0.1", port.getLocalPort(), "/"),
                    CompletableFuture.completedFuture(serverKey));
            Socket socket = SelfSignedTls.context(SelfSignedTls.newKeys(), "localhost")
                    .getSocketFactory()
                    .createSocket(port.accept(), null, true);
            opened.add(socket);
            WebSocket far = server.accept(socket.getInputStream(), socket.getOutputStream())
                    .socket();
            changed.acquire();

            link.close();

            assertThatThrownBy(() -> far.read(Records.MAX_DATAGRAM_BYTES)).hasMessage("the connection was closed");
        }
    }

    /** What arrives until the connection ends, in hexadecimal digits. */
    private static String lastBytes(Socket socket) throws IOException {
        return HexFormat.of().formatHex(socket.getInputStream().readAllBytes());
    }

    private TcpLink link(Bridge.Ports ports, Predicate<InetAddress> mayDial) throws InterruptedException {
        Semaphore changed = new Semaphore(0);
        TcpLink link = TcpLink.open(
                new TcpLink.Setup(client, ports, Underlay.SYSTEM, Map.of(), mayDial, changed::release),
                new NodeId(5, 6),
                url,
                CompletableFuture.completedFuture(serverKey));
        opened.add(link::close);
        changed.acquire();
        return link;
    }

    private void roundTrip(DatagramSocket own, Endpoint to, DatagramSocket far, int length) throws IOException {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        own.send(new DatagramPacket(bytes, length, to.toSocketAddress()));
        DatagramPacket arrived = receive(far);
        assertThat(arrived.getAddress()).isEqualTo(TcpAddresses.INCOMING);
        far.send(arrived);
        DatagramPacket back = receive(own);
        assertThat(back.getSocketAddress()).isEqualTo(to.toSocketAddress());
        assertThat(Arrays.copyOf(back.getData(), back.getLength())).isEqualTo(bytes);
    }

    private String requestOf(Handshake handshake, PublicKey32 key) {
        ByteArrayOutputStream request = new ByteArrayOutputStream();
        assertThatThrownBy(() -> handshake.connect(url, key, InputStream.nullInputStream(), request))
                .isInstanceOf(IOException.class);
        return request.toString(StandardCharsets.ISO_8859_1);
    }

    private void assertCarries(WebSocket socket) throws IOException {
        send(socket, Records.WIREGUARD, 7);
        assertThat(receive(wireguard).getData()[0]).isEqualTo((byte) 7);
    }

    /** Sooner than the listener would close it for its silence. */
    private static void assertEnds(Socket socket) {
        long start = System.nanoTime();
        try {
            socket.getInputStream().readAllBytes();
        } catch (IOException e) {
            assertThat(e).isNotInstanceOf(SocketTimeoutException.class);
        }
        assertThat((System.nanoTime() - start) / 1_000_000).isLessThan(Bridge.SILENCE_MILLIS - 2_000);
    }

    private static void send(WebSocket socket, int channel, int value) throws IOException {
        socket.write(
                ByteBuffer.allocate(4)
                        .put((byte) channel)
                        .putShort((short) 1)
                        .put((byte) value)
                        .array(),
                4);
    }

    private static DatagramPacket receive(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[65_535], 65_535);
        socket.receive(packet);
        return packet;
    }

    private WebSocket connect(Socket socket) throws IOException {
        return client.connect(url, serverKey, socket.getInputStream(), socket.getOutputStream());
    }

    private Socket tls() throws IOException {
        return ServerTrust.sockets(_ -> true).createSocket(tcp(), url.host(), url.port(), false);
    }

    private Socket tcp() throws IOException {
        Socket socket = new Socket(HERE, listener.port());
        opened.add(socket);
        socket.setSoTimeout(30_000);
        return socket;
    }

    private DatagramSocket udp() throws IOException {
        DatagramSocket socket = new DatagramSocket(0, HERE);
        opened.add(socket);
        socket.setSoTimeout(30_000);
        return socket;
    }
}
