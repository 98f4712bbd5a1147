package dev.weft.controlplane.planes;

import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.coordinator.service.CoordinatorService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * A coordinator that dies at the worst moment: after a machine has compared state with it over one connection, and
 * opens a second one to switch to it.
 */
final class DyingCoordinator implements AutoCloseable {
    private final CoordinatorService service;
    private final ServerSocket serverSocket;

    DyingCoordinator(CoordinatorService service) throws IOException {
        this.service = service;
        this.serverSocket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        start(this::serve);
    }

    CoordinatorAddress address() {
        return new CoordinatorAddress("127.0.0.1", serverSocket.getLocalPort(), service.key());
    }

    boolean isDead() {
        return serverSocket.isClosed();
    }

    private void serve() {
        try (serverSocket;
                Socket visitor = serverSocket.accept();
                Socket inside = new Socket(
                        InetAddress.getLoopbackAddress(), service.address().getPort())) {
            start(() -> pass(visitor, inside));
            start(() -> pass(inside, visitor));
            serverSocket.accept().close();
        } catch (IOException e) {
            // The test is over.
            return;
        }
        service.close();
    }

    private static void pass(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One of the two sockets was closed.
            return;
        }
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "dying-coordinator");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        try {
            serverSocket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
