package dev.weft.bench.lab;

import dev.weft.bench.ProcessUse;
import dev.weft.chat.browser.Browser;
import dev.weft.lab.Lab;
import dev.weft.lab.LabDown;
import dev.weft.lab.LabUp;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./run bench page}: runs inside namespaces created by {@code ./run}. */
@Command(
        name = "./run bench page",
        description = "Measures what an agent spends while a browser shows its page, and while none does.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
final class PageBench extends MeshBench {
    private static final int MAX_RUNS = 100;
    private static final int MAX_REST_SECONDS = 600;
    private static final Duration SETTLE = Duration.ofSeconds(30);

    @Option(
            names = "--runs",
            defaultValue = "3",
            description = "How often the page is opened and left (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--rest",
            defaultValue = "30",
            description = "Seconds that each is measured for (default: ${DEFAULT-VALUE}).")
    private int restSeconds;

    /** PID of a control agent whose page is never opened. Growth that also occurs there is not caused by the page. */
    private long unseen;

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(new CommandLine(new PageBench()).execute(arguments));
    }

    @Override
    protected void measure() throws IOException {
        require(runs >= 1 && runs <= MAX_RUNS, "--runs takes 1 to " + MAX_RUNS);
        require(restSeconds >= 1 && restSeconds <= MAX_REST_SECONDS, "--rest takes 1 to " + MAX_REST_SECONDS);
        LabFolder place = LabFolder.of("bench");
        Lab lab = LabUp.run(place, nodes, System.err::println);
        try (Browser browser = Browser.start(folder, lab.environment(), lab.inNode(1, List.of()))) {
            long agent = Objects.requireNonNull(lab.node(1).agent()).pid();
            unseen = Objects.requireNonNull(lab.node(2).agent()).pid();
            rest(SETTLE);
            measure(agent, "never", "no page was opened yet");
            for (int run = 1; run <= runs; run++) {
                System.err.println("page " + run + " of " + runs);
                browser.open(address(lab));
                browser.awaitText("#headline", "No problems");
                measure(agent, "open", "a browser shows the page");
                browser.open("about:blank");
                measure(agent, "closed", "it was closed again");
            }
        } finally {
            LabDown.run(place);
        }
    }

    @Override
    protected Map<String, Object> settings() {
        return Map.of("runs", runs, "restSeconds", restSeconds);
    }

    private static String address(Lab lab) {
        LabTool.Outcome outcome = lab.attempt(1, List.of("weft", "page"));
        if (outcome.exitCode() != 0) {
            throw new LabException("'weft page' in node1: " + outcome.errors().strip());
        }
        return outcome.output().strip();
    }

    private void measure(long agent, String key, String when) {
        double unseenBefore = ProcessUse.cpuSecondsWithChildren(unseen);
        double before = ProcessUse.cpuSecondsWithChildren(agent);
        long start = System.nanoTime();
        rest(Duration.ofSeconds(restSeconds));
        double seconds = (System.nanoTime() - start) / 1e9;
        double percent = 100 * (ProcessUse.cpuSecondsWithChildren(agent) - before) / seconds;
        figures.add(key + "CpuPercent", when + ": CPU, % of a core", 2, percent);
        figures.add(
                key + "Megabytes", when + ": resident memory, million bytes", 1, ProcessUse.residentMegabytes(agent));
        figures.add(key + "PrivateMegabytes", when + ": of that, private", 1, ProcessUse.privateMegabytes(agent));
        figures.add(
                key + "UnseenCpuPercent",
                "    another agent meanwhile, whose page nobody opens: CPU",
                2,
                100 * (ProcessUse.cpuSecondsWithChildren(unseen) - unseenBefore) / seconds);
        figures.add(key + "UnseenMegabytes", "    its resident memory", 1, ProcessUse.residentMegabytes(unseen));
        figures.add(key + "UnseenPrivateMegabytes", "    of that, private", 1, ProcessUse.privateMegabytes(unseen));
    }
}
