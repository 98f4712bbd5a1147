package dev.weft.agent.story;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.program.client.ReplyStream;
import dev.weft.program.client.SocketExchange;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/** A program that follows {@code GET /v1/events} through all restarts of the agent. */
public final class Events {
    private static final Duration PATIENCE = Duration.ofDays(1);
    private static final long RETRY_MILLIS = 200;

    private Events() {}

    /** Hands on the data of each event about a member, until its thread is interrupted. */
    public static void follow(Path socket, Consumer<String> listener) {
        byte[] request = SocketExchange.request("GET", "/v1/events", new byte[0]);
        do {
            try (ReplyStream reply = SocketExchange.open(socket, request, PATIENCE, PATIENCE)) {
                BufferedReader lines = new BufferedReader(new InputStreamReader(reply, UTF_8));
                String last = "";
                for (String line = lines.readLine(); line != null; last = line, line = lines.readLine()) {
                    if (last.startsWith("event: member-")) {
                        listener.accept(line.substring("data: ".length()));
                    }
                }
            } catch (IOException e) {
                // No agent runs just now.
            }
        } while (Surroundings.current().pause(RETRY_MILLIS));
    }
}
