package dev.weft.lab.demo;

import static dev.weft.lab.demo.StepPrinter.check;
import static dev.weft.lab.demo.StepPrinter.seconds;
import static dev.weft.lab.demo.StepPrinter.within;

import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.lab.Lab;
import dev.weft.lab.LabCoordinator;
import dev.weft.lab.LabUp;
import dev.weft.lab.Mesh;
import dev.weft.lab.network.LabState;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabFolder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A demo in which a network switches its control plane away from a coordinator and back while in use. */
public final class PlanesDemo {
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final List<Integer> PAIR = List.of(1, 2);
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final int PING_MILLIS = 10;

    private final LabFolder folder;
    private final StepPrinter story;

    public PlanesDemo(LabFolder folder, StepPrinter story) {
        this.folder = folder;
        this.story = story;
    }

    /** Runs the demo; the lab stays up. */
    public void run() {
        story.step("Three nodes with a chat, led by a coordinator", () -> {
            Deadline clock = Deadline.unlimited();
            LabUp.run(folder, ALL.size(), true, true, story::note);
            story.fact("three nodes, chats and a coordinator up", clock.elapsedMillis());
            return "the coordinator tells the nodes about each other; their tunnels do not go through it";
        });
        Lab lab = Lab.open(folder);
        Mesh mesh = new Mesh(lab);
        check(mesh.pingAllPairs(ALL, SOON).stream().allMatch(Mesh.Ping::answered), "not every pair pings");
        Set<PublicKey32> peers = peers(mesh);
        List<RunningPing> pings = startPings(lab, mesh);
        BackgroundChat backgroundChat = BackgroundChat.start(new ChatLines(lab), 1, 2);
        story.note("from here on each pair pings every %d ms, and node1 writes to all and to node2"
                .formatted(PING_MILLIS));
        change(lab, mesh, backgroundChat);
        story.step("What came of the pings and the chat", () -> {
            backgroundChat.stop();
            List<RunningPing.Result> results =
                    pings.stream().map(RunningPing::stop).toList();
            int answered =
                    results.stream().mapToInt(RunningPing.Result::answered).sum();
            int lost = results.stream().mapToInt(RunningPing.Result::lost).sum();
            story.fact("pings lost", "%d of %d".formatted(lost, answered + lost));
            check(answered > 0 && lost == 0, "pings were lost: " + results);
            check(peers(mesh).equals(peers), "WireGuard has other peers");
            awaitDelivery(new ChatLines(lab), backgroundChat);
            story.fact(
                    "chat messages lost",
                    "0 of "
                            + (backgroundChat.toAll().size()
                                    + backgroundChat.toOne().size()));
            return "0 of %d pings lost, each of %d messages arrived, and WireGuard has the peers that it had"
                    .formatted(
                            answered,
                            backgroundChat.toAll().size()
                                    + backgroundChat.toOne().size());
        });
    }

    private void change(Lab lab, Mesh mesh, BackgroundChat backgroundChat) {
        LabCoordinator coordinator = new LabCoordinator(lab);
        story.step("The coordinator is killed (SIGKILL)", () -> {
            lab.end(List.of(LabState.COORDINATOR), true);
            long millis = within(
                    SOON,
                    "the nodes say that it is away",
                    () -> ALL.stream()
                            .noneMatch(node -> coordinator.plane(node).trouble().isEmpty()));
            awaitTurns(backgroundChat, backgroundChat.toAll().size() + 1);
            check(mesh.allAlive(ALL), "somebody is blamed for it");
            return "all say so after %s; the chat goes on".formatted(seconds(millis));
        });
        story.step("An admin changes all nodes to the decentralized control plane", () -> {
            Deadline clock = Deadline.unlimited();
            coordinator.use("gossip");
            story.fact("all nodes on the decentralized control plane", clock.elapsedMillis());
            return "each changed by itself, within " + seconds(clock.elapsedMillis());
        });
        story.step("node3's agent is killed, with no coordinator anywhere", () -> {
            lab.end(List.of(3), true);
            long millis = within(SOON, "node1 and node2 show node3 as dead", () -> mesh.allSee(PAIR, 3, "dead"));
            story.fact("killed node shown dead by the others", millis);
            lab.start(List.of(3));
            within(SOON, "all are alive again", () -> mesh.allAlive(ALL));
            return "the others show it as dead after %s, and alive when it is back".formatted(seconds(millis));
        });
        story.step("The coordinator starts again, and leads again", () -> {
            lab.start(List.of(LabState.COORDINATOR));
            Deadline clock = Deadline.unlimited();
            coordinator.useAgain();
            story.fact("all nodes back on the coordinator", clock.elapsedMillis());
            within(SOON, "all are alive", () -> mesh.allAlive(ALL));
            return "it got what it had missed from the nodes";
        });
    }

    private static List<RunningPing> startPings(Lab lab, Mesh mesh) {
        List<RunningPing> pings = new ArrayList<>();
        for (int from : ALL) {
            for (int to : ALL) {
                if (from != to) {
                    pings.add(RunningPing.start(lab, from, mesh.addresses(to).get(0), PING_MILLIS));
                }
            }
        }
        return pings;
    }

    private static Set<PublicKey32> peers(Mesh mesh) {
        return ALL.stream().flatMap(node -> mesh.peers(node).keySet().stream()).collect(Collectors.toSet());
    }

    private static void awaitTurns(BackgroundChat backgroundChat, int turns) {
        within(
                SOON,
                "node1 has written %d times".formatted(turns),
                () -> backgroundChat.isOver() || backgroundChat.toAll().size() >= turns);
    }

    /** Waits until every message is shown on every node it was addressed to. */
    private static void awaitDelivery(ChatLines chatLines, BackgroundChat backgroundChat) {
        within(SOON, "every message has arrived", () -> {
            List<ChatTranscript> shown = chatLines.shown(ALL);
            return shown.stream()
                            .allMatch(one ->
                                    ChatTranscript.each(one.messages(), "id").containsAll(backgroundChat.toAll()))
                    && ChatTranscript.each(shown.get(1).directs(), "id").containsAll(backgroundChat.toOne());
        });
    }
}
