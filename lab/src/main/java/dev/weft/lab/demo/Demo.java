package dev.weft.lab.demo;

import static dev.weft.lab.demo.StepPrinter.check;
import static dev.weft.lab.demo.StepPrinter.seconds;
import static dev.weft.lab.demo.StepPrinter.within;

import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.lab.Lab;
import dev.weft.lab.LabUp;
import dev.weft.lab.Mesh;
import dev.weft.lab.network.Faults;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabFolder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The three-node demo, from the first join to the last leave. Every step is checked. */
public final class Demo {
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final List<Integer> PAIR = List.of(1, 2);
    private static final Duration SOON = Duration.ofSeconds(10);
    private static final Duration SPLIT_LIMIT = Duration.ofSeconds(20);
    /** Longer than the timeout of a silent tunnel. */
    private static final Duration ABSENCE = Duration.ofSeconds(12);

    private final LabFolder folder;
    private final StepPrinter story;
    private List<List<String>> addresses = List.of();

    public Demo(LabFolder folder, StepPrinter story) {
        this.folder = folder;
        this.story = story;
    }

    /** Runs the demo; the lab stays up. */
    public void run() {
        story.step("Three nodes join one network by invite", this::join);
        Lab lab = Lab.open(folder);
        Mesh mesh = new Mesh(lab);
        story.step("Full mesh: every pair pings over its mesh addresses", () -> pingAll(mesh));
        crashAndReturn(lab, mesh);
        partitionAndHeal(lab, mesh);
        new ChatDemo(lab, story).run();
        story.step("node2 leaves for good", () -> leave(lab, mesh));
    }

    private String join() {
        Deadline clock = Deadline.unlimited();
        Mesh mesh = new Mesh(LabUp.run(folder, 3, story::note));
        story.fact("three nodes up and joined", clock.elapsedMillis());
        addresses = ALL.stream().map(mesh::addresses).toList();
        ALL.forEach(node -> story.note("node%d has %s".formatted(node, String.join(" and ", addresses.get(node - 1)))));
        return "each node sees three alive members";
    }

    private String pingAll(Mesh mesh) {
        for (int node : ALL) {
            List<Integer> others = without(node);
            within(SOON, "WireGuard in node%d has both peers".formatted(node), () -> mesh.hasPeers(node, others));
        }
        long millis = pings(mesh, ALL);
        story.fact("first pings of all pairs, IPv4 and IPv6", millis);
        return "12 of 12 pings answered; 'wg show wg0' lists two peers on each node";
    }

    private void crashAndReturn(Lab lab, Mesh mesh) {
        RunningPing to = RunningPing.start(lab, 1, addresses.get(2).get(0));
        RunningPing from = RunningPing.start(lab, 3, addresses.get(1).get(0));
        story.step("node3's agent is killed (SIGKILL)", () -> {
            lab.end(List.of(3), true);
            long millis = within(SOON, "node1 and node2 show node3 as dead", () -> mesh.allSee(PAIR, 3, "dead"));
            story.fact("killed node shown dead by all others", millis);
            return "node1 and node2 show it as dead after " + seconds(millis);
        });
        story.step("Its machine stays in the network all the same", () -> {
            Deadline absence = Deadline.of(ABSENCE);
            absence.until(absence::isOver);
            List<RunningPing.Result> results = List.of(to.stop(), from.stop());
            check(
                    results.stream().allMatch(result -> result.answered() > 0 && result.lost() == 0),
                    "pings to and from node3: " + results);
            int answered =
                    results.stream().mapToInt(RunningPing.Result::answered).sum();
            story.fact("pings lost to and from a machine without its agent", "0 of " + answered);
            return "%s without an agent, and 0 of %d pings to and from node3 lost"
                    .formatted(seconds(absence.elapsedMillis()), answered);
        });
        story.step("node3's agent starts again", () -> {
            Deadline clock = Deadline.unlimited();
            lab.start(List.of(3));
            within(SOON, "all nodes show all alive", () -> mesh.allAlive(ALL));
            story.fact("started again and alive everywhere", clock.elapsedMillis());
            check(mesh.addresses(3).equals(addresses.get(2)), "node3 has other addresses: " + mesh.addresses(3));
            pings(mesh, ALL);
            story.fact("started again and all pairs ping", clock.elapsedMillis());
            return "alive again with the same addresses, all pairs ping";
        });
    }

    private void partitionAndHeal(Lab lab, Mesh mesh) {
        story.step("The network splits: node1, node2 / node3", () -> {
            lab.changeFaults(faults -> faults.withGroups(List.of(PAIR, List.of(3))));
            long millis = within(
                    SPLIT_LIMIT,
                    "each side shows the other as dead",
                    () -> mesh.allSee(PAIR, 3, "dead")
                            && PAIR.stream()
                                    .allMatch(node -> mesh.status(3, node).equals("dead")));
            story.fact("split seen on both sides", millis);
            check(mesh.allAlive(PAIR) && mesh.status(3, 3).equals("alive"), "a side does not see itself alive");
            pings(mesh, PAIR);
            return "both sides carry on: node1 ↔ node2 ping, node3 answers its commands";
        });
        story.step("The network heals", () -> {
            lab.changeFaults(faults -> Faults.NONE);
            long millis = within(SOON, "one view again, all alive", () -> mesh.allAlive(ALL) && mesh.sameView(ALL));
            story.fact("one view again after healing", millis);
            pings(mesh, ALL);
            return "one view on all nodes after " + seconds(millis) + ", all pairs ping";
        });
    }

    private String leave(Lab lab, Mesh mesh) {
        List<Integer> others = List.of(1, 3);
        PublicKey32 key = mesh.key(2);
        Deadline clock = Deadline.unlimited();
        lab.leave(2);
        within(SOON, "node1 and node3 show node2 as left", () -> {
            others.forEach(node -> check(
                    !mesh.status(node, 2).equals("dead"), "node%d shows node2 as dead, but it left".formatted(node)));
            return mesh.allSee(others, 2, "left");
        });
        story.fact("leaving node shown left by all others", clock.elapsedMillis());
        within(
                SOON,
                "node2 is gone from 'wg show wg0' of the others",
                () -> others.stream().noneMatch(node -> mesh.peers(node).containsKey(key)));
        check(mesh.allSee(others, 2, "left"), "node2 does not stay left");
        return "node1 and node3 show it as left, never as dead, and have dropped its tunnel";
    }

    private static long pings(Mesh mesh, List<Integer> nodes) {
        Deadline clock = Deadline.unlimited();
        List<Mesh.Ping> failed = mesh.pingAllPairs(nodes, SOON).stream()
                .filter(ping -> !ping.answered())
                .toList();
        check(failed.isEmpty(), "no answer: " + failed);
        return clock.elapsedMillis();
    }

    private static List<Integer> without(int node) {
        List<Integer> others = new ArrayList<>(ALL);
        others.remove(Integer.valueOf(node));
        return others;
    }
}
