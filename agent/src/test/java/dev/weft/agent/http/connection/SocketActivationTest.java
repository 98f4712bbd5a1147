package dev.weft.agent.http.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.time.Loops;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SocketActivationTest {
    private final LinkedBlockingQueue<SocketChannel> served = new LinkedBlockingQueue<>();

    @TempDir
    private Path folder;

    private void serve(ServerSocketChannel listening) {
        try {
            served.add(listening.accept());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static SocketChannel connect(Path socket) throws IOException {
        return SocketChannel.open(UnixDomainSocketAddress.of(socket));
    }

    @Test
    void theServerStartsWithTheFirstConnectionAndTakesIt() throws IOException, InterruptedException {
        Path socket = folder.resolve("weft.sock");
        try (ServerSocketChannel listening = SocketFile.listen(socket);
                SocketActivation activation = new SocketActivation(() -> serve(listening))) {
            activation.watch(listening);
            activation.start();
            assertThat(served.poll(50, TimeUnit.MILLISECONDS)).isNull();

            try (SocketChannel client = connect(socket);
                    SocketChannel taken = served.poll(10, TimeUnit.SECONDS)) {
                assertThat(client.isConnected()).isTrue();
                assertThat(taken).isNotNull();
                assertThat(listening.isRegistered()).isFalse();
            }
        }
    }

    @Test
    void socketOpenedLaterAlsoActivatesTheServer() throws IOException, InterruptedException {
        Path later = folder.resolve("later.sock");
        try (ServerSocketChannel first = SocketFile.listen(folder.resolve("first.sock"));
                ServerSocketChannel second = SocketFile.listen(later);
                SocketActivation activation = new SocketActivation(() -> serve(second))) {
            activation.watch(first);
            activation.start();
            activation.watch(second);

            try (SocketChannel client = connect(later);
                    SocketChannel taken = served.poll(10, TimeUnit.SECONDS)) {
                assertThat(client.isConnected()).isTrue();
                assertThat(taken).isNotNull();
            }
        }
    }

    @Test
    void waitingClientIsServedAfterAFailedStart() throws IOException, InterruptedException {
        Path socket = folder.resolve("weft.sock");
        AtomicInteger starts = new AtomicInteger();
        try (ServerSocketChannel listening = SocketFile.listen(socket);
                SocketActivation activation = new SocketActivation(() -> {
                    if (starts.incrementAndGet() == 1) {
                        throw new IllegalStateException("the first start fails");
                    }
                    serve(listening);
                })) {
            activation.watch(listening);
            activation.start();

            try (SocketChannel client = connect(socket);
                    SocketChannel taken = served.poll(10, TimeUnit.SECONDS)) {
                assertThat(client.isConnected()).isTrue();
                assertThat(taken).isNotNull();
                assertThat(starts).hasValue(2);
                assertThat(Loops.ofProcess().failedTurns()).containsEntry("http-start", 1L);
            }
        }
    }
}
