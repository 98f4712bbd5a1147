package dev.weft.agent.http.connection;

import java.io.Closeable;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.unixdomain.server.UnixDomainServerConnector;
import org.eclipse.jetty.util.IO;
import org.jspecify.annotations.Nullable;

/**
 * Serves a Unix socket on which this process is already listening. Jetty's connector serves only a socket that it
 * created, so it gets an unreachable dummy socket and accepts from the real one as well. It closes only the dummy.
 */
final class OpenSocketConnector extends UnixDomainServerConnector {
    private final ServerSocketChannel socket;
    /** Null while there are too many connections. */
    private final AtomicReference<@Nullable Closeable> acceptor = new AtomicReference<>();

    /** @param aside a temporary path for Jetty's own socket */
    OpenSocketConnector(Server server, HttpConnectionFactory http, ServerSocketChannel socket, Path aside) {
        super(server, 0, 1, http);
        this.socket = socket;
        setUnixDomainPath(aside);
    }

    @Override
    protected void doStart() throws Exception {
        Files.deleteIfExists(getUnixDomainPath());
        super.doStart();
        Files.delete(getUnixDomainPath());
        accept();
    }

    @Override
    public void setAccepting(boolean accepting) {
        super.setAccepting(accepting);
        if (accepting) {
            accept();
        } else {
            IO.close(acceptor.getAndSet(null));
        }
    }

    private void accept() {
        if (acceptor.get() == null) {
            Closeable begun = getBean(SelectorManager.class).acceptor(socket);
            if (!acceptor.compareAndSet(null, begun)) {
                IO.close(begun);
            }
        }
    }
}
