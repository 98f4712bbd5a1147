package dev.weft.agent.tcp;

import dev.weft.agent.os.network.LocalAddresses;
import dev.weft.agent.path.TcpEndpoints;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.ServerTrust;
import dev.weft.controlplane.invite.TcpUrl;
import dev.weft.controlplane.nodeplane.TcpAddresses;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.underlay.Underlay;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.Nullable;

/** Connects to a member's WebSocket on a thread of its own, directly or through a proxy. */
final class TcpLink implements OutgoingConnection {
    private static final int CONNECT_MILLIS = 4_000;
    private static final int MAX_ADDRESSES = 4;

    private final Setup setup;
    private final NodeId member;
    private final TcpUrl url;
    private volatile @Nullable TcpEndpoints endpoints;
    private volatile @Nullable String failure;
    private @Nullable Socket socket;
    private volatile @Nullable Bridge carrying;
    private boolean isClosed;

    /**
     * What all links of an agent share.
     *
     * @param mayDial whether a member's URL may lead to that address
     * @param listener is called when a link is up, and when it has ended
     */
    record Setup(
            Handshake handshake,
            Bridge.Ports ports,
            Underlay underlay,
            Map<String, String> environment,
            Predicate<InetAddress> mayDial,
            Runnable listener) {}

    private TcpLink(Setup setup, NodeId member, TcpUrl url) {
        this.setup = setup;
        this.member = member;
        this.url = url;
    }

    static TcpLink open(Setup setup, NodeId member, TcpUrl url, CompletableFuture<PublicKey32> controlKey) {
        TcpLink link = new TcpLink(setup, member, url);
        Surroundings.current().threads("tcp-receive").execute(() -> link.run(controlKey));
        return link;
    }

    /** Any member can announce a URL, which must not lead others to their own machine or its metadata service. */
    static boolean isElsewhere(InetAddress address) {
        return LocalAddresses.isReachable(address);
    }

    private void run(CompletableFuture<PublicKey32> controlKey) {
        String reason = "an internal error";
        try {
            Socket plain = dial();
            // TLS serves only to pass firewalls: the handshake identifies the server, and each datagram is sealed as
            // over UDP.
            Socket secure = CipherSuites.fastestFirst(
                    ServerTrust.sockets(_ -> true).createSocket(plain, url.host(), url.port(), false));
            WebSocket webSocket = setup.handshake()
                    .connect(
                            url,
                            Surroundings.current().join(controlKey),
                            new BufferedInputStream(secure.getInputStream()),
                            secure.getOutputStream());
            try (Bridge bridge = Bridge.open(TcpAddresses.OUTGOING, setup.ports())) {
                carrying = bridge;
                endpoints = bridge.endpoints(member);
                setup.listener().run();
                bridge.carry(webSocket, plain, () -> true);
            }
        } catch (IOException | CompletionException e) {
            reason = reason(e);
        } finally {
            carrying = null;
            close();
            failure = reason;
            setup.listener().run();
        }
    }

    private Socket dial() throws IOException {
        Optional<HttpsProxy> proxy = HttpsProxy.of(setup.environment(), url);
        if (proxy.isEmpty()) {
            return connect(url.host(), url.port(), setup.mayDial());
        }
        try {
            Socket toProxy = connect(proxy.get().host(), proxy.get().port(), address -> true);
            proxy.get().connect(url, toProxy.getInputStream(), toProxy.getOutputStream());
            return toProxy;
        } catch (IOException e) {
            throw new IOException("the proxy " + proxy.get() + ": " + reason(e), e);
        }
    }

    private Socket connect(String host, int port, Predicate<InetAddress> mayDial) throws IOException {
        IOException last = new IOException("its host has no address of another machine");
        for (InetAddress address : Stream.of(setup.underlay().resolve(host))
                .filter(mayDial)
                .limit(MAX_ADDRESSES)
                .toList()) {
            Socket next = nextSocket();
            try {
                next.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
                next.setTcpNoDelay(true);
                next.setSoTimeout(Bridge.SILENCE_MILLIS);
                return next;
            } catch (IOException e) {
                IOUtils.closeQuietly(next);
                last = e;
            }
        }
        throw last;
    }

    private synchronized Socket nextSocket() throws IOException {
        if (isClosed) {
            throw new SocketException("the connection was closed");
        }
        socket = setup.underlay().tcpSocket();
        return socket;
    }

    static String reason(Exception e) {
        if (e instanceof Underlay.NoNameServerException) {
            return "its name cannot be looked up: " + e.getMessage();
        }
        if (e instanceof UnknownHostException) {
            return "its name does not resolve";
        }
        if (e instanceof SocketTimeoutException) {
            return "it does not answer";
        }
        return e instanceof EOFException
                ? "the connection was closed"
                : Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
    }

    @Override
    public Optional<TcpEndpoints> endpoints() {
        return Optional.ofNullable(endpoints);
    }

    @Override
    public Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        Bridge bridge = carrying;
        if (socket != null && bridge != null) {
            bridge.hangUp(socket);
        } else if (socket != null) {
            IOUtils.closeQuietly(socket);
        }
    }
}
