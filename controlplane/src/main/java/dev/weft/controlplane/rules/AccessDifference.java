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
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who gains and who loses between two values of {@link Access}. Members with the same access share a row. */
public final class AccessDifference {
    /** In all rows of a table together, where no groups shorten them. */
    private static final int MAX_NAMES = 4_000;

    private final Access earlier;
    private final Access later;
    private final View view;
    private final Rulebook now;
    private final Rulebook then;
    private final MemberNames names;
    private final Set<NodeId> staying;

    public AccessDifference(Access earlier, Access later) {
        this.earlier = earlier;
        this.later = later;
        this.view = later.view;
        this.now = earlier.rulebook;
        this.then = later.rulebook;
        this.names = later.names;
        this.staying = later.nodes().stream().filter(this::staysMember).collect(Collectors.toSet());
    }

    /**
     * The access from a group of senders to a group of receivers. Long lists are said by their {@link Groups}.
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

    /**
     * @param words how a sentence names it
     * @param isVisited whether it is a member or a routed host, to which an exit may forward a public port
     */
    private record Receiver(String name, String words, boolean isVisited, Incoming before, Incoming after) {}

    /**
     * Senders whose access to some receivers is alike.
     *
     * @param others whether it is about everybody but these senders
     */
    private record Senders(List<String> names, boolean others, Ports access) {}

    /** The table of all receivers that are restricted before or after the change. */
    public List<Row> rows() {
        List<Map.Entry<Senders, List<Receiver>>> cells = cells();
        int most = Math.max(Groups.MAX_PLAIN, MAX_NAMES / Math.max(1, cells.size()));
        Groups groups = new Groups(later, staying, names::of);
        return cells.stream()
                .map(cell -> cell.getKey()
                        .access()
                        .row(
                                atMost(most, groups.say(sorted(cell.getValue(), Receiver::name))),
                                cell.getKey().others()
                                        ? List.of()
                                        : atMost(most, groups.say(cell.getKey().names()))))
                .toList();
    }

    private static List<String> atMost(int most, List<String> all) {
        return all.size() <= most
                ? all
                : Stream.concat(all.stream().limit(most), Stream.of((all.size() - most) + " more"))
                        .toList();
    }

    private static List<String> sorted(List<Receiver> receivers, Function<Receiver, String> naming) {
        return receivers.stream().map(naming).sorted().toList();
    }

    /**
     * A small network has a block of rows for each kind of receiver, which reads best. In a large one, that would
     * repeat each sender in each block, so the blocks share the rows that they have in common.
     */
    @SuppressWarnings("MixedMutabilityReturnType")
    private List<Map.Entry<Senders, List<Receiver>>> cells() {
        List<Map.Entry<Senders, List<Receiver>>> cells = new ArrayList<>();
        List<Receiver> restricted = restricted();
        Map<Column, List<Receiver>> columns = restricted.stream()
                .collect(Collectors.groupingBy(
                        receiver -> column(receiver.before(), receiver.after()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        columns.forEach((column, receivers) -> {
            column.named().forEach((access, from) -> cells.add(Map.entry(new Senders(from, false, access), receivers)));
            List<String> named = column.named().values().stream()
                    .flatMap(List::stream)
                    .sorted()
                    .toList();
            cells.add(Map.entry(new Senders(named, true, column.others()), receivers));
        });
        if (earlier.hasVisitors() || later.hasVisitors()) {
            cells.addAll(visitors(restricted).entrySet());
        }
        if (!isLarge()) {
            return cells;
        }
        Map<Senders, List<Receiver>> shared = new LinkedHashMap<>();
        cells.forEach(cell ->
                shared.computeIfAbsent(cell.getKey(), same -> new ArrayList<>()).addAll(cell.getValue()));
        return shared.entrySet().stream()
                .filter(cell -> !isOnlyAboutItself(cell.getKey(), cell.getValue()))
                .toList();
    }

    /** No row for all others covers visitors. They have one where a rule names them, or their access changes. */
    private static Map<Senders, List<Receiver>> visitors(List<Receiver> receivers) {
        Map<Senders, List<Receiver>> cells = new LinkedHashMap<>();
        for (Receiver receiver : receivers) {
            Ports access = new Ports(
                    receiver.after().from(Visitors.ID), receiver.before().from(Visitors.ID));
            if ((receiver.isVisited() && !access.ports().equals(access.before()))
                    || receiver.before().and(receiver.after()).named().contains(Visitors.ID)) {
                cells.computeIfAbsent(new Senders(List.of(Visitors.WORD), false, access), same -> new ArrayList<>())
                        .add(receiver);
            }
        }
        return cells;
    }

    private static boolean isOnlyAboutItself(Senders senders, List<Receiver> receivers) {
        return !senders.others()
                && receivers.size() == 1
                && senders.names().equals(List.of(receivers.get(0).name()));
    }

    private boolean isLarge() {
        return staying.size() > Groups.MAX_PLAIN;
    }

    /** Who loses access, and then who gains some. */
    public List<AccessChange> changes() {
        List<AccessChange> changes = new ArrayList<>();
        Groups senderGroups = new Groups(later, staying, names::of);
        Groups receiverGroups = new Groups(later, staying, names::label);
        for (Map.Entry<Senders, List<Receiver>> cell : cells()) {
            List<String> from = cell.getKey().names().equals(List.of(Visitors.WORD))
                    ? List.of("A visitor through an exit (" + Visitors.WORD + ")")
                    : senderGroups.say(cell.getKey().names());
            List<String> to = receiverGroups.say(sorted(cell.getValue(), Receiver::words));
            Ports access = cell.getKey().access();
            changes.addAll(
                    cell.getKey().others()
                            ? AccessChange.ofAllBut(from, to, access.before(), access.ports())
                            : AccessChange.of(from, to, access.before(), access.ports()));
        }
        holders(earlier, later)
                .forEach((tag, who) -> changes.add(
                        AccessChange.ofTag(who.stream().map(names::label).toList(), tag, false)));
        holders(later, earlier)
                .forEach((tag, who) -> changes.add(
                        AccessChange.ofTag(who.stream().map(names::label).toList(), tag, true)));
        changes.sort(Comparator.comparing(AccessChange::isGain));
        return changes;
    }

    /** For each tag, those who have it in the one and not in the other. A proxy may grant by it, whatever the rules. */
    private Map<String, List<NodeId>> holders(Access with, Access without) {
        Map<String, List<NodeId>> holders = new TreeMap<>();
        staying.stream()
                .sorted(Comparator.comparing(names::label))
                .forEach(node -> with.tags(node).stream()
                        .filter(tag -> !without.tags(node).contains(tag))
                        .forEach(tag -> holders.computeIfAbsent(tag, same -> new ArrayList<>())
                                .add(node)));
        return holders;
    }

    /** What a new tag gives that is open already. No row shows it, but it stays when the other line goes. */
    public List<String> givenTwice() {
        record Grant(String tag, List<String> senders, PortSet ports) {}
        Map<Grant, List<String>> receivers = new LinkedHashMap<>();
        Map<String, List<NodeId>> tagged = holders(later, earlier);
        for (Receiver to : tagged.isEmpty() ? List.<Receiver>of() : restricted()) {
            tagged.forEach((name, holders) -> {
                Party.Tagged tag = new Party.Tagged(name);
                holders.stream()
                        .filter(sender -> !sender.equals(to.after().receiver()))
                        .collect(Collectors.groupingBy(
                                sender -> to.before()
                                        .from(sender, tag)
                                        .intersect(to.after().from(sender, tag)),
                                Collectors.mapping(names::label, Collectors.toList())))
                        .forEach((ports, senders) -> receivers
                                .computeIfAbsent(new Grant(name, senders, ports), _ -> new ArrayList<>())
                                .add(to.words()));
            });
        }
        return receivers.entrySet().stream()
                .filter(each -> !each.getKey().ports().isEmpty())
                .map(each -> "tag:%s also gives %s access to %s%s, which is open already"
                        .formatted(
                                each.getKey().tag(),
                                AccessChange.list(each.getKey().senders()),
                                AccessChange.list(each.getValue()),
                                each.getKey().ports().isAll()
                                        ? ""
                                        : AccessChange.on(each.getKey().ports())))
                .sorted()
                .toList();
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
        Groups groups = new Groups(later, later.nodes(), names::label);
        return receivers.entrySet().stream()
                .map(each -> each.getKey()
                        .getKey()
                        .row(
                                groups.say(each.getValue().stream().sorted().toList()),
                                groups.say(each.getKey().getValue())))
                .toList();
    }

    /** The receivers that rules restrict before or after the change. */
    private List<Receiver> restricted() {
        List<Receiver> receivers = new ArrayList<>();
        Guest.withMembers(view).stream()
                .map(Member::id)
                .filter(id -> staysMember(id) && !then.hasShares(id))
                .forEach(id -> receivers.add(
                        new Receiver(names.of(id), names.label(id), !later.isGuest(id), now.into(id), then.into(id))));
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
            parts.forEach(hosts -> receivers.add(new Receiver(
                    (hosts.prefixLength() == 0 ? Party.Exit.WORD : Ranges.text(hosts)) + " via "
                            + names.of(route.router()),
                    words(hosts, parts, known) + " via " + names.label(route.router()),
                    !offer.isExit(),
                    members.into(now, offer, hosts),
                    members.into(then, offer, hosts))));
        }
        receivers.removeIf(receiver -> receiver.before().isFree()
                && receiver.after().isFree()
                && receiver.before().acceptsSameAs(receiver.after()));
        return receivers;
    }

    /** @param parts all ranges of the route that have a row of their own */
    private static String words(IpPrefix hosts, List<IpPrefix> parts, KnownNames known) {
        boolean isExit = hosts.prefixLength() == 0;
        String range = Ranges.text(hosts);
        boolean isRest = parts.stream().anyMatch(part -> !part.equals(hosts) && (isExit || hosts.contains(part)));
        String words = isExit
                ? "the internet"
                : known.hostAt(hosts)
                        .map(host -> host.name() + " (" + range + ")")
                        .orElse(range);
        return (isRest ? "the rest of " : "") + words;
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
                // Leaving the receiver out would give each of many senders a column of its own.
                .filter(sender -> isLarge() || !sender.equals(after.receiver()))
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
