package dev.weft.controlplane.coordinator.service;

import static org.bouncycastle.util.Arrays.append;

import dev.weft.controlplane.coordinator.protocol.Bodies.Problem;
import dev.weft.controlplane.coordinator.protocol.JsonText;
import dev.weft.controlplane.coordinator.protocol.Reason;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/**
 * The response to a request.
 *
 * @param body serialized lazily, off the core's thread, because a list with thousands of items is slow to write
 */
record Reply(int status, String contentType, Supplier<byte[]> body) {
    private static final String JSON = "application/json";
    private static final byte NEWLINE = '\n';

    static Reply json(Object value) {
        return new Reply(200, JSON, () -> append(JsonText.write(value), NEWLINE));
    }

    static Reply json(Supplier<?> value) {
        return new Reply(200, JSON, () -> append(JsonText.write(value.get()), NEWLINE));
    }

    /** Returns a pretty-printed response. */
    static Reply pretty(int status, Object value) {
        return new Reply(status, JSON, () -> append(JsonText.writePretty(value), NEWLINE));
    }

    static Reply text(String contentType, String text) {
        return new Reply(200, contentType, () -> text.getBytes(StandardCharsets.UTF_8));
    }

    static Reply problem(Reason reason, String detail, long number) {
        Problem problem = new Problem(reason.word(), reason.status(), detail, number);
        return new Reply(
                reason.status(), "application/problem+json", () -> append(JsonText.writePretty(problem), NEWLINE));
    }
}
