package dev.weft.controlplane.rules;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who gains and who loses between two values of {@link Access}. Members with the same access share a row. */
public final class AccessDifference {
    private final Access earlier;
    private final Access later;
    private final View view;
    private final Rulebook now;
    private final Rulebook then;
    private final MemberNames names;

    public AccessDifference(Access earlier, Access later) {
        this.earlier = earlier;
        this.later = later;
        this.view = later.view;
        this.now = earlier.rulebook;
        this.then = later.rulebook;
        this.names = later.names;
    }

    /**
     * The access from a group of senders to a group of receivers.
     *
     * @param others whether the row covers all senders that no other row names, including future members
     * @param ports the allowed ports in rule syntax, or {@code all} or {@code none}
     * @param before the same before the change
     */
    public record Row(
            List<String> to,
            List<String> from,
            boolean others,
            String ports,
            String before,
            boolean gains,
            boolean loses) {}

    private record Ports(PortSet ports, PortSet before) {
        Row row(List<String> to, List<String> from) {
            return new Row(
                    to,
                    from,
                    from.isEmpty(),
                    text(ports),
                    text(before),
                    !ports.minus(before).isEmpty(),
                    !before.minus(ports).isEmpty());
        }
    }

    private record Column(Ports others, Map<Ports, List<String>> named) {}

    /** @param words how a sentence names it */
    private record Receiver(String name, String words) {}

    /** The table of all receivers that are restricted before or after the change. */
    public List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        columns().forEach((column, receivers) -> {
            List<String> to = receivers.stream().map(Receiver::name).sorted().toList();
            column.named().forEach((access, from) -> rows.add(access.row(to, from)));
            rows.add(column.others().row(to, List.of()));
        });
        return rows;
    }

    /** Who loses access, and then who gains some. */
    public List<AccessChange> changes() {
        List<AccessChange> changes = new ArrayList<>();
        columns().forEach((column, receivers) -> {
            List<String> to = receivers.stream().map(Receiver::words).sorted().toList();
            column.named()
                    .forEach((access, from) ->
                            changes.addAll(AccessChange.of(from, to, access.before(), access.ports())));
            List<String> named = column.named().values().stream()
                    .flatMap(List::stream)
                    .sorted()
                    .toList();
            changes.addAll(AccessChange.ofAllBut(
                    named, to, column.others().before(), column.others().ports()));
        });
        holders(earlier, later).forEach((tag, who) -> changes.add(AccessChange.ofTag(who, tag, false)));
        holders(later, earlier).forEach((tag, who) -> changes.add(AccessChange.ofTag(who, tag, true)));
        changes.sort(Comparator.comparing(AccessChange::isGain));
        return changes;
    }

    /** For each tag, those who have it in the one and not in the other. A proxy may grant by it, whatever the rules. */
    private Map<String, List<String>> holders(Access with, Access without) {
        Map<String, List<String>> holders = new TreeMap<>();
        later.nodes().stream()
                .filter(this::staysMember)
                .sorted(Comparator.comparing(names::label))
                .forEach(node -> with.tags(node).stream()
                        .filter(tag -> !without.tags(node).contains(tag))
                        .forEach(tag -> holders.computeIfAbsent(tag, same -> new ArrayList<>())
                                .add(names.label(node))));
        return holders;
    }

    /** Who reaches more because of the guests and routes that have come or changed, under the later rules. */
    public List<Row> byNewWays() {
        if (!later.hasWaysBeyond(earlier)) {
            return List.of();
        }
        Access before = new Access(earlier.view, then);
        Map<Map.Entry<Ports, List<String>>, List<String>> receivers = new LinkedHashMap<>();
        later.receivers()
                .forEach(receiver -> later.nodes().stream()
                        .filter(sender -> !later.isLocal(sender, receiver))
                        .sorted(Comparator.comparing(names::label))
                        .collect(Collectors.groupingBy(
                                sender -> new Ports(later.ports(sender, receiver), before.ports(sender, receiver)),
                                Collectors.mapping(names::label, Collectors.toList())))
                        .forEach((gain, senders) -> {
                            if (!gain.ports().minus(gain.before()).isEmpty()) {
                                receivers
                                        .computeIfAbsent(Map.entry(gain, senders), same -> new ArrayList<>())
                                        .add(receiver.text(names::label));
                            }
                        }));
        return receivers.entrySet().stream()
                .map(each -> each.getKey()
                        .getKey()
                        .row(
                                each.getValue().stream().sorted().toList(),
                                each.getKey().getValue()))
                .toList();
    }

    private Map<Column, List<Receiver>> columns() {
        Map<Column, List<Receiver>> receivers = new LinkedHashMap<>();
        BiConsumer<Receiver, Function<Rulebook, Incoming>> add = (receiver, rules) -> {
            Incoming before = rules.apply(now);
            Incoming after = rules.apply(then);
            if (!(before.isFree() && after.isFree())) {
                receivers
                        .computeIfAbsent(column(before, after), column -> new ArrayList<>())
                        .add(receiver);
            }
        };
        Guest.withMembers(view).stream()
                .map(Member::id)
                .filter(this::staysMember)
                .forEach(id -> add.accept(new Receiver(names.of(id), names.label(id)), rules -> rules.into(id)));
        KnownNames known = KnownNames.in(view);
        for (OfferedRoute route : OfferedRoute.in(view)) {
            Offer offer = route.offer();
            Stream<IpPrefix> named = Stream.concat(now.namedRanges(), then.namedRanges())
                    .filter(hosts -> offer.isExit()
                            ? !Ranges.isPrivate(hosts)
                            : offer.range().contains(hosts));
            List<IpPrefix> parts = Stream.concat(Stream.of(offer.range()), named)
                    .distinct()
                    .filter(hosts -> route.isApproved() && staysMember(route.router()))
                    .toList();
            RoutedMembers members = RoutedMembers.of(route, view);
            parts.forEach(hosts -> add.accept(
                    behind(route.router(), hosts, parts, known), rules -> members.into(rules, offer, hosts)));
        }
        return receivers;
    }

    /** @param parts all ranges of the route that have a row of their own */
    private Receiver behind(NodeId router, IpPrefix hosts, List<IpPrefix> parts, KnownNames known) {
        boolean isExit = hosts.prefixLength() == 0;
        String range = isExit ? Party.Exit.WORD : Ranges.text(hosts);
        boolean isRest = parts.stream().anyMatch(part -> !part.equals(hosts) && (isExit || hosts.contains(part)));
        String words = isExit
                ? "the internet"
                : known.hostAt(hosts)
                        .map(host -> host.name() + " (" + range + ")")
                        .orElse(range);
        return new Receiver(
                range + " via " + names.of(router),
                (isRest ? "the rest of " : "") + words + " via " + names.label(router));
    }

    private boolean staysMember(NodeId node) {
        return now.isMember(node) && then.isMember(node);
    }

    private Column column(Incoming before, Incoming after) {
        Ports others = new Ports(after.fromOthers(), before.fromOthers());
        Set<NodeId> named = new TreeSet<>(before.named());
        named.addAll(after.named());
        Map<Ports, List<String>> byAccess = new LinkedHashMap<>();
        named.stream()
                .filter(sender -> !sender.equals(after.receiver()))
                .filter(this::staysMember)
                .sorted(Comparator.comparing(names::of))
                .forEach(sender -> {
                    Ports access = new Ports(after.from(sender), before.from(sender));
                    if (!access.equals(others)) {
                        byAccess.computeIfAbsent(access, same -> new ArrayList<>())
                                .add(names.of(sender));
                    }
                });
        return new Column(others, byAccess);
    }

    public static String text(PortSet ports) {
        return ports.isAll() ? "all" : ports.isEmpty() ? "none" : ports.toString();
    }
}
