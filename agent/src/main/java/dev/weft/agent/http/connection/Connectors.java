package dev.weft.agent.http.connection;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.jspecify.annotations.Nullable;

/** Creates the connectors. Each has few threads and its own connection limit, so that none can starve another. */
public final class Connectors {
    public static final int MAX_CONNECTIONS = 192;

    /** The attribute of a request that holds the address of its TCP connection, which no header changes. */
    static final String SOURCE = Connectors.class.getName() + ".source";

    private static final int IDLE_TIMEOUT_MILLIS = 30_000;
    /** An idle keep-alive connection must not delay shutdown. */
    private static final int STOP_IDLE_MILLIS = 100;

    private Connectors() {}

    /** Serves a socket on which this process is already listening. */
    public static AbstractConnector socket(Server server, HttpConfiguration http, SocketFile.Open socket) {
        return limited(Transport.current()
                .unix(
                        server,
                        marked(http, socket.isForChat() ? AccessPoint.CHAT : AccessPoint.SOCKET),
                        socket.channel(),
                        socket.path()));
    }

    private static AbstractConnector limited(AbstractConnector connector) {
        connector.setIdleTimeout(IDLE_TIMEOUT_MILLIS);
        connector.setShutdownIdleTimeout(STOP_IDLE_MILLIS);
        connector.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, connector));
        return connector;
    }

    /** Lets the server take over the ports, and those that are opened later. */
    public static void takeOver(
            TcpListeners ports, Server server, HttpConfiguration http, Connection.Listener connections) {
        ports.useFor(port -> {
            AbstractConnector connector = tcp(server, http, port);
            connector.addEventListener(connections);
            if (port.accessPoint() == AccessPoint.DEVICE) {
                connector.addEventListener(closingStrangers(ports));
            }
            try {

                server.addConnector(connector);
                connector.start();
            } catch (Exception e) {

                server.removeConnector(connector);
                throw e;
            }
            return () -> {
                connector.stop();
                server.removeConnector(connector);
            };
        });
    }

    /** Nothing that another host sends is parsed, and it cannot hold the devices' connections. */
    private static Connection.Listener closingStrangers(TcpListeners ports) {
        return new Connection.Listener() {
            @Override
            public void onOpened(Connection connection) {
                InetAddress source = sourceOf(connection);
                if (source == null || !ports.expects(source)) {
                    connection.getEndPoint().close();
                }
            }
        };
    }

    private static @Nullable InetAddress sourceOf(Connection connection) {
        return connection.getEndPoint().getRemoteSocketAddress() instanceof InetSocketAddress remote
                ? remote.getAddress()
                : null;
    }

    private static AbstractConnector tcp(Server server, HttpConfiguration http, TcpListeners.Port port)
            throws IOException {
        return limited(Transport.current().tcp(server, marked(http, port.accessPoint()), port.socket()));
    }

    private static HttpConnectionFactory marked(HttpConfiguration http, AccessPoint accessPoint) {
        HttpConfiguration marked = new HttpConfiguration(http);
        marked.addCustomizer((request, headers) -> {
            request.setAttribute(accessPoint.attribute(), accessPoint);
            request.setAttribute(
                    SOURCE, sourceOf(request.getConnectionMetaData().getConnection()));
            return request;
        });
        return new HttpConnectionFactory(marked);
    }
}
