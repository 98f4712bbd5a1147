package dev.weft.chat.cli;

import dev.weft.chat.cli.command.ChatCommand;
import dev.weft.program.command.ShellCompletion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints a shell completion script. */
@Command(
        name = "completion",
        description = "Print a script that lets bash, zsh or fish complete the weft-chat command.",
        footer = {
            "",
            "Examples:",
            "  weft-chat completion bash > /etc/bash_completion.d/weft-chat",
            "  source <(weft-chat completion zsh)",
            "  weft-chat completion fish > ~/.config/fish/completions/weft-chat.fish",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class CompletionCommand extends ChatCommand {
    @Parameters(
            paramLabel = "SHELL",
            description = "bash, zsh or fish.",
            completionCandidates = ShellCompletion.Names.class)
    private ShellCompletion shell;

    @Spec
    private CommandSpec spec;

    @Override
    protected void run() {
        out().print(shell.script(spec.parent().commandLine()));
        out().flush(); // otherwise the last partial buffer is never written
    }
}
