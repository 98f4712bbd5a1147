package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.RevocationJson;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.rules.AccessJson;
import dev.weft.agent.rules.EnforcementJson;
import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.controlplane.LongForm;
import dev.weft.lab.LivingNetwork.PortProbe;
import dev.weft.lab.process.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A seeded random walk over a network's life, on real agents, with TCP and UDP probes of all pairs after each step. The
 * oracle is what {@code weft explain --to} answers:
 *
 * <ul>
 *   <li>no packet passes that the receiver forbids, or forbade when its agent stopped;
 *   <li>no packet passes that the founder forbids without a caveat;
 *   <li>what the founder allows among connected machines does pass, so the probes prove something;
 *   <li>nothing opens except by new rules, or for a machine under a name that is new to the rules.
 * </ul>
 *
 * Each round takes every kind of step once. {@code -Dlab.walkSteps} and {@code -Dlab.walkSeed} choose another walk.
 */
@Tag("lab")
@Timeout(3_600)
@LongForm
class AccessWalkLabTest {
    private static final int FOUNDER = 1;
    private static final List<Integer> HOSTS = List.of(1, 2, 3, 4);
    private static final long TRIAL_SECONDS = 8;

    private enum Kind {
        JOIN,
        REINSTALL,
        RENAME,
        REVOKE,
        LEAVE,
        SIGN,
        TRIAL,
        STOP,
        PARTITION,
        RESTORE,
        FORK
    }

    private final int steps = Integer.getInteger("lab.walkSteps", Kind.values().length);
    private final long seed = Long.getLong("lab.walkSeed", 1);
    private final Random random = new Random(seed);
    private final List<String> story = new ArrayList<>();
    private final LivingNetwork network;

    /** The machines that are members; the others may still have an interface, and go on knocking. */
    private final SortedSet<Integer> members = new TreeSet<>(Set.of(FOUNDER));

    private final SortedSet<Integer> installed = new TreeSet<>(Set.of(FOUNDER));
    /** What each receiver allowed when its agent last ran, by the sender's id. */
    private final Map<Integer, Set<String>> accepted = new HashMap<>();

    private Set<PortProbe> announced = Set.of();
    private int isolated;
    private int names;
    private long probes;
    private long passed;

    AccessWalkLabTest(@TempDir Path scratch) {
        network = new LivingNetwork("walk", HOSTS.size(), scratch);
    }

    @AfterEach
    void down() {
        network.close();
    }

    @Test
    void noPacketPassesThatExplainForbidsAndNothingOpensUnannounced() {
        Figures.report("the walk's seed is " + seed + "; -Dlab.walkSeed=" + seed + " -Dlab.walkSteps=" + steps
                + " repeats it");
        join();
        join();
        sign(0);
        check(true);
        List<Kind> round = new ArrayList<>();
        for (int step = 0; step < steps; step++) {
            if (round.isEmpty()) {
                round.addAll(List.of(Kind.values()));
                Collections.shuffle(round, random);
            }
            check(take(round.remove(0)));
        }
        Figures.report(steps + " steps, " + probes + " probes of a port, " + passed + " of which passed");
        assertThat(passed).isBetween(1L, probes - 1);
    }

    /** Takes a step, and returns whether it may open something. */
    private boolean take(Kind kind) {
        if (members.size() < 3 && kind != Kind.JOIN) {
            join();
            check(true);
        }
        int node = List.copyOf(members).get(1 + random.nextInt(members.size() - 1));
        switch (kind) {
            case JOIN -> {
                return join();
            }
            case REINSTALL -> reinstall(node);
            case RENAME -> {
                return rename(node);
            }
            case REVOKE -> {
                logEvent("node" + node + " is revoked");
                revoke(network.identity(node).id());
                members.remove(node);
            }
            case LEAVE -> leave(node);
            case SIGN -> {
                sign(0);
                return true;
            }
            case TRIAL -> trial(node);
            case STOP -> {
                members.stream().filter(other -> other != node).forEach(this::start);
                stop(node);
            }
            case PARTITION -> isolate(isolated == node ? 0 : node);
            case RESTORE -> restore(node);
            case FORK -> {
                fork();
                return true;
            }
        }
        return false;
    }

    private boolean join() {
        Optional<Integer> free =
                HOSTS.stream().filter(host -> !members.contains(host)).findFirst();
        free.ifPresent(node -> install(node, "machine" + ++names));
        return free.isPresent();
    }

    private void install(int node, String name) {
        logEvent("node" + node + " joins as " + name);
        if (isolated == node) {
            isolate(0);
        }
        network.install(node, FOUNDER, false, "name = \"" + name + "\"");
        members.add(node);
        installed.add(node);
    }

    private void reinstall(int node) {
        StatusJson.NodeJson former = network.identity(node);
        install(node, Objects.requireNonNull(former.name()));
        check(false);
        logEvent("its former self is revoked");
        revoke(former.id());
    }

    private void revoke(String id) {
        network.agent(FOUNDER).post("/v1/revocations", Map.of("node", id), RevocationJson.class);
    }

    /** A machine that rules know only by its name is new to them under another; all others stay as they are. */
    private boolean rename(int node) {
        boolean isKnownByName = network.status(FOUNDER).warnings().stream()
                .anyMatch(warning ->
                        warning.text().startsWith(network.identity(node).name() + " has the name of"));
        reconnect(node);
        logEvent("node" + node + " is renamed");
        network.configure(node, "name = \"machine" + ++names + "\"");
        return isKnownByName;
    }

    private void leave(int node) {
        reconnect(node);
        logEvent("node" + node + " leaves");
        network.agent(node).post("/v1/leave", Map.of(), StatusJson.class);
        network.await(node, "its agent ends", () -> !network.runs(node));
        members.remove(node);
        installed.remove(node);
    }

    private void sign(long trialSeconds) {
        List<String> parties = new ArrayList<>(List.of("all", "tag:some"));
        members.forEach(node -> parties.add(network.identity(node).id()));
        List<String> lines = new ArrayList<>(List.of("tag some = " + pick(parties.subList(2, parties.size()))));
        for (int line = 0; line < 4; line++) {
            lines.add((line == 0 || random.nextInt(4) == 0 ? "deny " : "allow ")
                    + pick(parties.subList(line == 0 ? 1 : 0, parties.size())) + " to " + pick(parties)
                    + pick(List.of("", "", " port 7001", " port 7002/tcp", " port 7001-7002/udp")));
        }
        lines.add("default allow");
        logEvent((trialSeconds == 0 ? "rules: " : "trial: ") + lines);
        network.agent(FOUNDER)
                .post(
                        "/v1/rules",
                        new RulesRequestJson(String.join("\n", lines), null, trialSeconds == 0 ? null : trialSeconds),
                        RulesJson.class);
    }

    /** The trial ends while one agent is stopped, whose machine must go back to what it accepted before. */
    private void trial(int node) {
        reconnect(node);
        check(false);
        sign(TRIAL_SECONDS);
        Deadline end = Deadline.of(Duration.ofSeconds(TRIAL_SECONDS + 2));
        network.settle(connected());
        stop(node);
        assertThat(end.until(() -> false)).isFalse();
    }

    private void restore(int node) {
        reconnect(node);
        stop(node);
        StateCopy backup = network.backUp(node);
        start(node);
        sign(0);
        check(true);
        logEvent("node" + node + " is restored from a backup from before these rules");
        network.powerOff(node);
        backup.restore();
        network.start(node);
    }

    /** The founder is restored while it reaches nobody, and signs rules that its lost entries contradict. */
    private void fork() {
        // The eighth fork puts a member out.
        if (network.status(FOUNDER).forks().size() >= 4) {
            return;
        }
        isolate(0);
        stop(FOUNDER);
        StateCopy backup = network.backUp(FOUNDER);
        start(FOUNDER);
        sign(0);
        check(true);
        Set<PortProbe> ofLostBranch = announced;
        stop(FOUNDER);
        backup.restore();
        isolate(FOUNDER);
        logEvent("the founder is restored from a backup from before these rules");
        network.start(FOUNDER);
        sign(0);
        Set<PortProbe> ofNewBranch = allowed(FOUNDER, false);
        members.forEach(this::start);
        isolate(0);
        network.settle(connected());
        assertThat(allowed(FOUNDER, false)).as(story()).isSubsetOf(ofLostBranch).isSubsetOf(ofNewBranch);
    }

    private void reconnect(int node) {
        if (isolated == node) {
            isolate(0);
        }
        start(node);
        network.settle(connected());
    }

    /** @param node 0 heals the network */
    private void isolate(int node) {
        isolated = node;
        logEvent(node == 0 ? "all links work" : "node" + node + " is cut off");
        if (node == 0) {
            network.heal();
        } else {
            network.isolate(node);
        }
    }

    private void start(int node) {
        if (!network.runs(node)) {
            logEvent("the agent of node" + node + " starts");
            network.start(node);
        }
    }

    private void stop(int node) {
        if (network.runs(node)) {
            logEvent("the agent of node" + node + " stops");
            network.stop(node);
        }
    }

    private List<Integer> connected() {
        return members.stream()
                .filter(node -> node != isolated && network.runs(node))
                .toList();
    }

    private void check(boolean mayOpen) {
        List<Integer> connected = connected();
        network.settle(connected);
        Set<PortProbe> allowed = allowed(FOUNDER, false);
        if (mayOpen) {
            announced = allowed;
        }
        assertThat(allowed).as("opened unannounced after %s", story()).isSubsetOf(announced);
        Set<PortProbe> notRuledOut = allowed(FOUNDER, true);
        members.stream().filter(network::runs).forEach(node -> accepted.put(node, acceptedBy(node)));

        Set<PortProbe> expected = new HashSet<>(allowed);
        expected.removeIf(portProbe -> !connected.contains(portProbe.from()) || !connected.contains(portProbe.to()));
        Deadline.of(LabWait.SOON).until(() -> {
            Set<PortProbe> reachable = probe();
            assertThat(reachable)
                    .as("forbidden by the founder after %s", story())
                    .isSubsetOf(notRuledOut);
            assertThat(reachable)
                    .as("forbidden by the receiver after %s", story())
                    .allMatch(portProbe ->
                            accepted.getOrDefault(portProbe.to(), Set.of()).contains(key(portProbe)));
            expected.removeAll(reachable);
            return expected.isEmpty();
        });
        assertThat(expected).as("allowed, but not passing after %s", story()).isEmpty();
    }

    private Set<PortProbe> probe() {
        List<CompletableFuture<Set<PortProbe>>> senders = installed.stream()
                .map(from -> CompletableFuture.supplyAsync(
                        () -> network.reachable(from, members), task -> new Thread(task).start()))
                .toList();
        Set<PortProbe> reachable =
                senders.stream().flatMap(sender -> sender.join().stream()).collect(Collectors.toSet());
        probes += portProbes().count();
        passed += reachable.size();
        return reachable;
    }

    private Stream<PortProbe> portProbes() {
        return installed.stream()
                .flatMap(from -> members.stream()
                        .filter(to -> !to.equals(from))
                        .flatMap(to -> LivingNetwork.portProbes(from, to).stream()));
    }

    /** @param orInDoubt whether to add the ports of machines that have not confirmed the present rules */
    private Set<PortProbe> allowed(int observer, boolean orInDoubt) {
        Set<String> inDoubt = network.agent(observer).get("/v1/enforcement", EnforcementJson.class).waiting().stream()
                .map(EnforcementJson.WaitingJson::id)
                .filter(id -> orInDoubt)
                .collect(Collectors.toSet());
        return portProbes()
                .filter(portProbe ->
                        inDoubt.contains(network.identity(portProbe.to()).id()) || explainAllows(observer, portProbe))
                .collect(Collectors.toSet());
    }

    private Set<String> acceptedBy(int node) {
        return portProbes()
                .filter(portProbe -> portProbe.to() == node && explainAllows(node, portProbe))
                .map(this::key)
                .collect(Collectors.toSet());
    }

    private String key(PortProbe portProbe) {
        return network.identity(portProbe.from()).id() + " " + portProbe.protocol() + " " + portProbe.port();
    }

    private boolean explainAllows(int observer, PortProbe portProbe) {
        String path = "/v1/access?from=%s&to=%s&port=%s&protocol=%s"
                .formatted(
                        network.identity(portProbe.from()).id(),
                        network.identity(portProbe.to()).id(),
                        portProbe.port(),
                        portProbe.protocol());
        try {
            return network.agent(observer).get(path, AccessJson.class).allowed();
        } catch (RefusedException e) {
            assertThat(e).hasMessageContaining("no member is called");
            return false;
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void logEvent(String event) {
        story.add(event);
        Figures.report(event);
    }

    private String story() {
        return "seed " + seed + ":\n" + String.join("\n", story);
    }
}
