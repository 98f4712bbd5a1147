package dev.weft.agent.cli.command;

import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.json.PreviewJson;
import dev.weft.program.command.CliException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a change of trust that is made without asking. */
public final class DryRunOptions {
    @Option(names = "--dry-run", description = "Show what would change, and sign nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Accepted as by every change of trust; this one asks nothing.")
    boolean yes;

    public boolean isGiven() {
        return dryRun;
    }

    /**
     * Shows what a request would change.
     *
     * @param path that of the request itself
     * @param body null for a {@code DELETE}
     */
    public void show(WeftCommand command, String question, boolean json, String path, @Nullable Object body) {
        preview(command, question, json, path, body);
    }

    /** The same for a command with options of its own. */
    public static void preview(WeftCommand command, String question, boolean json, String path, @Nullable Object body) {
        String preview = path.replaceFirst("^/v1", "/v1/previews");
        Function<AgentClient, PreviewJson> request = body == null
                ? agent -> agent.delete(preview, PreviewJson.class)
                : agent -> agent.post(preview, body, PreviewJson.class);
        try {
            PreviewJson changes = command.ask(request);
            if (json) {
                command.printJson(changes);
            } else {
                command.out().println(PreviewText.of(question, changes) + "\nNothing was signed.");
            }
        } catch (RefusedException e) {
            if (e.status() == 404 && String.valueOf(e.getMessage()).startsWith("there is nothing at")) {
                throw new CliException(
                        "the running agent is of an earlier version, and cannot show what would change: run 'weft restart'",
                        e);
            }
            throw e;
        }
    }
}
