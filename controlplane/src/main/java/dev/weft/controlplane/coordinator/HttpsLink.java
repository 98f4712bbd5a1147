package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.coordinator.Outgoing.Answer;
import dev.weft.controlplane.coordinator.Outgoing.Ask;
import dev.weft.controlplane.coordinator.Outgoing.Failure;
import dev.weft.controlplane.coordinator.protocol.TlsKey;
import dev.weft.controlplane.identity.ServerTrust;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URL;
import java.net.UnknownHostException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Sends requests to the coordinator, one at a time, using the first address of its host name that responds. */
final class HttpsLink {
    private static final int CONNECT_MILLIS = 4_000;
    private static final int READ_MILLIS = 20_000;

    /** Fits the largest valid response: 1,000 entries, or the heads of 20,000 feeds. */
    private static final int MAX_BODY_BYTES = 4 << 20;

    private final CoordinatorAddress coordinator;
    private final Underlay underlay;
    private final SSLSocketFactory sockets;
    private volatile @Nullable InetSocketAddress reached;

    /** One request to one address, which is an edge of the {@link Surroundings}. */
    interface Exchange {
        Answer ask(InetSocketAddress server, Ask ask);
    }

    HttpsLink(CoordinatorAddress coordinator, Underlay underlay) {
        this.coordinator = coordinator;
        this.underlay = underlay;
        this.sockets = new UnderlayTls(
                underlay, ServerTrust.sockets(shown -> TlsKey.nameOf(shown).equals(coordinator.key())));
    }

    /** The address at which the coordinator last responded; null until it has. */
    @Nullable
    InetSocketAddress reached() {
        return reached;
    }

    Answer ask(Ask ask) {
        InetAddress[] addresses;
        try {
            addresses = underlay.resolve(coordinator.host());
        } catch (Underlay.NoNameServerException e) {
            return Answer.none(Failure.UNREACHABLE, coordinator.host() + " cannot be looked up: " + e.getMessage());
        } catch (UnknownHostException e) {
            return Answer.none(Failure.UNREACHABLE, "no address is known for " + coordinator.host() + " (DNS)");
        }
        Answer answer = Answer.none(Failure.UNREACHABLE, coordinator + " has no address");
        for (InetAddress address : addresses) {
            InetSocketAddress server = new InetSocketAddress(address, coordinator.port());
            answer =
                    Surroundings.current().edge(Exchange.class, () -> this::ask).ask(server, ask);
            if (answer.failure() == Failure.NONE) {
                reached = server;
                return answer;
            }
        }
        return answer;
    }

    private Answer ask(InetSocketAddress server, Ask ask) {
        InetAddress address = server.getAddress();
        String text = address.getHostAddress();
        String host = address instanceof Inet6Address six
                ? "[" + text.replaceFirst("%.*", "%" + six.getScopeId()) + "]"
                : text;
        try {
            URL url = URI.create("https://" + host + ":" + coordinator.port() + ask.path())
                    .toURL();
            HttpsURLConnection connection = (HttpsURLConnection) url.openConnection(Proxy.NO_PROXY);
            connection.setSSLSocketFactory(sockets);
            // The key is pinned in advance, so checking the host name would prove nothing more.
            connection.setHostnameVerifier((name, session) -> true);
            connection.setConnectTimeout(CONNECT_MILLIS);
            connection.setReadTimeout(READ_MILLIS);
            connection.setInstanceFollowRedirects(false);
            connection.setRequestProperty("Content-Type", "application/json");
            if (!ask.token().isEmpty()) {
                connection.setRequestProperty("Authorization", "Bearer " + ask.token());
            }
            connection.setDoOutput(true);
            connection.setFixedLengthStreamingMode(ask.body().length);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(ask.body());
            }
            int status = connection.getResponseCode();
            return new Answer(status, body(connection, status), Failure.NONE, "");
        } catch (IOException e) {
            return failed(e);
        }
    }

    private static byte[] body(HttpsURLConnection connection, int status) throws IOException {
        InputStream stream = status < 400 ? connection.getInputStream() : connection.getErrorStream();
        if (stream == null) {
            return new byte[0];
        }
        try (stream) {
            byte[] body = stream.readNBytes(MAX_BODY_BYTES + 1);
            if (body.length > MAX_BODY_BYTES) {
                throw new IOException("an answer of more than " + MAX_BODY_BYTES + " bytes");
            }
            return body;
        }
    }

    private Answer failed(IOException e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof ServerTrust.OtherKeyException other) {
                return Answer.none(
                        Failure.OTHER_KEY,
                        "the server at " + coordinator + " is not the coordinator: it shows the key "
                                + TlsKey.nameOf(other.shown) + ", not " + coordinator.key()
                                + ". If the coordinator was set up again, put its new key into the settings");
            }
        }
        String reason = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        return Answer.none(Failure.UNREACHABLE, "cannot reach " + coordinator + ": " + reason);
    }
}
