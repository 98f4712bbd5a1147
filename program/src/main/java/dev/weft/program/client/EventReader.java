package dev.weft.program.client;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Parses server-sent events (WHATWG HTML, section 9.2); supports only the subset that Weft's programs send. */
public final class EventReader {
    /** The member list of a 10,000-node mesh takes about 8 MB. */
    private static final int MAX_LINE_BYTES = 32 * 1024 * 1024;

    private static final int BUFFER_BYTES = 16 * 1024;

    private final InputStream in;
    private final String sender;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int position;
    private int limit;

    /**
     * One event, or a comment, which has no data.
     *
     * @param id the id to resume after; empty when the event had none
     * @param name such as {@code reset}
     */
    public record Event(String id, String name, String data) {
        /** Whether it only says that the sender is still there. */
        public boolean isHeartbeat() {
            return data.isEmpty();
        }
    }

    /** @param sender for messages, such as {@code the agent} */
    public EventReader(InputStream in, String sender) {
        this.in = in;
        this.sender = sender;
    }

    /** Waits for the next event or comment; null when the stream has ended. Comments occur only between events. */
    public @Nullable Event next() throws IOException {
        String id = "";
        String name = "";
        String data = "";
        for (String line = line(); line != null; line = line()) {
            if (line.startsWith(":")) {
                return new Event("", "", "");
            }
            if (line.isEmpty()) {
                if (!data.isEmpty()) {
                    return new Event(id, name, data);
                }
                name = "";
            } else if (line.startsWith("id: ")) {
                id = line.substring(4);
            } else if (line.startsWith("event: ")) {
                name = line.substring(7);
            } else if (line.startsWith("data: ")) {
                data = data.isEmpty() ? line.substring(6) : data + "\n" + line.substring(6);
            }
        }
        return null;
    }

    private @Nullable String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        while (limit >= 0) {
            int start = position;
            while (position < limit && buffer[position] != '\n') {
                position++;
            }
            line.write(buffer, start, position - start);
            if (line.size() > MAX_LINE_BYTES) {
                throw new IOException("an event from " + sender + " is longer than " + MAX_LINE_BYTES + " bytes");
            }
            if (position < limit) {
                position++;
                return line.toString(StandardCharsets.UTF_8);
            }
            position = 0;
            limit = in.read(buffer);
        }
        return null;
    }
}
