package dev.weft.lab.command;

import dev.weft.lab.LabDown;
import dev.weft.lab.Removal;
import dev.weft.lab.Requirements;
import dev.weft.lab.demo.Demo;
import dev.weft.lab.demo.PlanesDemo;
import dev.weft.lab.demo.StepPrinter;
import dev.weft.lab.process.LabFolder;
import dev.weft.program.command.ExitCode;
import java.nio.file.Files;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Option;

/** Runs the demo on a small mesh. */
@Command(
        name = "demo",
        description =
                "A three-node mesh and its chat, from the first join to the last leave; every step is checked and timed.",
        footer = {
            "",
            "Uses a lab of its own named 'demo'; an earlier one is removed first.",
            "",
            "Examples:",
            "  weft lab demo",
            "  weft lab demo --planes",
            "  weft lab demo --keep",
        })
final class DemoVerb extends LabVerb {
    @Option(names = "--keep", description = "Leave the lab up to look around.")
    private boolean keep;

    @Option(
            names = "--planes",
            description =
                    "Another story: a network changes from a coordinator to the decentralized control plane and back.")
    private boolean planes;

    @Override
    int run() {
        Requirements.check();
        LabFolder folder = LabFolder.of("demo");
        if (Files.exists(folder.path())) {
            LabDown.run(folder);
            out().println("An earlier demo's lab was taken away.");
        }
        StepPrinter story = new StepPrinter(out(), Ansi.AUTO);
        Thread cleaner = new Thread(() -> new Removal(folder).run(), "demo-cleaner");
        Runtime.getRuntime().addShutdownHook(cleaner);
        boolean completed = false;
        try {
            if (planes) {
                new PlanesDemo(folder, story).run();
            } else {
                new Demo(folder, story).run();
            }
            completed = true;
        } catch (StepPrinter.Failed e) {
            out().println();
            err().println("weft lab demo: failed at " + e.getMessage());
        } finally {
            end(folder, cleaner);
        }
        if (completed) {
            story.table();
        }
        if (keep && Files.exists(folder.path())) {
            printNextSteps(folder);
        }
        return completed ? ExitCode.DONE : ExitCode.FAILED;
    }

    private void end(LabFolder folder, Thread cleaner) {
        if (Runtime.getRuntime().removeShutdownHook(cleaner) && !keep && Files.exists(folder.path())) {
            LabDown.run(folder);
        }
    }

    private void printNextSteps(LabFolder folder) {
        out().println("The lab is still up. Look around:");
        for (String verb : new String[] {"status", "exec node1 -- weft members", "exec node3 -- wg show wg0", "down"}) {
            int blank = verb.indexOf(' ');
            String first = blank < 0 ? verb : verb.substring(0, blank);
            String rest = blank < 0 ? "" : verb.substring(blank);
            out().println("  " + commandFor(folder, first) + rest);
        }
    }
}
