package dev.weft.controlplane;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.Ipv6Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The library's values with the components that most tests care about; the others are empty. */
public final class Plain {
    private Plain() {}

    public static View view(
            NetworkId network,
            String name,
            Ipv4Range ipv4,
            Ipv6Range ipv6,
            List<Member> members,
            List<SignedRules> rules) {
        return new View(network, name, ipv4, ipv6, members, rules, Owners.UNKNOWN, Facts.NONE, Map.of());
    }

    public static Snapshot snapshot(long version, NodeId self, Snapshot.Standing standing, View view) {
        return new Snapshot(version, self, standing, view, Reach.NONE, Map.of());
    }

    public static MembershipEvent event(MembershipEvent.Kind kind, Member member) {
        return new MembershipEvent(kind, member, null, new TreeMap<>());
    }

    public static LedgerCopy ledger(NodeId self, View view, List<Entry> entries, Map<NodeId, Entry> outcasts) {
        return new LedgerCopy(self, view, entries, outcasts, Uncounted.NONE, null);
    }

    public static Reach reach(
            List<Endpoint> observed,
            List<Endpoint> observedControl,
            SortedMap<NodeId, NodeId> relays,
            SortedSet<NodeId> silent) {
        return new Reach(
                observed, observedControl, relays, silent, new TreeSet<>(), new TreeMap<>(), List.of(), Map.of());
    }

    public static DataPath dataPath(
            SortedMap<NodeId, Endpoint> sessions, SortedSet<NodeId> unreached, SortedSet<NodeId> quiet) {
        return new DataPath(sessions, unreached, new TreeSet<>(), quiet, 0, Set.of(), Set.of());
    }
}
