package dev.weft.agent.cli.command;

import dev.weft.agent.http.client.Call;
import dev.weft.program.command.Terminal;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** A command that signs a decision, which it does with {@link #propose}. */
public abstract class DecidingCommand extends WeftCommand {
    @Option(names = "--dry-run", description = "Show what would change, and sign nothing.")
    protected boolean dryRun;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    protected boolean yes;

    @Option(names = "--override", description = "Sign even if that breaks an expect line of the rules.")
    protected boolean override;

    @Option(names = "--json", description = "Print JSON.")
    protected boolean json;

    /** @param heading what is about to be done, as a sentence */
    public final <T> Proposal<T> propose(String heading, Call<T> call) {
        return propose(heading, () -> call);
    }

    /** For a request that changes while a question stands. */
    public final <T> Proposal<T> propose(String heading, Supplier<Call<T>> call) {
        return new Proposal<>(this, heading, call);
    }

    /** Whether nobody is there to ask, and the script has not said {@code --yes} either. */
    public final boolean isUnattended() {
        return !yes && !dryRun && !Terminal.is(Terminal.INPUT);
    }
}
