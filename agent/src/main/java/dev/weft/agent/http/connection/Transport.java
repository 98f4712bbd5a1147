package dev.weft.agent.http.connection;

import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.thread.ThreadPool;

/** Jetty's own threads and selectors, as an edge of the {@link Surroundings}. */
public interface Transport {

    static Transport current() {
        return Surroundings.current().edge(Transport.class, JettyTransport::new);
    }

    ThreadPool threads(int maxThreads);

    /** Serves the Unix socket with that path, on which this process is already listening. */
    AbstractConnector unix(Server server, HttpConnectionFactory http, ServerSocketChannel listening, Path socket);

    /** The same for a TCP port. */
    AbstractConnector tcp(Server server, HttpConnectionFactory http, ServerSocketChannel listening) throws IOException;
}
