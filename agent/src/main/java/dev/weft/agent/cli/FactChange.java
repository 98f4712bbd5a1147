package dev.weft.agent.cli;

import dev.weft.agent.cli.command.DryRunOptions;
import dev.weft.agent.cli.command.OutputOptions;
import dev.weft.agent.cli.command.WeftCommand;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** A command that changes one of the owners' facts without asking, or shows what that would change. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
abstract class FactChange extends WeftCommand {
    @Mixin
    OutputOptions output;

    @Mixin
    private DryRunOptions dryRun;

    /**
     * @param body null for a {@code DELETE}
     * @return the agent's answer; empty after a preview
     */
    final <T> Optional<T> decide(String question, String path, @Nullable Object body, Class<T> answer) {
        if (dryRun.isGiven()) {
            dryRun.show(this, question, output.isJson(), path, body);
            return Optional.empty();
        }
        return Optional.of(ask(agent -> body == null ? agent.delete(path, answer) : agent.post(path, body, answer)));
    }

    static void printNotes(List<String> notes, WeftCommand command) {
        notes.forEach(note -> command.out().println("Note: " + note + "."));
    }
}
