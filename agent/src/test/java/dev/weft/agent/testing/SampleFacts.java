package dev.weft.agent.testing;

import dev.weft.agent.hosts.GivenNames;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Facts;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.rules.MemberFinder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds facts to a snapshot. */
public final class SampleFacts {
    private SampleFacts() {}

    public static Snapshot withName(Snapshot snapshot, String name, String addresses) {
        return with(snapshot, GivenNames.TOPIC, snapshot.self(), name, Map.of("addresses", addresses));
    }

    /** That member is an approved exit, and this node the gateway of the guest {@code phone}. */
    public static Snapshot withExitAndGuest(Snapshot snapshot, String exitName) {
        NodeId self = snapshot.self();
        NodeId exit = MemberFinder.in(snapshot.view()).find(exitName);
        Guest phone = new Guest("phone", Samples.key(9), 7, self, null, List.of("visitors"), false);
        Snapshot all = withValue(snapshot, Offer.OFFERED, exit, Offer.EXIT_KEY, Offer.EXIT);
        all = withValue(all, Offer.APPROVED, self, Offer.EXIT.approvalKey(exit), Offer.EXIT);
        all = withValue(all, Gateway.TOPIC, self, Gateway.KEY, new Gateway(Samples.key(7), 51825, null));
        return withValue(all, Guest.TOPIC, self, phone.name(), phone);
    }

    public static <T> Snapshot withValue(Snapshot snapshot, Topic<T> topic, NodeId author, String key, T value) {
        return with(snapshot, topic, author, key, topic.writer().apply(value));
    }

    /** The fields need not be valid. */
    public static Snapshot with(
            Snapshot snapshot, Topic<?> topic, NodeId author, String key, Map<String, String> fields) {
        View view = snapshot.view();
        Facts.Shelf shelf = new Facts.Shelf(topic.name(), topic.byOwners());
        var shelves = new HashMap<>(view.facts().shelves());
        List<Fact<Map<String, String>>> facts = new ArrayList<>(shelves.getOrDefault(shelf, List.of()));
        facts.add(new Fact<>(key, fields, new EntryRef(author, 100 + facts.size())));
        shelves.put(shelf, facts);
        return new Snapshot(
                snapshot.version(),
                snapshot.self(),
                snapshot.standing(),
                new View(
                        view.network(),
                        view.networkName(),
                        view.ipv4Range(),
                        view.ipv6Range(),
                        view.members(),
                        view.rules(),
                        view.owners(),
                        new Facts(shelves),
                        Map.of()),
                snapshot.reach(),
                Map.of());
    }
}
