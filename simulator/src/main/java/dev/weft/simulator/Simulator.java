package dev.weft.simulator;

import dev.weft.simulator.chat.ChatReport;
import dev.weft.simulator.chat.ChatSeedRunner;
import dev.weft.simulator.engine.ManySeeds;
import dev.weft.simulator.engine.RunReport;
import dev.weft.simulator.mesh.SeedRunner;
import dev.weft.simulator.mesh.SimulationReport;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code ./run simulate}: runs seeds of one simulator and prints what happened. */
@Command(
        name = "./run simulate",
        sortOptions = false,
        usageHelpWidth = 110,
        description =
                "Runs many nodes in virtual time, injects faults drawn from each seed, and checks the invariants.",
        footer = {
            "",
            "Examples:",
            "  ./run simulate mesh --seeds 300",
            "  ./run simulate chat --seed 4711 --verbose",
            "  ./run simulate mesh --seeds 50 --traces > before.txt    # must not change in a refactoring"
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
public final class Simulator implements Callable<Integer> {
    private static final int MAX_SEEDS = 100_000;

    enum Kind {
        MESH,
        CHAT
    }

    @Spec
    CommandLine.Model.CommandSpec spec;

    @Parameters(paramLabel = "mesh|chat", description = "The protocol to simulate: membership, or the chat.")
    Kind kind;

    @Option(names = "--seed", paramLabel = "N", description = "The first seed (default: 1).")
    long firstSeed = 1;

    @Option(names = "--seeds", paramLabel = "N", description = "The number of seeds (default: 1).")
    int seeds = 1;

    @Option(names = "--verbose", description = "Print the events of a single seed.")
    boolean verbose;

    @Option(names = "--traces", description = "Print a hash of each seed's events instead of the summary.")
    boolean traces;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    /** Exits with 1 if a seed breaks an invariant, and with 2 on wrong usage. */
    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return new CommandLine(new Simulator()).setCaseInsensitiveEnumValuesAllowed(true);
    }

    @Override
    public Integer call() throws InterruptedException {
        if (seeds < 1 || seeds > MAX_SEEDS) {
            throw new ParameterException(spec.commandLine(), "--seeds must be between 1 and " + MAX_SEEDS);
        }
        if (verbose) {
            if (seeds > 1) {
                throw new ParameterException(spec.commandLine(), "--verbose shows a single seed: leave out --seeds");
            }
            System.setProperty("simulator.verbose", "true");
        }
        return switch (kind) {
            case MESH -> run(SeedRunner::run, new SimulationReport());
            case CHAT -> run(ChatSeedRunner::run, new ChatReport());
        };
    }

    private <R extends RunReport<R>> int run(LongFunction<R> simulation, R total) throws InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        long[] chosen =
                LongStream.range(0, seeds).map(index -> firstSeed + index).toArray();
        try {
            new ManySeeds<>("simulator", seed -> Map.entry(seed, simulation.apply(seed))).run(chosen, run -> {
                total.add(run.getValue());
                if (traces) {
                    out.printf("%d %016x%n", run.getKey(), run.getValue().trace());
                }
            });
        } catch (AssertionError failed) {
            // ManySeeds has printed each failure.
            return CommandLine.ExitCode.SOFTWARE;
        }
        if (!traces) {
            out.println(total);
        }
        return CommandLine.ExitCode.OK;
    }
}
