package dev.weft.agent.os;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Notices when this process can start no program at all, which only a new process can cure. That happens when Java is
 * updated under it, for example.
 */
public final class SpawnWatch implements CommandRunner {
    private static final List<String> HARMLESS = List.of("ip", "-Version");

    private final CommandRunner runner;
    private final CompletableFuture<String> failure = new CompletableFuture<>();

    public SpawnWatch(CommandRunner runner) {
        this.runner = runner;
    }

    /** Completes with the reason once no program can be started. */
    public CompletableFuture<String> failure() {
        return failure;
    }

    @Override
    public String run(List<String> command, String input) {
        try {
            return runner.run(command, input);
        } catch (CommandException e) {
            if (e.isNotStarted() && !canStartProgram()) {
                failure.complete("this agent can no longer start programs, as happens when Java is updated, and ends so"
                        + " that it is started again: " + e.getMessage());
            }
            throw e;
        }
    }

    private boolean canStartProgram() {
        try {
            runner.run(HARMLESS);
            return true;
        } catch (CommandException e) {
            return !e.isNotStarted();
        }
    }

    @Override
    public boolean has(String program) {
        return runner.has(program);
    }
}
