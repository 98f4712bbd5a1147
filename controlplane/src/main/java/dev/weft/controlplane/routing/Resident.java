package dev.weft.controlplane.routing;

import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A member that a router has found in a network that it offers: the member announced this address, and its tunnel's
 * packets came from there. The router states that, so that it knows it after a reboot and the others can explain it.
 *
 * @param address the real one, which a route may show under another
 */
public record Resident(NodeId member, IpPrefix address) implements Comparable<Resident> {
    /** The key follows from the member's id, so that no resident ever moves from one statement to another. */
    public static final Topic<List<Resident>> TOPIC = new Topic<>(
            "residents",
            false,
            residents -> Map.of("members", text(residents)),
            (key, fields) -> Stream.of(Topic.required(fields, "members").split(",", -1))
                    .map(Resident::parse)
                    .toList());

    private static final int MAX_STATEMENTS = 16;

    /** What a fact holds besides its topic, its key and the name of its field. */
    private static final int MAX_CHARACTERS = 700;

    private static final Comparator<Resident> ORDER =
            Comparator.comparing(Resident::member).thenComparing(Resident::address);

    private static Resident parse(String text) {
        int at = text.indexOf('@');
        return new Resident(
                NodeId.parse(text.substring(0, Math.max(0, at))),
                IpPrefix.host(IpPrefix.parse(text.substring(at + 1)).address()));
    }

    private static String text(List<Resident> residents) {
        return residents.stream()
                .map(resident -> resident.member + "@" + Ranges.text(resident.address))
                .collect(Collectors.joining(","));
    }

    /** Those that a router has stated. */
    public static List<Resident> statedBy(NodeId router, View view) {
        return statements(router, view).values().stream().flatMap(List::stream).toList();
    }

    private static Map<String, List<Resident>> statements(NodeId router, View view) {
        Map<String, List<Resident>> statements = new TreeMap<>();
        view.facts().of(TOPIC).stream()
                .filter(fact -> fact.author().equals(router))
                .forEach(fact -> statements.put(fact.key(), fact.value()));
        return statements;
    }

    /**
     * The statements that a router has to make, by key; an empty one is to be withdrawn. In a full statement, those
     * that it has already keep their place.
     */
    public static Map<String, List<Resident>> toState(Collection<Resident> found, NodeId router, View view) {
        Map<String, List<Resident>> stated = statements(router, view);
        Map<String, List<Resident>> wanted = new TreeMap<>();
        stated.keySet().forEach(key -> wanted.put(key, new ArrayList<>()));
        Stream.concat(stated.values().stream().flatMap(List::stream).filter(found::contains), found.stream())
                .distinct()
                .forEach(resident -> {
                    String key = String.valueOf(Math.floorMod(resident.member.low(), MAX_STATEMENTS));
                    List<Resident> statement = wanted.computeIfAbsent(key, same -> new ArrayList<>());
                    statement.add(resident);
                    if (text(statement).length() > MAX_CHARACTERS) {
                        statement.remove(resident);
                    }
                });
        wanted.entrySet().removeIf(statement -> statement.getValue().equals(stated.get(statement.getKey())));
        return wanted;
    }

    /** The addresses under which these routes lead to it. */
    public Stream<IpPrefix> shownBy(Collection<Offer> routes) {
        return routes.stream()
                .filter(route -> !route.isExit() && route.lan().contains(address))
                .map(route -> route.addressFor(address.address()));
    }

    @Override
    public int compareTo(Resident other) {
        return ORDER.compare(this, other);
    }
}
