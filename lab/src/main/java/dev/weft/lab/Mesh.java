package dev.weft.lab;

import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.agent.wireguard.WireGuardDump;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabTool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Inspects a lab's mesh from its nodes: each node's view, and whether packets really get through. */
public final class Mesh {
    private final Lab lab;

    public Mesh(Lab lab) {
        this.lab = lab;
    }

    /** A member as one node sees it. */
    Optional<MemberJson> member(int observer, int subject) {
        return Optional.ofNullable(membersByName(observer).get(lab.node(subject).name()));
    }

    /** The members that a node knows; none if it does not respond. */
    public Map<String, MemberJson> membersByName(int observer) {
        return lab.agents().members(lab.node(observer)).map(Mesh::byName).orElse(Map.of());
    }

    /** A node that has left and joined again is two members with one name, of which this keeps the later. */
    private static Map<String, MemberJson> byName(MembersJson view) {
        Map<String, MemberJson> members = new TreeMap<>();
        for (MemberJson member : view.members()) {
            members.merge(member.name(), member, (one, other) -> one.status().equals("left") ? other : one);
        }
        return members;
    }

    /**
     * A member's status as the observer sees it; empty if the observer does not know the member or does not respond.
     */
    public String status(int observer, int subject) {
        return member(observer, subject).map(MemberJson::status).orElse("");
    }

    /** Whether all observers see the subject with this status. */
    public boolean allSee(List<Integer> observers, int subject, String status) {
        return observers.stream().allMatch(observer -> status(observer, subject).equals(status));
    }

    /** Whether these nodes all see each other alive. */
    public boolean allAlive(List<Integer> nodes) {
        return nodes.stream().allMatch(subject -> allSee(nodes, subject, "alive"));
    }

    /** A node's view in a comparable form: each member, its status, and as of which entry. */
    List<String> view(int observer) {
        return lab.agents()
                .members(lab.node(observer))
                .map(view -> view.members().stream()
                        .map(member -> "%s %s %s %d %s"
                                .formatted(
                                        member.id(),
                                        member.name(),
                                        member.status(),
                                        member.incarnation(),
                                        member.entryTime()))
                        .toList())
                .orElse(List.of());
    }

    /** Whether the nodes answer and have the same view. */
    public boolean sameView(List<Integer> nodes) {
        List<List<String>> views = nodes.stream().map(this::view).distinct().toList();
        return views.size() == 1 && !views.get(0).isEmpty();
    }

    /** The mesh addresses that a node reports for itself, IPv4 first. */
    public List<String> addresses(int node) {
        MemberJson self =
                member(node, node).orElseThrow(() -> new LabException("node%d does not know itself".formatted(node)));
        return self.meshIp4() == null ? List.of(self.meshIp6()) : List.of(self.meshIp4(), self.meshIp6());
    }

    /** A node's peers as reported by WireGuard. */
    public SortedMap<PublicKey32, PeerState> peers(int node) {
        LabTool.Outcome outcome = lab.attempt(node, List.of("wg", "show", "wg0", "dump"));
        if (outcome.exitCode() != 0) {
            throw new LabException(
                    "'wg show' in node%d: %s".formatted(node, outcome.errors().strip()));
        }
        WireGuardState state = WireGuardDump.parse(outcome.output());
        return state.peers();
    }

    /** A node's session with another node, as reported by WireGuard. */
    PeerState session(int node, int other) {
        return Optional.ofNullable(peers(node).get(key(other)))
                .orElseThrow(() -> new LabException("node%d has no peer node%d".formatted(node, other)));
    }

    /** A node's WireGuard key according to the ledger. */
    public PublicKey32 key(int node) {
        return PublicKey32.parse(member(node, node).orElseThrow().wireguardKey());
    }

    /** Whether the node's WireGuard peers are exactly these nodes. */
    public boolean hasPeers(int node, List<Integer> others) {
        return peers(node)
                .keySet()
                .equals(new java.util.TreeSet<>(others.stream().map(this::key).toList()));
    }

    /** One ping of one pair over one mesh address. */
    public record Ping(int from, int to, String address, long millisUntilAnswer) {
        public boolean answered() {
            return millisUntilAnswer >= 0;
        }

        @Override
        public String toString() {
            return "node%d → node%d (%s)".formatted(from, to, address);
        }
    }

    /** Whether one ping to a node's first mesh address is answered within a second. */
    boolean pings(int from, int to) {
        return pings(from, addresses(to).get(0));
    }

    /** Whether one ping is answered within a second. */
    public boolean pings(int from, String address) {
        return lab.attempt(from, List.of("ping", "-n", "-c1", "-W1", address)).exitCode() == 0;
    }

    /** Pings between all pairs over all mesh addresses, retrying until a reply or the timeout. */
    public List<Ping> pingAllPairs(List<Integer> nodes, Duration limit) {
        return pingPairs(nodes, limit, pair -> true);
    }

    /** Like {@link #pingAllPairs}, but only for pairs that include {@code node}. */
    List<Ping> pingPairsOf(int node, List<Integer> nodes, Duration limit) {
        return pingPairs(nodes, limit, pair -> pair.from() == node || pair.to() == node);
    }

    private List<Ping> pingPairs(List<Integer> nodes, Duration limit, Predicate<Ping> wanted) {
        SortedMap<Integer, List<String>> addresses = new TreeMap<>();
        nodes.forEach(node -> addresses.put(node, addresses(node)));
        List<Ping> pairs = new ArrayList<>();
        for (int from : nodes) {
            for (int to : nodes) {
                if (from != to) {
                    addresses
                            .getOrDefault(to, List.of())
                            .forEach(address -> pairs.add(new Ping(from, to, address, -1)));
                }
            }
        }
        Deadline deadline = Deadline.of(limit);
        List<Ping> results = Collections.synchronizedList(new ArrayList<>());
        pairs.stream().filter(wanted).toList().parallelStream().forEach(pair -> results.add(ping(pair, deadline)));
        return List.copyOf(results);
    }

    private Ping ping(Ping pair, Deadline deadline) {
        boolean answered = deadline.until(() -> pings(pair.from(), pair.address()));
        return new Ping(pair.from(), pair.to(), pair.address(), answered ? deadline.elapsedMillis() : -1);
    }
}
