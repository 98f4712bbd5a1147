package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.chat.cli.text.ItemLine;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.terminal.DaemonException;
import dev.weft.chat.terminal.model.Item;
import dev.weft.program.client.EventReader;
import dev.weft.program.client.EventReader.Event;
import dev.weft.program.command.CliException;
import dev.weft.program.json.Json;
import dev.weft.program.json.MalformedJsonException;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Prints items as they arrive, including those missed while the daemon restarted. */
@Command(
        name = "follow",
        description = "Print messages as they arrive or change, until interrupted.",
        footer = {
            "",
            "A message is printed again when something about it changes, such as its delivery. When the daemon restarts,",
            "all messages that arrived in the meantime are printed too.",
            "",
            "Examples:",
            "  weft-chat follow",
            "  weft-chat follow --json | jq -r 'select(.kind == \"message\") | .text'",
        })
final class FollowCommand extends ChatCommand {
    /** The most items in one response from the daemon. */
    private static final int PAGE_ITEMS = 500;

    private static final int MAX_UNNUMBERED = 100_000;
    private static final long UNKNOWN = -1;
    private static final int POLLS_PER_SECOND = 2;
    private static final long POLL_MILLIS = 1_000 / POLLS_PER_SECOND;

    @Option(names = "--json", description = "Print one line of JSON for each item.")
    private boolean json;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "How long the daemon may be away (default: ${DEFAULT-VALUE}).")
    private int waitSeconds;

    /** The arrival number up to which all items were printed, or were there at the start. */
    private long arrival = UNKNOWN;

    /** Ids of the gaps and room changes that need no printing; they have no arrival number. */
    private Set<String> unnumbered = new HashSet<>();

    /** The newest items of the last catch-up, which the stream may repeat. */
    private final Set<JsonNode> caughtUp = new LinkedHashSet<>();

    @Override
    protected void run() throws Exception {
        DaemonClient daemon = daemon();
        catchUp(daemon);
        while (true) {
            // The stream is opened first, so that nothing falls between the two.
            InputStream events = daemon.events("");
            catchUp(daemon);
            if (!follow(events)) {
                return;
            }
            daemon = awaitDaemon();
        }
    }

    /** Prints all that arrived since the last item. The first call only finds out where to start. */
    private void catchUp(DaemonClient daemon) throws DaemonException {
        boolean isStart = arrival == UNKNOWN;
        Set<String> present = new HashSet<>();
        JsonNode page;
        do {
            page = daemon.get(
                    "/v1/arrivals",
                    Map.of("after", isStart ? "" : Long.toString(arrival), "limit", Integer.toString(PAGE_ITEMS)));
            for (JsonNode item : page.path("items")) {
                String id = item.path("id").asString();
                if (!isStart && !unnumbered.contains(id)) {
                    printMissed(daemon, item);
                }
                if (!item.has("arrival")) {
                    present.add(id);
                }
            }
            arrival = page.path("last").asLong();
        } while (page.path("more").asBoolean());
        unnumbered = present;
    }

    private void printMissed(DaemonClient daemon, JsonNode item) throws DaemonException {
        print(item);
        caughtUp.add(item);
        if (caughtUp.size() > PAGE_ITEMS) {
            caughtUp.remove(caughtUp.iterator().next());
        }
        String changed = item.at("/operation/target").asString();
        if (!changed.isEmpty()) {
            print(daemon.explain(changed).path("item"));
        }
    }

    /** Prints events until the stream ends; returns false when the output has been closed. */
    private boolean follow(InputStream stream) throws IOException {
        try (stream) {
            EventReader events = new EventReader(stream, "the daemon");
            for (Event event = events.next(); event != null; event = events.next()) {
                if (event.name().equals("item")) {
                    noteArrival(Json.tree(event.data()));
                    if (out().checkError()) {
                        return false;
                    }
                }
            }
        } catch (MalformedJsonException e) {
            throw e;
        } catch (IOException e) {
            return true; // the daemon was killed
        }
        return true;
    }

    private void noteArrival(JsonNode item) {
        if (item.has("arrival")) {
            arrival = Math.max(arrival, item.path("arrival").asLong());
        } else if (unnumbered.size() < MAX_UNNUMBERED) {
            unnumbered.add(item.path("id").asString());
        }
        if (!caughtUp.remove(item)) {
            print(item);
        }
    }

    private void print(JsonNode item) {
        if (json || !Item.isAddition(item)) {
            out().println(json ? item.toString() : ItemLine.of(item));
        }
    }

    /** Waits for the daemon, which may come back at a different address. */
    private DaemonClient awaitDaemon() throws InterruptedException {
        for (int poll = 0; poll < POLLS_PER_SECOND * waitSeconds; poll++) {
            Thread.sleep(POLL_MILLIS);
            try {
                DaemonClient daemon = daemon();
                if (daemon.get("/v1/status").path("ready").asBoolean()) {
                    return daemon;
                }
            } catch (CliException | DaemonException e) {
                // It is not back yet.
            }
        }
        throw new CliException("the daemon closed the stream: restart it with 'weft-chat run'");
    }
}
