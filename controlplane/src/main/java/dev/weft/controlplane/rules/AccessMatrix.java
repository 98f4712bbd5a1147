package dev.weft.controlplane.rules;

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

    private record Access(String ports, String before) {}

    private record Column(Access others, Map<Access, List<String>> named) {}

    public List<Row> rows() {
        Map<Column, List<String>> receivers = new LinkedHashMap<>();
        BiConsumer<String, Function<Rulebook, Incoming>> add = (name, rules) -> {
            Incoming before = rules.apply(now);
            Incoming after = rules.apply(then);
            if (!(before.isFree() && after.isFree())) {
                receivers
                        .computeIfAbsent(column(before, after), column -> new ArrayList<>())
                        .add(name);
            }
        };
        Guest.withMembers(view).stream()
                .filter(member -> staysMember(member.id()))
                .forEach(member -> add.accept(names.of(member.id()), rules -> rules.into(member.id())));
        for (OfferedRoute route : OfferedRoute.in(view)) {
            Offer offer = route.offer();
            Stream<IpPrefix> named = Stream.concat(now.namedRanges(), then.namedRanges())
                    .filter(hosts -> offer.isExit()
                            ? !Ranges.isPrivate(hosts)
                            : offer.range().contains(hosts));
            Stream.concat(Stream.of(offer.range()), named)
                    .distinct()
                    .filter(hosts -> route.isApproved() && staysMember(route.router()))
                    .forEach(hosts -> add.accept(
                            (hosts.prefixLength() == 0 ? Party.Exit.WORD : Ranges.text(hosts)) + " via "
                                    + names.of(route.router()),
                            rules -> rules.behind(route.router(), offer, hosts)));
        }
        List<Row> rows = new ArrayList<>();
        receivers.forEach((column, to) -> {
            List<String> sorted = to.stream().sorted().toList();
            column.named()
                    .forEach((access, from) -> rows.add(new Row(sorted, from, false, access.ports(), access.before())));
            rows.add(new Row(
                    sorted,
                    List.of(),
                    true,
                    column.others().ports(),
                    column.others().before()));
        });
        return rows;
    }

    private boolean staysMember(NodeId node) {
        return now.isMember(node) && then.isMember(node);
    }

    private Column column(Incoming before, Incoming after) {
        Access others = new Access(text(after.fromOthers()), text(before.fromOthers()));
        Set<NodeId> named = new TreeSet<>(before.named());
        named.addAll(after.named());
        Map<Access, List<String>> byAccess = new LinkedHashMap<>();
        named.stream()
                .filter(sender -> !sender.equals(after.receiver()))
                .filter(this::staysMember)
                .sorted(Comparator.comparing(names::of))
                .forEach(sender -> {
                    Access access = new Access(text(after.from(sender)), text(before.from(sender)));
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
