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
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Which members may reach which, before and after a rule change. Members with the same access share a row. */
public final class AccessMatrix {
    private final View view;
    private final Rulebook now;
    private final Rulebook then;
    private final MemberNames names;

    public AccessMatrix(View view, Rulebook now, Rulebook then, MemberNames names) {
        this.view = view;
        this.now = now;
        this.then = then;
        this.names = names;
    }

    /**
     * The access from a group of senders to a group of receivers.
     *
     * @param others whether the row covers all senders that no other row names, including future members
     * @param ports the allowed ports in rule syntax, or {@code all} or {@code none}
     * @param before the same before the change
     */
    public record Row(List<String> to, List<String> from, boolean others, String ports, String before) {}

    private record Access(PortSet ports, PortSet before) {
        Row row(List<String> to, List<String> from) {
            return new Row(to, from, from.isEmpty(), text(ports), text(before));
        }
    }

    private record Column(Access others, Map<Access, List<String>> named) {}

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
        changes.sort(Comparator.comparing(AccessChange::isGain));
        return changes;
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
            parts.forEach(hosts -> add.accept(
                    behind(route.router(), hosts, parts, known), rules -> rules.behind(route.router(), offer, hosts)));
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
        Access others = new Access(after.fromOthers(), before.fromOthers());
        Set<NodeId> named = new TreeSet<>(before.named());
        named.addAll(after.named());
        Map<Access, List<String>> byAccess = new LinkedHashMap<>();
        named.stream()
                .filter(sender -> !sender.equals(after.receiver()))
                .filter(this::staysMember)
                .sorted(Comparator.comparing(names::of))
                .forEach(sender -> {
                    Access access = new Access(after.from(sender), before.from(sender));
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
