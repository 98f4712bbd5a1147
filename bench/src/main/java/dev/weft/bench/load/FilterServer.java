package dev.weft.bench.load;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Imitates a filtering DNS server, and the provider's server that would answer in its place. A name is a number and a
 * word, and the word says how the filter behaves. Its answer holds the number, so that a mixed-up answer shows.
 */
public final class FilterServer {
    public static final String FAST = "fast";
    public static final String SLOW = "slow";
    public static final String STALLED = "stalled";
    public static final String LIMITED = "limited";

    /** The first byte of the address in the filter's answers. */
    static final byte FILTERED = 0;

    static final int PORT = 53;

    private static final byte UNFILTERED = 1;
    private static final int SLOW_MILLIS = 400;
    private static final int STALLED_MILLIS = 1_500;

    /** AdGuard Home's default, which holds for UDP alone. */
    private static final int MAX_PER_SECOND = 20;

    private static final int HEADER_BYTES = 12;
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int BACKLOG = 1_024;

    private final ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor();
    private final Deque<Long> admittedNanos = new ArrayDeque<>();
    private final byte mark;

    private FilterServer(String address, byte mark) throws IOException {
        this.mark = mark;
        InetSocketAddress local = new InetSocketAddress(address, PORT);
        DatagramChannel udp = DatagramChannel.open()
                .setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES)
                .bind(local);
        ServerSocket tcp = new ServerSocket(PORT, BACKLOG, local.getAddress());
        inBackground(() -> serve(udp));
        inBackground(() -> {
            while (true) {
                Socket client = tcp.accept();
                inBackground(() -> converse(client));
            }
        });
    }

    /** Arguments: the filter's address and the provider's. Says "ok" to each line, and ends with its input. */
    public static void main(String[] arguments) throws IOException {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        new FilterServer(arguments[0], FILTERED);
        new FilterServer(arguments[1], UNFILTERED);
        for (int read = System.in.read(); read >= 0; read = System.in.read()) {
            if (read == '\n') {
                System.out.println("ok ");
            }
        }
        System.exit(0);
    }

    private static void inBackground(Callable<Boolean> work) {
        new Thread(() -> {
                    try {
                        work.call();
                    } catch (Exception e) {
                        // A client has hung up.
                    }
                })
                .start();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // an answer that cannot be sent shows as a lost query
    private boolean serve(DatagramChannel udp) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        while (true) {
            SocketAddress client = udp.receive(buffer.clear());
            byte[] query = Arrays.copyOf(buffer.array(), buffer.position());
            if (delayMillis(query) > 0) {
                later.schedule(() -> send(udp, query, client), delayMillis(query), TimeUnit.MILLISECONDS);
            } else if (!is(query, LIMITED) || admits()) {
                send(udp, query, client);
            }
        }
    }

    private void send(DatagramChannel udp, byte[] query, SocketAddress client) {
        try {
            udp.send(ByteBuffer.wrap(answer(query)), client);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean converse(Socket client) throws IOException, InterruptedException {
        try (client) {
            DataInputStream stream = new DataInputStream(client.getInputStream());
            while (true) {
                byte[] query = stream.readNBytes(stream.readUnsignedShort());
                Thread.sleep(delayMillis(query));
                byte[] answer = answer(query);
                client.getOutputStream()
                        .write(ByteBuffer.allocate(Short.BYTES + answer.length)
                                .putShort((short) answer.length)
                                .put(answer)
                                .array());
            }
        }
    }

    private int delayMillis(byte[] query) {
        return is(query, SLOW) ? SLOW_MILLIS : is(query, STALLED) ? STALLED_MILLIS : 0;
    }

    private boolean admits() {
        long now = System.nanoTime();
        admittedNanos.removeIf(nanos -> now - nanos >= TimeUnit.SECONDS.toNanos(1));
        return admittedNanos.size() < MAX_PER_SECOND && admittedNanos.add(now);
    }

    private boolean is(byte[] query, String word) {
        return mark == FILTERED && new String(query, StandardCharsets.ISO_8859_1).contains(word);
    }

    /** One record of type A, which no cache may keep. */
    private byte[] answer(byte[] query) {
        int end = HEADER_BYTES;
        while (query[end] != 0) {
            end += 1 + query[end];
        }
        end += 5;
        String first = new String(query, HEADER_BYTES + 1, query[HEADER_BYTES], StandardCharsets.ISO_8859_1);
        int number = first.isEmpty() || !Character.isDigit(first.charAt(0)) ? 0 : Integer.parseInt(first);
        return ByteBuffer.allocate(end + 16)
                .put(query, 0, end)
                .putShort(2, (short) 0x8180)
                .putLong(4, 0x0001_0001_0000_0000L)
                .putShort((short) (0xC000 | HEADER_BYTES))
                .putInt(0x0001_0001)
                .putInt(0)
                .putShort((short) Integer.BYTES)
                .putInt(mark << 24 | number)
                .array();
    }
}
