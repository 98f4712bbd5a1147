package dev.weft.lab.demo;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import picocli.CommandLine.Help.Ansi;

/** Prints a demo's steps as they run, and records how long each took. */
public final class StepPrinter {
    private final PrintWriter out;
    private final Ansi ansi;
    private final List<Fact> facts = new ArrayList<>();
    private int step;

    /** A line of the table at the end. */
    private record Fact(String what, String figure) {}

    public StepPrinter(PrintWriter out, Ansi ansi) {
        this.out = out;
        this.ansi = ansi;
    }

    /** Thrown when a step fails and the demo cannot continue. */
    public static final class Failed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Failed(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** Runs one step, printing its title and then the action's result. */
    void step(String title, Supplier<String> action) {
        step++;
        Deadline clock = Deadline.unlimited();
        out.println(ansi.string("@|bold %s  %2d  %s|@".formatted(Deadline.timeOfDay(), step, title)));
        out.flush();
        try {
            String seen = action.get();
            out.println(ansi.string(
                    "              @|green ok|@ %s @|faint (%s)|@".formatted(seen, seconds(clock.elapsedMillis()))));
            out.flush();
        } catch (RuntimeException e) {
            out.println(ansi.string("              @|red FAILED|@ after " + seconds(clock.elapsedMillis())));
            out.flush();
            throw new Failed("step %d (%s): %s".formatted(step, title, e.getMessage()), e);
        }
    }

    /** Prints a note within a step. */
    void note(String text) {
        out.println(ansi.string("              @|faint %s|@".formatted(text)));
        out.flush();
    }

    /** Waits for a condition that must hold within the limit, and returns the elapsed milliseconds. */
    static long within(Duration limit, String what, BooleanSupplier condition) {
        Deadline clock = Deadline.of(limit);
        if (!clock.until(condition)) {
            throw new LabException("not within %d s: %s".formatted(limit.toSeconds(), what));
        }
        return clock.elapsedMillis();
    }

    static void check(boolean held, String complaint) {
        if (!held) {
            throw new LabException(complaint);
        }
    }

    void fact(String what, long millis) {
        facts.add(new Fact(what, seconds(millis)));
    }

    void fact(String what, String figure) {
        facts.add(new Fact(what, figure));
    }

    public void table() {
        int width = facts.stream().mapToInt(fact -> fact.what().length()).max().orElse(0);
        out.println();
        for (Fact fact : facts) {
            out.println("  %s%s  %10s"
                    .formatted(fact.what(), ".".repeat(width + 2 - fact.what().length()), fact.figure()));
        }
        out.println();
        out.flush();
    }

    static String seconds(long millis) {
        return "%.2f s".formatted(millis / 1000.0);
    }
}
