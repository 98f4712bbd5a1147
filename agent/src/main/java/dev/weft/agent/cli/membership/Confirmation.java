package dev.weft.agent.cli.membership;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.weft.agent.cli.command.PreviewText;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.ConfirmationPrompt;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.json.PreviewJson;
import dev.weft.agent.http.json.PreviewRequestJson;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Terminal;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What every change of trust begins with: the same preview, and the same question. */
final class Confirmation {
    /** How an agent's answer begins if it does not know a route, rather than a name. */
    private static final String NO_SUCH_ROUTE = "there is nothing at ";

    @Option(names = "--dry-run", description = "Show what would change, and sign nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    /** Null until it is asked for, and if the running agent is too old to give one. */
    private @Nullable PreviewJson preview;

    private @Nullable Predicate<PreviewJson> needsYes;
    private String whyYes = "";

    boolean isDryRun() {
        return dryRun;
    }

    /** Has {@link #ask} refuse an unattended run for this reason, if the preview is unknown or passes the test. */
    void requireYes(Predicate<PreviewJson> when, String reason) {
        needsYes = when;
        whyYes = reason;
    }

    /** Whether nobody is there to ask, and the script has not said {@code --yes} either. */
    boolean isUnattended() {
        return !yes && !dryRun && !Terminal.is(Terminal.INPUT);
    }

    @Nullable
    PreviewJson preview() {
        return preview;
    }

    /**
     * Shows what would change, and on a terminal asks whether to go on.
     *
     * @param json turns the preview into the output of {@code --dry-run --json}; null without {@code --json}
     * @return false after a dry run
     * @throws CliException if the answer is no
     */
    boolean ask(
            WeftCommand command,
            PreviewRequestJson request,
            String question,
            @Nullable Function<PreviewJson, Object> json) {
        return ask(command, agent -> agent.post("/v1/previews", request, PreviewJson.class), question, json);
    }

    /** The same for a change that has a route of its own for its preview. */
    boolean ask(
            WeftCommand command,
            Function<AgentClient, PreviewJson> request,
            String question,
            @Nullable Function<PreviewJson, Object> json) {
        preview = fetch(command, request);
        if (needsYes != null && isUnattended() && (preview == null || needsYes.test(preview))) {
            throw new CliException("nothing was done: without a terminal, this needs --yes, because " + whyYes + ".\n"
                    + text("It would do this: " + question));
        } else if (dryRun) {
            if (preview == null) {
                throw new CliException(
                        "the running agent is of an earlier version, and cannot show what would change: run 'weft restart'");
            } else if (json != null) {
                command.printJson(json.apply(preview));
            } else {
                command.out().println(text(question) + "\nNothing was signed.");
            }
        } else if (yes || !Terminal.is(Terminal.INPUT)) {
            command.err().println(text(question));
            command.err().flush();
        } else {
            PreviewJson shown;
            String again = "";
            do {
                shown = preview;
                ConfirmationPrompt.ask(command.weft().input(), command.err(), again + text(question));
                preview = fetch(command, request);
                again = "The network has changed meanwhile, so nothing is signed yet.\n";
            } while (!Objects.equals(shown, preview));
        }
        return !dryRun;
    }

    /** Null if the running agent is too old to give this preview. */
    static @Nullable PreviewJson fetch(WeftCommand command, Function<AgentClient, PreviewJson> request) {
        try {
            return command.ask(request);
        } catch (RefusedException e) {
            if (e.status() == 404 && String.valueOf(e.getMessage()).startsWith(NO_SUCH_ROUTE)) {
                return null;
            }
            throw e;
        }
    }

    private String text(String question) {
        return preview == null
                ? question + "\nThe running agent is of an earlier version, and cannot show what would change."
                : PreviewText.of(question, preview);
    }

    /** A command's JSON output with the field {@code changes} added. */
    Object addTo(Object answer) {
        return new Output(answer, preview == null ? null : preview.changes());
    }

    /** See {@link #addTo}. */
    record Output(@JsonUnwrapped Object answer, @Nullable List<PreviewJson.ChangeJson> changes) {}
}
