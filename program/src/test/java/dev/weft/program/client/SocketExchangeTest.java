package dev.weft.program.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchIOException;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class SocketExchangeTest {
    private static final Duration SHORT = Duration.ofMillis(200);
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final String CHUNKED = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";

    private final byte[] request = SocketExchange.request("GET", "/", new byte[0]);
    private final Path socket;

    @AutoClose
    private final ServerSocketChannel server;

    SocketExchangeTest(@TempDir Path folder) throws IOException {
        socket = folder.resolve("sock");
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
    }

    /** Answers the next client, and leaves the connection open. */
    private Future<SocketChannel> answer(String text) {
        FutureTask<SocketChannel> task = new FutureTask<>(() -> {
            SocketChannel client = server.accept();
            client.write(StandardCharsets.US_ASCII.encode(text));
            return client;
        });
        new Thread(task).start();
        return task;
    }

    @Test
    void replyEndsWithItsLengthOnAnOpenConnection() throws Exception {
        Future<SocketChannel> client = answer("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}");

        assertThat(SocketExchange.run(socket, request, LONG).body()).asString().isEqualTo("{}");
        client.get().close();
    }

    @Test
    void streamDeliversAChunkAtOnceAndEndsAfterSilence() throws Exception {
        Future<SocketChannel> client = answer(CHUNKED + "2\r\nab");

        try (ReplyStream reply = SocketExchange.open(socket, request, LONG, SHORT)) {
            assertThat(reply.read(new byte[100])).isEqualTo(2);
            assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(reply::read);
        }
        client.get().close();
    }

    @Test
    void interruptEndsTheWaitForAStream() throws Exception {
        Future<SocketChannel> client = answer(CHUNKED);

        try (ReplyStream reply = SocketExchange.open(socket, request, LONG, LONG)) {
            Thread.currentThread().interrupt();
            assertThatExceptionOfType(IOException.class).isThrownBy(reply::read);
            assertThat(Thread.interrupted()).isTrue();
        }
        client.get().close();
    }

    @Test
    void silentAgentIsReportedAfterTheTimeout() {
        IOException failure = catchIOException(() -> SocketExchange.run(socket, request, SHORT));

        assertThat(SocketFailure.of(socket, failure)).isEqualTo(SocketFailure.OTHER);
        assertThat(SocketFailure.describe(socket, failure))
                .isEqualTo("the agent on " + socket + " does not answer: see its log");
    }

    @Test
    void abandonedSocketFileMeansNoAgent() throws IOException {
        server.close();

        IOException failure = catchIOException(() -> SocketExchange.run(socket, request, LONG));

        assertThat(SocketFailure.of(socket, failure)).isEqualTo(SocketFailure.NO_AGENT);
    }
}
