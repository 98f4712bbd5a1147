package dev.weft.chat.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.text.ItemLine;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.program.command.CliException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints items as they arrive, including those missed while the daemon restarted. */
@Command(
        name = "follow",
        description = "Print messages, and what becomes of them, as it happens; until interrupted.",
        footer = {
            "",
            "A message is printed again when something about it changes, such as its delivery. When the daemon restarts,",
            "messages that arrived in the meantime are printed too.",
            "",
            "Examples:",
            "  weft-chat follow",
            "  weft-chat follow --json | jq -r 'select(.kind == \"message\") | .text'",
        })
final class FollowCommand extends ChatCommand {
    /** The most items in one response from the daemon. */
    private static final int MAX_MISSED = 500;

    private static final int MAX_KNOWN = 4 * MAX_MISSED;
    private static final int LOOKS_PER_SECOND = 2;
    private static final long LOOK_MILLIS = 1_000 / LOOKS_PER_SECOND;

    @Option(names = "--json", description = "Print one line of JSON for each item.")
    private boolean json;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "How long the daemon may be away (default: ${DEFAULT-VALUE}).")
    private int waitSeconds;

    /** Ids of the newest items that were there at the start, or were printed. */
    private final Set<String> known = new LinkedHashSet<>();

    @Override
    protected void run() throws Exception {
        DaemonClient daemon = daemon();
        BufferedReader events = open(daemon);
        for (JsonNode item : newest(daemon)) {
            know(item);
        }
        while (follow(events)) {
            daemon = awaitDaemon();
            events = open(daemon);
            for (JsonNode item : newest(daemon)) {
                if (!known.contains(item.path("id").asText())) {
                    print(item);
                }
            }
        }
    }

    private static BufferedReader open(DaemonClient daemon) throws DaemonException, InterruptedException {
        return new BufferedReader(new InputStreamReader(daemon.events(""), StandardCharsets.UTF_8));
    }

    private static JsonNode newest(DaemonClient daemon) throws DaemonException {
        return daemon.get("/v1/conversation", Map.of("limit", Integer.toString(MAX_MISSED)))
                .path("items");
    }

    /** Prints events until the stream ends; returns false when the output has been closed. */
    private boolean follow(BufferedReader events) throws IOException {
        try (events) {
            String event = "";
            for (String line = events.readLine(); line != null; line = events.readLine()) {
                if (line.startsWith("event: ")) {
                    event = line.substring(7);
                } else if (line.startsWith("data: ") && event.equals("item")) {
                    print(DaemonClient.parse(line.substring(6)));
                    if (out().checkError()) {
                        return false;
                    }
                }
            }
        } catch (JsonProcessingException e) {
            throw e;
        } catch (IOException e) {
            return true; // the daemon was killed
        }
        return true;
    }

    private void print(JsonNode item) {
        know(item);
        if (json || ItemLine.isShown(item)) {
            out().println(json ? item.toString() : ItemLine.of(item));
        }
    }

    private void know(JsonNode item) {
        String id = item.path("id").asText();
        known.remove(id);
        known.add(id);
        if (known.size() > MAX_KNOWN) {
            known.remove(known.iterator().next());
        }
    }

    /** Waits for the daemon, which may come back at a different address. */
    private DaemonClient awaitDaemon() throws InterruptedException {
        for (int look = 0; look < LOOKS_PER_SECOND * waitSeconds; look++) {
            Thread.sleep(LOOK_MILLIS);
            try {
                DaemonClient daemon = daemon();
                if (daemon.get("/v1/status", Map.of()).path("ready").asBoolean()) {
                    return daemon;
                }
            } catch (CliException | DaemonException e) {
                // It is not back yet.
            }
        }
        throw new CliException("the daemon closed the stream: restart it with 'weft-chat run'");
    }
}
