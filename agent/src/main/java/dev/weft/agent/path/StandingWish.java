package dev.weft.agent.path;

import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tunnels that a member of a large mesh needs to be standing, because the other end's first packet would not reach
 * it, or its own did not reach the other end.
 *
 * @param withAll whether it needs them all
 * @param members the others
 */
public record StandingWish(boolean withAll, SortedSet<NodeId> members) {
    /** Beyond this many, a member asks for all. */
    static final int MAX_MEMBERS = 8;

    public static final StandingWish NONE = new StandingWish(false, new TreeSet<>());
    static final StandingWish ALL = new StandingWish(true, new TreeSet<>());

    public static final String KEY = "standing";
    private static final String FIELD = "with";
    private static final String EVERYBODY = "all";

    public static final Topic<StandingWish> TOPIC = new Topic<>(
            "tunnels",
            false,
            wish -> Map.of(
                    FIELD,
                    wish.withAll
                            ? EVERYBODY
                            : wish.members.stream().map(NodeId::toString).collect(Collectors.joining(","))),
            (key, fields) -> parse(Topic.required(fields, FIELD)));

    public StandingWish {
        members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
    }

    static StandingWish of(Collection<NodeId> members) {
        return members.size() > MAX_MEMBERS ? ALL : new StandingWish(false, new TreeSet<>(members));
    }

    private static StandingWish parse(String text) {
        return text.equals(EVERYBODY)
                ? ALL
                : of(Stream.of(text.split(",", -1)).map(NodeId::parse).toList());
    }

    /** What the members have stated. */
    public static Map<NodeId, StandingWish> in(View view) {
        Map<NodeId, StandingWish> wishes = new HashMap<>();
        view.facts().of(TOPIC).stream()
                .filter(fact -> fact.key().equals(KEY))
                .forEach(fact -> wishes.put(fact.author(), fact.value()));
        return wishes;
    }

    boolean names(NodeId member) {
        return members.contains(member);
    }

    boolean covers(NodeId member) {
        return withAll || names(member);
    }
}
