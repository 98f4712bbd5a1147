package dev.weft.bench;

import dev.weft.lab.process.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Base class for benches: the JSON output option, help and the exit code. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
public abstract class BenchCommand implements Callable<Integer> {
    @Spec
    private CommandLine.Model.CommandSpec spec;

    @Option(names = "--json", paramLabel = "FILE", description = "Write the figures there, too.", order = 100)
    protected @Nullable Path json;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.",
            order = 101)
    boolean help;

    /** Fails with a usage error unless the condition holds. */
    protected final void require(boolean isGood, String what) {
        if (!isGood) {
            throw new ParameterException(spec.commandLine(), what);
        }
    }

    /** Waits while the measured system keeps running. */
    protected static void rest(Duration duration) {
        long end = System.nanoTime() + duration.toNanos();
        Deadline.of(duration.plusSeconds(1)).until(() -> System.nanoTime() >= end);
    }

    /** Writes the JSON file if requested, and returns an exit code that says whether all limits were met. */
    protected final int end(Figures figures, Map<String, Object> about) throws IOException {
        if (json != null) {
            figures.writeJson(json, about);
        }
        return figures.areWithinLimits() ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }
}
