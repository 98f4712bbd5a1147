package dev.weft.lab.command;

import dev.weft.lab.LabDown;
import dev.weft.lab.Removal;
import dev.weft.lab.Requirements;
import dev.weft.lab.observe.Observation;
import dev.weft.lab.observe.ObservedPage;
import dev.weft.lab.observe.Observer;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.Launcher;
import dev.weft.program.command.ExitCode;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Injects failures into a mesh and records how it behaves. */
@Command(
        name = "observe",
        description = {
            "Let a five-node mesh and its chat go through the failures that matter, and write down what each node showed.",
            "Fails when that differs from what Weft promises. Takes some minutes.",
        },
        footer = {
            "",
            "Uses a lab of its own named 'observe'; an earlier one is removed first. Without --output, the page is",
            "printed. Runs differ only in their timings and the order of log lines.",
            "",
            "Examples:",
            "  weft lab observe",
            "  weft lab observe --output observed.md",
            "  weft lab observe --output observed.md --check",
            "  weft lab observe --json",
        })
final class ObserveVerb extends LabVerb {
    @Option(names = "--output", paramLabel = "FILE", description = "Write the page into this file.")
    private @Nullable Path output;

    @Option(names = "--check", description = "Leave the file unchanged, and fail if this run's results differ from it.")
    private boolean check;

    @Option(names = "--json", description = "Print all that was seen as JSON.")
    private boolean json;

    @Override
    int run() {
        Path file = output;
        if (check && (file == null || !Files.isReadable(file))) {
            throw LabException.wrongUsage("--check compares with a page: name one with --output");
        }
        Requirements.check();
        LabFolder folder = LabFolder.of("observe");
        LabDown.run(folder);
        Thread cleaner = new Thread(() -> new Removal(folder).run(), "observe-cleaner");
        Runtime.getRuntime().addShutdownHook(cleaner);
        Observation observation;
        try {
            observation = Observer.observe(folder, commandHere(), this::printProgress);
        } finally {
            if (Runtime.getRuntime().removeShutdownHook(cleaner)) {
                LabDown.run(folder);
            }
        }
        if (json) {
            out().println(Json.pretty(observation));
        }
        boolean isSame = report(ObservedPage.of(observation), file);
        observation
                .differences()
                .forEach(finding ->
                        err().println("differs from \"%s\": %s".formatted(finding.promise(), finding.seen())));
        return observation.differences().isEmpty() && isSame ? ExitCode.DONE : ExitCode.FAILED;
    }

    private static String commandHere() {
        String lab = Launcher.find().labCommand();
        return lab.startsWith("./run") ? "./run observe" : lab + " observe";
    }

    private void printProgress(String line) {
        err().println(Deadline.timeOfDay() + "  " + line);
        err().flush();
    }

    /** Writes, prints or compares the page; returns false if its story differs from the existing file's. */
    private boolean report(String page, @Nullable Path file) {
        try {
            if (file == null) {
                if (!json) {
                    out().print(page);
                }
                return true;
            }
            if (!check) {
                Files.writeString(file, page);
                err().println("Wrote " + file);
                return true;
            }
            boolean isSame = ObservedPage.story(page).equals(ObservedPage.story(Files.readString(file)));
            err().println(file
                    + (isSame ? " tells the same story" : " differs from this run: regenerate it without --check"));
            return isSame;
        } catch (IOException e) {
            throw new LabException("cannot use %s: %s".formatted(file, e), e);
        }
    }
}
