package dev.weft.bench.load;

import dev.weft.bench.Percentile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Asks for names of a {@link FilterServer}, each once and from a socket of its own. Every line of its input is an
 * address, a port, the names' word, their number, how many may be open at a time, and the microseconds between two. The
 * reply counts the right, unfiltered, refused, otherwise wrong and lost ones, and gives in microseconds the median and
 * the slowest of the right ones, and the slowest refusal.
 */
public final class DnsLoad {
    /** After this time the C library would ask again. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int REFUSED = 5;
    private static final int MAX_BYTES = 512;

    private record Asked(int number, long sentNanos, DatagramChannel socket) {}

    private final List<Long> rightMicros = new ArrayList<>();
    private final List<Long> refusedMicros = new ArrayList<>();
    private final Deque<Asked> sent = new ArrayDeque<>();
    private int open;
    private int unfiltered;
    private int wrong;
    private int lost;

    private DnsLoad() {}

    public static void main(String[] arguments) throws IOException {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        int first = 1;
        try (BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String order = orders.readLine(); order != null; order = orders.readLine()) {
                String[] words = order.split(" ", -1);
                int end = first + Integer.parseInt(words[3]);
                DnsLoad load = new DnsLoad();
                load.run(
                        new InetSocketAddress(words[0], Integer.parseInt(words[1])),
                        words[2],
                        first,
                        end,
                        Integer.parseInt(words[4]),
                        TimeUnit.MICROSECONDS.toNanos(Long.parseLong(words[5])));
                System.out.println(load.result());
                first = end;
            }
        }
    }

    private void run(InetSocketAddress server, String word, int first, int end, int window, long gapNanos)
            throws IOException {
        try (Selector selector = Selector.open()) {
            long start = System.nanoTime();
            for (int next = first; next < end || open > 0; ) {
                while (next < end && open < window && System.nanoTime() - start >= (next - first) * gapNanos) {
                    send(selector, server, word, next++);
                    selector.selectNow(this::receive);
                }
                if (open > 0 || gapNanos > 0) {
                    selector.select(this::receive, 1);
                }
                expire();
            }
        }
    }

    private void send(Selector selector, InetSocketAddress server, String word, int number) throws IOException {
        ByteBuffer query = ByteBuffer.allocate(MAX_BYTES)
                .putShort((short) number)
                .putShort((short) 0x0100)
                .putLong(1L << 48);
        for (String label : List.of(String.valueOf(number), word, "example", "")) {
            query.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
        }
        DatagramChannel socket = DatagramChannel.open().connect(server);
        SelectionKey key = socket.configureBlocking(false).register(selector, SelectionKey.OP_READ);
        Asked asked = new Asked(number, System.nanoTime(), socket);
        key.attach(asked);
        socket.write(query.putInt(0x0001_0001).flip());
        sent.add(asked);
        open++;
    }

    private void receive(SelectionKey key) {
        Asked asked = (Asked) key.attachment();
        ByteBuffer response = ByteBuffer.allocate(MAX_BYTES);
        try {
            int length = asked.socket().read(response);
            // A late answer to an earlier user of the port.
            if (response.getShort(0) != (short) asked.number()) {
                return;
            }
            long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - asked.sentNanos());
            int code = response.get(3) & 0xF;
            int address = response.getInt(length - Integer.BYTES);
            if (code == REFUSED) {
                refusedMicros.add(micros);
            } else if (code != 0 || (address & 0xFF_FFFF) != asked.number()) {
                wrong++;
            } else if (address >> 24 == FilterServer.FILTERED) {
                rightMicros.add(micros);
            } else {
                unfiltered++;
            }
            asked.socket().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        open--;
    }

    private void expire() throws IOException {
        while (!sent.isEmpty()
                && (!sent.getFirst().socket().isOpen()
                        || System.nanoTime() - sent.getFirst().sentNanos() > PATIENCE_NANOS)) {
            DatagramChannel socket = sent.removeFirst().socket();
            if (socket.isOpen()) {
                socket.close();
                open--;
                lost++;
            }
        }
    }

    private String result() {
        return "ok " + rightMicros.size() + " " + unfiltered + " " + refusedMicros.size() + " " + wrong + " " + lost
                + " "
                + percentile(rightMicros, 50) + " " + percentile(rightMicros, 100) + " "
                + percentile(refusedMicros, 100);
    }

    private static long percentile(List<Long> values, int percent) {
        return values.isEmpty() ? 0 : Percentile.of(values, percent);
    }
}
