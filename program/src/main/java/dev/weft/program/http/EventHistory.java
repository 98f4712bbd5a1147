package dev.weft.program.http;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The newest events in wire format, numbered within one run of the program. An id is {@code RUN-NUMBER}, so ids from
 * earlier runs can be recognized. Not thread-safe.
 */
public final class EventHistory {
    public static final int CAPACITY = 512;

    private final String run;
    private final Deque<byte[]> events = new ArrayDeque<>();
    private long last;

    public EventHistory(String run) {
        this.run = run;
    }

    /** Numbers an event and keeps it. */
    public byte[] add(String name, String json) {
        last++;
        byte[] event = wire(name, json);
        if (events.size() == CAPACITY) {
            events.removeFirst();
        }
        events.addLast(event);
        return event;
    }

    /**
     * Formats an event that supersedes all earlier ones, without storing it. A client that receives it resumes after
     * the newest event.
     */
    public byte[] outside(String name, String json) {
        return wire(name, json);
    }

    /** Records that an event was not emitted, so that clients cannot resume from before it. */
    public void skip() {
        events.clear();
        last++;
    }

    /** The events after the one with this id; empty if they are no longer available. */
    public Optional<List<byte[]>> after(@Nullable String id) {
        long number = number(id);
        if (number < last - events.size() || number > last) {
            return Optional.empty();
        }
        return Optional.of(events.stream().skip(events.size() - (last - number)).toList());
    }

    private long number(@Nullable String id) {
        if (id == null || !id.startsWith(run + "-")) {
            return -1;
        }
        try {
            return Long.parseLong(id.substring(run.length() + 1));
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    private byte[] wire(String name, String json) {
        String head = "id: " + run + "-" + last + "\nevent: " + name + "\ndata: ";
        // Compact JSON contains no line breaks, so the data is one line.
        return (head + json + "\n\n").getBytes(StandardCharsets.UTF_8);
    }
}
