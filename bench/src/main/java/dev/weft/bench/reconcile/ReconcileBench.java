package dev.weft.bench.reconcile;

import dev.weft.agent.finding.Health;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.machine.WgInput;
import dev.weft.agent.reconcile.ReconcilePass;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.bench.BenchCommand;
import dev.weft.bench.Figures;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./run bench reconcile}: runs inside namespaces created by {@code ./run}. */
@Command(
        name = "./run bench reconcile",
        description = "Measures how an interface with many peers is brought to what the membership says, beside"
                + " wg syncconf with the same peers.",
        sortOptions = false)
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
final class ReconcileBench extends BenchCommand {
    private static final int MAX_PEERS = 5_000;
    private static final int MAX_RUNS = 100;
    /**
     * Enough passes to outlast the retry interval of peers without a session, so that the cost of their retries is
     * included.
     */
    private static final int QUIET_PASSES = 1_000;

    private static final double MAX_FIRST_PROCESSES = 4;
    private static final double MAX_QUIET_PROCESSES = 2;

    /** Limit relative to {@code wg syncconf} in the same run, which neither checks for drift nor reads back. */
    private static final double MAX_QUIET_RATIO = 1;

    private static final double MAX_ALL_PEERS_RATIO = 2;

    /**
     * A newcomer's first ping waits for this, and most of its two seconds belong to its own start. A ratio would mainly
     * count reads: a pass that changes a peer reads them all three times, and {@code wg syncconf} once.
     */
    private static final double MAX_ONE_PEER_MILLIS = 250;

    @Parameters(hidden = true, description = "An empty folder.")
    private Path folder;

    @Option(names = "--peers", defaultValue = "500", description = "How many peers (default: ${DEFAULT-VALUE}).")
    private int peers;

    @Option(
            names = "--runs",
            defaultValue = "5",
            description = "How often all is measured (default: ${DEFAULT-VALUE}).")
    private int runs;

    private final Figures figures = new Figures();
    private final CountingRunner runner = new CountingRunner(ProcessRunner.local());

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.exit(new CommandLine(new ReconcileBench()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException {
        require(peers >= 1 && peers <= MAX_PEERS, "--peers takes 1 to " + MAX_PEERS);
        require(runs >= 1 && runs <= MAX_RUNS, "--runs takes 1 to " + MAX_RUNS);
        ManyPeers many = new ManyPeers(folder, peers);
        // Warm up the JVM once: class loading and compilation are not part of a pass.
        measure(many, new Figures());
        for (int run = 1; run <= runs; run++) {
            System.err.println("run " + run + " of " + runs);
            measure(many, figures);
        }
        figures.compare("quietMillis", "syncQuietMillis", 50, "nothing to do, times wg syncconf", MAX_QUIET_RATIO);
        figures.compare("quietMillis", "syncQuietMillis", 99, "  p99", MAX_QUIET_RATIO);
        figures.compare("peersMillis", "syncFirstMillis", 50, "all peers, times wg syncconf", MAX_ALL_PEERS_RATIO);
        figures.compare("addMillis", "syncAddMillis", 50, "one peer more, times wg syncconf", null);
        System.out.println();
        figures.table().forEach(System.out::println);
        System.out.println();
        System.out.println("nothing to do, ms:  " + figures.spread("quietMillis"));
        System.out.println("    wg syncconf, ms:  " + figures.spread("syncQuietMillis"));
        System.out.println();
        System.out.println(
                peers + " peers; wg syncconf is given an interface that exists, with its key, and sets peers only");
        return end(figures, Map.of("peers", peers, "runs", runs));
    }

    private void measure(ManyPeers many, Figures into) throws IOException {
        Machine machine = Machine.local(runner);
        try (FarEnds far = new FarEnds(folder, many)) {
            ReconcilePass reconcilePass = new ReconcilePass(
                    machine, Worlds.settings(many.config()), new Health(), new SteadyTime(Clock.system()));
            first(reconcilePass, many.snapshot(peers), into);
            quiet(reconcilePass, many.snapshot(peers), into);
            addOne(reconcilePass, many, far, into);
            reconcilePass.tearDown(many.snapshot(0));
        }
        peersOnly(machine, many, into);
        syncconf(many, into);
    }

    /** Measures the same task that {@code wg syncconf} performs. */
    private void peersOnly(Machine machine, ManyPeers many, Figures into) {
        ReconcilePass reconcilePass = new ReconcilePass(
                machine, Worlds.settings(many.config()), new Health(), new SteadyTime(Clock.system()));
        reconcilePass.check(many.snapshot(0));
        reconcilePass.pass(many.snapshot(0));
        Snapshot all = many.snapshot(peers);
        into.add("peersMillis", "all peers, to an interface that exists: ms", 0, timed(() -> reconcilePass.pass(all)));
        reconcilePass.tearDown(all);
    }

    private void first(ReconcilePass reconcilePass, Snapshot snapshot, Figures into) {
        double millis = timed(() -> {
            reconcilePass.check(snapshot);
            reconcilePass.pass(snapshot);
        });
        into.add("firstMillis", "first apply, from nothing: ms", 0, millis);
        into.add("firstProcesses", "first apply, from nothing: processes", 0, MAX_FIRST_PROCESSES, runner.count());
    }

    private void quiet(ReconcilePass reconcilePass, Snapshot snapshot, Figures into) {
        for (int pass = 0; pass < QUIET_PASSES; pass++) {
            double millis = timed(() -> reconcilePass.pass(snapshot));
            into.add("quietMillis", "pass with nothing to do: ms", 1, millis);
            into.add("quietProcesses", "pass with nothing to do: processes", 0, MAX_QUIET_PROCESSES, runner.count());
        }
    }

    private void addOne(ReconcilePass reconcilePass, ManyPeers many, FarEnds far, Figures into) {
        far.awaitHandshakes();
        Map<PublicKey32, FarEnds.Session> before = far.sessions();
        Snapshot more = many.snapshot(peers + 1);
        double millis = timed(() -> reconcilePass.pass(more));
        into.add("addMillis", "one peer more: ms", 1, MAX_ONE_PEER_MILLIS, millis);
        into.add("addProcesses", "one peer more: processes", 0, runner.count());
        into.add("addNamed", "one peer more: peers named to wg", 0, 1, (double) runner.peersNamed());
        into.add("addBroken", "one peer more: other sessions that did not go on", 0, 0, (double) far.broken(before));
    }

    private void syncconf(ManyPeers many, Figures into) throws IOException {
        runner.run(List.of("wireguard-go", ManyPeers.OTHER));
        try {
            WgInput.setPrivateKey(runner, ManyPeers.OTHER, many.keyFile());
            runner.run(List.of("ip", "link", "set", ManyPeers.OTHER, "up"));
            String all = many.configuration(peers);
            String more = many.configuration(peers + 1);
            into.add("syncFirstMillis", "wg syncconf, first: ms", 0, timed(() -> sync(all)));
            for (int pass = 0; pass < QUIET_PASSES; pass++) {
                into.add("syncQuietMillis", "wg syncconf, nothing to do: ms", 1, timed(() -> sync(all)));
            }
            into.add("syncAddMillis", "wg syncconf, one peer more: ms", 1, timed(() -> sync(more)));
        } finally {
            runner.run(List.of("ip", "link", "delete", ManyPeers.OTHER));
        }
    }

    private void sync(String configuration) {
        runner.run(List.of("wg", "syncconf", ManyPeers.OTHER, WgInput.PIPE), configuration);
    }

    private double timed(Runnable action) {
        runner.reset();
        long start = System.nanoTime();
        action.run();
        return (System.nanoTime() - start) / 1e6;
    }

    /** Counts the processes started and the peers named in their arguments. */
    private static final class CountingRunner implements CommandRunner {
        private final CommandRunner runner;
        private int count;
        private long named;

        private CountingRunner(CommandRunner runner) {
            this.runner = runner;
        }

        @Override
        public String run(List<String> command, String input) {
            count++;
            named += command.stream().filter("peer"::equals).count();
            return runner.run(command, input);
        }

        @Override
        public boolean has(String program) {
            return runner.has(program);
        }

        private void reset() {
            count = 0;
            named = 0;
        }

        private int count() {
            return count;
        }

        private long peersNamed() {
            return named;
        }
    }
}
