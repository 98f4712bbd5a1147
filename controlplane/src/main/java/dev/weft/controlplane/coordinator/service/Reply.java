package dev.weft.controlplane.coordinator.service;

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

    static Reply json(Object value) {
        return new Reply(200, JSON, () -> withNewline(JsonText.write(value)));
    }

    static Reply json(Supplier<?> value) {
        return new Reply(200, JSON, () -> withNewline(JsonText.write(value.get())));
    }

    /** Returns a pretty-printed response. */
    static Reply pretty(int status, Object value) {
        return new Reply(status, JSON, () -> withNewline(JsonText.writePretty(value)));
    }

    static Reply text(String contentType, String text) {
        return new Reply(200, contentType, () -> text.getBytes(StandardCharsets.UTF_8));
    }

    static Reply problem(Reason reason, String detail, long number) {
        Problem problem = new Problem(reason.word(), reason.status(), detail, number);
        return new Reply(reason.status(), "application/problem+json", () -> withNewline(JsonText.writePretty(problem)));
    }

    private static byte[] withNewline(byte[] json) {
        byte[] line = java.util.Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        return line;
    }
}
