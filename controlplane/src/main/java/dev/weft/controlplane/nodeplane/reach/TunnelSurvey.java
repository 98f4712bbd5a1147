package dev.weft.controlplane.nodeplane.reach;

import dev.weft.controlplane.TunnelReport;
import dev.weft.controlplane.TunnelReport.State;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.delivery.LedgerMembership;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.delivery.TunnelPaths;
import dev.weft.controlplane.nodeplane.wire.Message.Tunnels;
import dev.weft.controlplane.nodeplane.wire.Message.Tunnels.Others;
import dev.weft.controlplane.nodeplane.wire.Message.TunnelsRequest;
import dev.weft.controlplane.nodeplane.wire.Packet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Collects peers' reports on their tunnels. Peers are queried only on demand, so the survey costs nothing while unused.
 * An agent that does not support the request drops it, and counts as not having responded.
 */
public final class TunnelSurvey {
    /** Maximum peers queried per call; the rest get their turn in the next. */
    static final int MAX_ASKED = 64;

    /** Minimum interval between requests to one peer. */
    public static final long ASK_AGAIN_MILLIS = 5_000;

    /** How long a response is shown; also the timeout after which a late response is ignored. */
    static final long KEPT_MILLIS = 60_000;

    /** After this many unanswered requests, a peer is queried only once per {@link #KEPT_MILLIS}. */
    static final int MAX_UNANSWERED = 3;

    static final int MAX_ANSWERS = 1_024;

    /** How long the data plane's verdicts answer further requests, so that no peer can keep it busy. */
    static final long FRESH_MILLIS = 1_000;

    private final LedgerMembership members;
    private final TunnelPaths tunnels;
    private final RelayChoice relays;
    private final Transmitter transmitter;
    private final LruMap<NodeId, Answer> answers = new LruMap<>(MAX_ANSWERS);

    /** The peers that get the next verdicts; at most {@link #MAX_ANSWERS}. */
    private final Set<NodeId> waiting = new TreeSet<>();

    private @Nullable Runnable askForVerdicts;
    private @Nullable TunnelReport verdicts;
    private long freshUntil = Long.MIN_VALUE;

    /** One member's last report, and the number of requests since. */
    private record Answer(
            long askedAt, int unanswered, @Nullable Tunnels summary, long receivedAt) {
        private static final Answer NONE = new Answer(Long.MIN_VALUE / 2, 0, null, Long.MIN_VALUE / 2);

        boolean isDue(long now) {
            return now - askedAt >= (unanswered < MAX_UNANSWERED ? ASK_AGAIN_MILLIS : KEPT_MILLIS);
        }
    }

    public TunnelSurvey(LedgerMembership members, TunnelPaths tunnels, RelayChoice relays, Transmitter transmitter) {
        this.members = members;
        this.tunnels = tunnels;
        this.relays = relays;
        this.transmitter = transmitter;
    }

    /** Returns the current reports, including this node's, and requests new ones. */
    Map<NodeId, TunnelReport> poll(NodeId self, long now) {
        Map<Integer, NodeId> byPrefix = byPrefix(self);
        Map<NodeId, TunnelReport> reports = new HashMap<>();
        reports.put(self, report(own(), byPrefix));
        members.present().stream()
                .filter(peer -> answerOf(peer).isDue(now))
                .sorted(Comparator.comparingLong(peer -> answerOf(peer).askedAt()))
                .limit(MAX_ASKED)
                .toList()
                .forEach(peer -> ask(peer, now));
        for (NodeId peer : members.present()) {
            Answer answer = answerOf(peer);
            Tunnels summary = answer.summary();
            if (summary != null && now - answer.receivedAt() < KEPT_MILLIS) {
                reports.put(peer, report(summary, byPrefix));
            }
        }
        return reports;
    }

    private Answer answerOf(NodeId peer) {
        return answers.getOrDefault(peer, Answer.NONE);
    }

    private void ask(NodeId peer, long now) {
        Answer last = answerOf(peer);
        answers.put(peer, new Answer(now, last.unanswered() + 1, last.summary(), last.receivedAt()));
        // No piggybacked entries: an agent that does not support the request would drop them too.
        transmitter.send(peer, Packet.of(new TunnelsRequest(), List.of()), now);
    }

    /** @param ask makes the data plane call {@link #judged} soon, and returns at once */
    public void answerFrom(Runnable ask) {
        askForVerdicts = ask;
    }

    /** Takes over the data plane of the core that this one replaces. */
    public void follow(TunnelSurvey former) {
        askForVerdicts = former.askForVerdicts;
    }

    /** Takes the data plane's verdicts, and passes them on to the peers that have asked. */
    public void judged(TunnelReport report, long now) {
        verdicts = report;
        freshUntil = now + FRESH_MILLIS;
        waiting.forEach(peer -> answer(peer, now));
        waiting.clear();
    }

    void requested(NodeId sender, long now) {
        if (askForVerdicts == null || now < freshUntil) {
            answer(sender, now);
            return;
        }
        if (waiting.size() < MAX_ANSWERS) {
            waiting.add(sender);
        }
        askForVerdicts.run();
    }

    private void answer(NodeId peer, long now) {
        transmitter.send(peer, Packet.of(own(), List.of()), now);
    }

    void answered(NodeId sender, Tunnels summary, long now) {
        Answer last = answerOf(sender);
        if (now - last.askedAt() < KEPT_MILLIS) {
            answers.put(sender, new Answer(last.askedAt(), 0, summary, now));
        }
    }

    /** This node's report: the most common tunnel state, and the peers that differ from it. */
    private Tunnels own() {
        Map<State, Integer> counts = new EnumMap<>(State.class);
        SortedMap<NodeId, State> states = new TreeMap<>();
        SortedMap<NodeId, NodeId> relayed = new TreeMap<>();
        TunnelReport report = verdicts == null ? quotedPath() : verdicts;
        for (NodeId peer : members.present()) {
            NodeId relay = report.relays().get(peer);
            if (relay != null) {
                relayed.put(peer, relay);
                continue;
            }
            State state = report.others().getOrDefault(peer, report.usual());
            states.put(peer, state);
            counts.merge(state, 1, Integer::sum);
        }
        State usual = counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(State.UNKNOWN);
        Map<Others, List<Integer>> groups = new LinkedHashMap<>();
        states.forEach((peer, state) -> {
            if (state != usual) {
                group(groups, new Others(state, 0, List.of()), peer);
            }
        });
        relayed.forEach(
                (peer, relay) -> group(groups, new Others(State.RELAYED, Tunnels.prefix(relay), List.of()), peer));
        return summary(usual, groups);
    }

    /** For a program whose data plane tells its paths, and gives no verdicts. */
    private TunnelReport quotedPath() {
        SortedMap<NodeId, State> states = new TreeMap<>();
        tunnels.path().sessions().keySet().forEach(peer -> states.put(peer, State.UP));
        tunnels.path().unreached().forEach(peer -> states.put(peer, State.DOWN));
        return new TunnelReport(State.UNKNOWN, states, relays.chosen());
    }

    private static void group(Map<Others, List<Integer>> groups, Others category, NodeId peer) {
        groups.computeIfAbsent(category, key -> new ArrayList<>()).add(Tunnels.prefix(peer));
    }

    /** If not all peers fit, the omitted ones are reported as unknown. */
    private static Tunnels summary(State usual, Map<Others, List<Integer>> groups) {
        int room = Tunnels.MAX_NAMED;
        boolean isWhole = groups.size() <= Tunnels.MAX_GROUPS;
        List<Others> others = new ArrayList<>();
        for (Map.Entry<Others, List<Integer>> group : groups.entrySet()) {
            List<Integer> members = group.getValue();
            isWhole &= members.size() <= room;
            if (room > 0 && others.size() < Tunnels.MAX_GROUPS) {
                List<Integer> some = members.subList(0, Math.min(room, members.size()));
                others.add(new Others(group.getKey().state(), group.getKey().relay(), some));
                room -= some.size();
            }
        }
        return new Tunnels(isWhole ? usual : State.UNKNOWN, others);
    }

    /** Members that share an id prefix cannot be told apart, so both are omitted. */
    private Map<Integer, NodeId> byPrefix(NodeId self) {
        Map<Integer, NodeId> all = new HashMap<>();
        all.put(Tunnels.prefix(self), self);
        for (NodeId peer : members.present()) {
            all.merge(Tunnels.prefix(peer), peer, (one, other) -> NodeId.NOBODY);
        }
        all.values().removeIf(NodeId.NOBODY::equals);
        return all;
    }

    private static TunnelReport report(Tunnels summary, Map<Integer, NodeId> byPrefix) {
        SortedMap<NodeId, State> others = new TreeMap<>();
        SortedMap<NodeId, NodeId> relayed = new TreeMap<>();
        for (Others group : summary.others()) {
            NodeId relay = byPrefix.get(group.relay());
            for (int prefix : group.members()) {
                NodeId member = byPrefix.get(prefix);
                if (member != null && relay != null) {
                    relayed.put(member, relay);
                } else if (member != null) {
                    others.put(member, group.state());
                }
            }
        }
        return new TunnelReport(summary.usual(), others, relayed);
    }
}
