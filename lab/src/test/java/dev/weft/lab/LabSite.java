package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.event.EventClient;
import dev.weft.agent.plane.PlaneRequestJson;
import dev.weft.agent.truth.Site;
import dev.weft.agent.truth.Story;
import dev.weft.lab.network.LabState;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.NodeFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A {@link Site} with real agents and packets. Only node1 has a hook, since each costs a restart. */
final class LabSite extends TestLab implements Site {
    private static final int HOOKED = 1;
    private static final long SLACK_MILLIS = 20_000;
    private static final long POLL_MILLIS = 200;

    private final Path scratch;
    private final Map<Integer, EventClient> streams = new TreeMap<>();
    private final Map<Integer, String> addresses = new HashMap<>();
    private final List<Told> told = new ArrayList<>();
    private int hookRuns;

    LabSite(String name, int size, Path scratch) {
        super(name, size, Start.COORDINATOR);
        this.scratch = scratch;
    }

    /** Apart from the constructor, so that the lab is removed if it fails. */
    Story begin() {
        List<Integer> all = IntStream.rangeClosed(1, size()).boxed().toList();
        all.forEach(
                node -> lab.agents().usePlane(lab.node(node), new PlaneRequestJson("gossip", null, null, null, false)));
        sh(HOOKED, """
                cd /etc/weft; printf '#!/bin/sh\\ncat >>/etc/weft/pages\\n' >../weft-hook; touch pages
                chmod 755 . .. ../weft-hook; chown nobody pages; echo 'onEvent = "/etc/weft-hook"' >weft.toml
                """);
        assertThat(Deadline.of(LabWait.SOON).eventually(() -> mesh.allAlive(all)))
                .isTrue();
        all.forEach(node -> addresses.put(node, mesh.addresses(node).get(0)));
        all.forEach(this::listenTo);
        Story story = new Story(this);
        story.changeSetting(HOOKED);
        story.awaitNotice();
        return story;
    }

    private void sh(int node, String script) {
        LabTool.run(lab.inNode(node, List.of("sh", "-ec", script)), "");
    }

    private NodeFolder folderOf(int node) {
        return folder.node(LabState.nameOf(node));
    }

    private void listenTo(int node) {
        try {
            EventClient former = streams.put(node, EventClient.open(socket(node), ""));
            if (former != null) {
                former.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public int size() {
        return lab.state().nodes().size();
    }

    @Override
    public long millis() {
        return Deadline.now().toEpochMilli();
    }

    @Override
    public long slackMillis() {
        return SLACK_MILLIS;
    }

    @Override
    public void pass(long millis) {
        for (long end = millis() + millis; millis() < end; collect()) {
            Deadline.of(Duration.ofMillis(POLL_MILLIS)).until(() -> false);
        }
    }

    @Override
    public void set(int node, Fault fault, boolean isOn) {
        switch (fault) {
            case PAUSED ->
                sh(
                        node,
                        "kill -" + (isOn ? "STOP " : "CONT ")
                                + Objects.requireNonNull(lab.node(node).agent()).pid());
            case UNPLUGGED -> sh(node, "ip link set eth0 " + (isOn ? "down" : "up"));
            case ROUTELESS ->
                sh(
                        node,
                        isOn
                                ? "ip route save dev eth0 >/etc/weft/routes; ip route flush dev eth0"
                                : "ip route restore </etc/weft/routes");
            default -> {
                if (!isOn) {
                    start(node);
                } else if (fault == Fault.POWERLESS) {
                    // The namespace stays, and would refuse probes.
                    lab.changeFaults(faults -> faults.withLoss(node, 100));
                    lab.cutPower(node);
                } else {
                    lab.end(List.of(node), fault == Fault.KILLED);
                }
            }
        }
    }

    private void start(int node) {
        lab.changeFaults(faults -> faults.withLoss(node, 0));
        lab.start(List.of(node));
        if (node != COORDINATOR) {
            listenTo(node);
        }
    }

    @Override
    public void split(Set<Integer> side) {
        lab.changeFaults(faults -> faults.withGroups(side.isEmpty() ? List.of() : List.of(List.copyOf(side))));
    }

    private StateCopy backup(int node) {
        return new StateCopy(folderOf(node).state(), scratch.resolve("backup" + node));
    }

    @Override
    public void backUp(int node) {
        backup(node).make();
    }

    @Override
    public void restore(int node) {
        backup(node).restore();
    }

    @Override
    public void weft(int node, String... arguments) {
        LabTool.Outcome outcome = lab.attempt(
                node, Stream.concat(Stream.of("weft"), Stream.of(arguments)).toList());
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        listenTo(node);
    }

    @Override
    public Path socket(int node) {
        return folderOf(node).socket();
    }

    @Override
    public Map<String, String> coordinator() {
        LabCoordinator coordinator = new LabCoordinator(lab);
        return Map.of("coordinator", coordinator.place(), "coordinatorKey", coordinator.key());
    }

    @Override
    public String storeMembers(int node, String content) {
        LabTool.run(lab.inNode(node, List.of("sh", "-c", "cat >/etc/weft/members")), content);
        return "/etc/weft/members";
    }

    @Override
    public boolean hasHook(int node) {
        return node == HOOKED;
    }

    @Override
    public boolean pings(int from, int to) {
        // A busy machine may answer too late for the first.
        return IntStream.range(0, 2).anyMatch(attempt -> mesh.pings(from, addresses.get(to)));
    }

    private void collect() {
        streams.forEach((node, stream) -> stream.takeAll().stream()
                .filter(event -> event.name().startsWith("member-"))
                .forEach(event -> told.add(new Told(node, millis(), false, event.data()))));
        try {
            String pages = Files.readString(folderOf(HOOKED).config().resolve("pages"));
            List<String> inputs =
                    pages.substring(0, pages.lastIndexOf('\n') + 1).lines().toList();
            while (hookRuns < inputs.size()) {
                told.add(new Told(HOOKED, millis(), true, inputs.get(hookRuns++)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<Told> takeTold() {
        collect();
        List<Told> taken = List.copyOf(told);
        told.clear();
        return taken;
    }
}
