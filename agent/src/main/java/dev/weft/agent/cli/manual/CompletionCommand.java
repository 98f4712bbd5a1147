package dev.weft.agent.cli.manual;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.program.command.ShellCompletion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints a shell completion script. */
@Command(
        name = "completion",
        description = "Print a script that lets bash, zsh or fish complete the weft command.",
        footer = {
            "",
            "Examples:",
            "  weft completion bash > /etc/bash_completion.d/weft",
            "  source <(weft completion zsh)",
            "  weft completion fish > ~/.config/fish/completions/weft.fish",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class CompletionCommand extends WeftCommand {
    @Parameters(
            paramLabel = "SHELL",
            description = "bash, zsh or fish.",
            completionCandidates = ShellCompletion.Names.class)
    private ShellCompletion shell;

    @Override
    protected void run() {
        out().print(shell.script(commandLine().getParent()));
        out().flush(); // otherwise the last, partial buffer is never written
    }
}
