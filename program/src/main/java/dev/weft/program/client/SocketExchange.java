package dev.weft.program.client;

import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One request and its response, on a connection of their own. A timeout or an interrupt ends the wait with an
 * exception, which {@link SocketFailure} explains like any other.
 */
public final class SocketExchange extends InputStream {
    private final SocketChannel channel;
    private final Selector selector;
    private final long deadlineMillis;
    /** Once it is set, this limit on each wait replaces the deadline. */
    private @Nullable Duration silence;

    private SocketExchange(Path socket, Duration timeout) throws IOException {
        channel = Surroundings.current().sockets().openSocketChannel(StandardProtocolFamily.UNIX);
        try {
            channel.connect(UnixDomainSocketAddress.of(socket));
            selector = Surroundings.current().sockets().openSelector();
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        deadlineMillis = Surroundings.current().monotonicMillis() + timeout.toMillis();
    }

    /**
     * Encodes a request.
     *
     * @param json the body, which may be empty
     * @param headers further header lines, without line breaks
     */
    public static byte[] request(String method, String path, byte[] json, String... headers) {
        StringBuilder text = new StringBuilder(method + " " + path + " HTTP/1.1\r\nHost: weft\r\n");
        for (String header : headers) {
            text.append(header).append("\r\n");
        }
        text.append("Content-Type: application/json\r\nContent-Length: " + json.length + "\r\n\r\n");
        byte[] head = text.toString().getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(head.length + json.length)
                .put(head)
                .put(json)
                .array();
    }

    /** Sends the request and reads the whole response within the timeout. */
    public static HttpReply run(Path socket, byte[] request, Duration timeout) throws IOException {
        try (SocketExchange exchange = new SocketExchange(socket, timeout)) {
            exchange.send(request);
            return HttpReply.read(exchange);
        }
    }

    /**
     * Sends the request and reads the response's head within the timeout. The caller reads the body and closes it.
     *
     * @param silence the longest pause in a body that has no end, or null if the timeout holds for the body too
     */
    public static ReplyStream open(Path socket, byte[] request, Duration timeout, @Nullable Duration silence)
            throws IOException {
        SocketExchange exchange = new SocketExchange(socket, timeout);
        try {
            exchange.send(request);
            ReplyStream reply = new ReplyStream(exchange);
            exchange.silence = silence;
            return reply;
        } catch (IOException e) {
            exchange.close();
            throw e;
        }
    }

    private void send(byte[] request) throws IOException {
        channel.configureBlocking(false);
        SelectionKey key = channel.register(selector, SelectionKey.OP_WRITE);
        ByteBuffer bytes = ByteBuffer.wrap(request);
        while (bytes.hasRemaining()) {
            await();
            channel.write(bytes);
        }
        key.interestOps(SelectionKey.OP_READ);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = 0;
        while (count == 0 && length > 0) {
            await();
            count = channel.read(ByteBuffer.wrap(bytes, offset, length));
        }
        return count;
    }

    private void await() throws IOException {
        long leftMillis = silence != null
                ? silence.toMillis()
                : deadlineMillis - Surroundings.current().monotonicMillis();
        if (leftMillis <= 0 || selector.select(leftMillis) == 0) {
            throw new SocketTimeoutException("the agent does not answer");
        }
        selector.selectedKeys().clear();
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            selector.close();
        }
    }
}
