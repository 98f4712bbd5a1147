package dev.weft.agent.cli.rules;

import dev.weft.agent.rules.edit.Remarks;
import dev.weft.program.command.CliException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Signs access rules. */
@Command(
        name = "apply",
        description = "Sign rules: they replace this machine's or, on an owner, the network's.",
        footer = {
            "",
            "On a terminal it asks first if somebody gains access, or if the file undoes what somebody else has changed.",
            "Without a terminal it warns. A file without rules is refused, unless it says 'default allow'.",
            "",
            "Waits up to 5 s for the members to confirm, and names those that have not. On trial, the rules lapse by",
            "themselves on each machine, even one that is cut off or whose agent is stopped.",
            "",
            "Examples:",
            "  weft rules apply --trial 5m office.rules",
            "  weft rules apply --merge saved.rules",
            "  weft rules apply --if-nobody-gains --yes office.rules",
            "  echo default allow | weft rules apply -",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class RulesApplyCommand extends SigningCommand {
    @Mixin
    private RulesInput input;

    @Option(
            names = "--merge",
            description = "For a file saved from 'weft rules': keep what has been signed since, and leave out a trial.")
    private boolean merge;

    @Override
    protected void run() {
        String text = input.text(this);
        if (merge && !Remarks.namesVersion(text)) {
            throw new CliException(input.name()
                    + " does not say which version it was edited from, so it cannot be merged: begin with the output of '"
                    + command() + " rules'");
        }
        sign(text, input.name(), null);
    }

    @Override
    boolean alwaysAsks() {
        return false;
    }

    @Override
    boolean alwaysMerges() {
        return merge;
    }

    @Override
    String editArgument() {
        return " FILE";
    }
}
