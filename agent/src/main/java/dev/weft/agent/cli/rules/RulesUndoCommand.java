package dev.weft.agent.cli.rules;

import dev.weft.agent.http.client.Api;
import dev.weft.agent.rules.RulesDraftJson;
import dev.weft.program.command.CliException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Signs an earlier version of the rules again. */
@Command(
        name = "undo",
        description = "Bring back the previous version of the rules, or an earlier one.",
        footer = {
            "",
            "It is signed as a new version, so a second undo takes back the first. During a trial, it ends the trial.",
            "",
            "Examples:",
            "  weft rules undo",
            "  weft rules undo --to 3fa2b1c0 --dry-run",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class RulesUndoCommand extends SigningCommand {
    @Option(names = "--to", paramLabel = "VERSION", description = "A version from 'weft rules log'.")
    private String version = "previous";

    @Override
    protected void run() {
        RulesDraftJson draft = ask(own.on(Api.rulesDraft()).with("restore", version));
        if (!draft.clashes().isEmpty()) {
            throw new CliException("several versions applied then, and they clash: choose one from '" + command()
                    + " rules log' with --to");
        }
        err().println("Going back to version " + draft.restores() + ".");
        sign(draft.text(), "version " + draft.restores(), draft.version());
    }
}
