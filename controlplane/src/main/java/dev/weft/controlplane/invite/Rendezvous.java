package dev.weft.controlplane.invite;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.MemberNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The owners' decision that members may look for each other in BitTorrent's DHT.
 *
 * @param anchors members that are usually on. Only pairs that include one search, so the cost grows with the number of
 *     members and not with that of pairs
 * @param bootstrap empty for the public DHT
 */
public record Rendezvous(List<NodeId> anchors, List<BootstrapNode> bootstrap) {
    public static final int MAX_ANCHORS = 3;
    public static final String KEY = "dht";
    public static final Topic<Rendezvous> TOPIC = new Topic<>("rendezvous", true, Rendezvous::fields, Rendezvous::read);

    public Rendezvous {
        anchors = anchors.stream().distinct().sorted().toList();
        bootstrap = List.copyOf(bootstrap);
        if (anchors.isEmpty() || anchors.size() > MAX_ANCHORS) {
            throw new IllegalArgumentException("name 1 to " + MAX_ANCHORS + " members that are usually on");
        }
    }

    /** The decision in force, with successors in the place of replaced anchors; empty while it is switched off. */
    public static Optional<Rendezvous> in(View view) {
        return view.facts().of(TOPIC).stream()
                .findFirst()
                .map(Fact::value)
                .map(stated -> new Rendezvous(
                        stated.anchors.stream().map(view::inPlaceOf).toList(), stated.bootstrap));
    }

    /** Whether any anchor is still a member. */
    public boolean isAnchoredIn(View view) {
        return anchors.stream().flatMap(anchor -> view.member(anchor).stream()).anyMatch(MemberNames::isCurrent);
    }

    /** Whether these two look for each other. */
    public boolean covers(NodeId one, NodeId other) {
        return anchors.contains(one) || anchors.contains(other);
    }

    /** What both decisions allow; empty if they have no anchor in common, or name different bootstrap nodes. */
    public Optional<Rendezvous> stricter(Rendezvous other) {
        List<NodeId> common = anchors.stream().filter(other.anchors::contains).toList();
        return common.isEmpty() || !bootstrap.equals(other.bootstrap)
                ? Optional.empty()
                : Optional.of(new Rendezvous(common, bootstrap));
    }

    /** Such as "in the public DHT, anchored at nas". */
    public String text(Function<NodeId, String> names) {
        return (bootstrap.isEmpty()
                        ? "in the public DHT"
                        : "in the DHT of " + String.join(" and ", BootstrapNode.texts(bootstrap)))
                + ", anchored at " + anchors.stream().map(names).sorted().collect(Collectors.joining(" and "));
    }

    private Map<String, String> fields() {
        return Map.of(
                "anchors", anchors.stream().map(NodeId::toString).collect(Collectors.joining(",")),
                "bootstrap", String.join(",", BootstrapNode.texts(bootstrap)));
    }

    private static Rendezvous read(String key, Map<String, String> fields) {
        if (!key.equals(KEY)) {
            throw new IllegalArgumentException("an unknown kind of rendezvous");
        }
        return new Rendezvous(
                Stream.of(Topic.required(fields, "anchors").split(",", -1))
                        .map(NodeId::parse)
                        .toList(),
                BootstrapNode.parseAll(
                        List.of(Topic.required(fields, "bootstrap").split(",", -1))));
    }
}
