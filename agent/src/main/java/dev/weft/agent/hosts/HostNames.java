package dev.weft.agent.hosts;

import dev.weft.agent.wireguard.RelayPorts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Maps names to addresses. Every member that has not left or been revoked has a name. This includes dead members: they
 * keep their addresses, and a name must not pass to another machine when one fails. Members that share a name each get
 * their short id as a suffix.
 *
 * @param lines hosts file lines, without line endings
 * @param ambiguous the shared names, each with the names assigned instead
 */
public record HostNames(List<String> lines, SortedMap<String, List<String>> ambiguous) {
    /** The top-level domain of all meshes. */
    public static final String DOMAIN = "weft";
    /** Leaves room for '-' and a short id after the name. */
    private static final int MAX_STEM = NodeName.MAX_LENGTH - 9;

    public HostNames {
        lines = List.copyOf(lines);
    }

    /**
     * The names for this node's machine. Omits an IPv6 address if either end lacks IPv6, or if a firewall or relay on
     * the path drops it, because programs would try that address first.
     */
    public static HostNames of(Snapshot snapshot) {
        View view = snapshot.view();
        boolean hasIpv6 = view.member(snapshot.self())
                .map(self -> Service.carriesIpv6(self.services()))
                .orElse(true);
        return of(
                view,
                member -> member.meshIp4() == null
                        || (hasIpv6
                                && Service.carriesIpv6(member.services())
                                && !snapshot.reach().ipv4Only().contains(member.id())
                                && !isRelayedForIpv4Only(member.id(), snapshot)));
    }

    /** Whether the member's relay drops IPv6. A nested tunnel carries both families through any relay. */
    public static boolean isRelayedForIpv4Only(NodeId member, Snapshot snapshot) {
        return Optional.ofNullable(snapshot.reach().relays().get(member))
                .filter(relay -> !RelayPorts.canNest(snapshot.view(), snapshot.self(), member, relay))
                .flatMap(snapshot.view()::member)
                .filter(HostNames::passesOnlyIpv4)
                .isPresent();
    }

    /** Whether the relay announces that it forwards only IPv4. */
    private static boolean passesOnlyIpv4(Member relay) {
        return relay.services().stream()
                .anyMatch(service -> service.name().equals(Service.RELAY)
                        && Service.IPV4_ONLY.equals(service.attributes().get(Service.RELAY_PASSES)));
    }

    /** The names of the members in a view. */
    public static HostNames of(View view) {
        return of(view, member -> true);
    }

    /** Each member's shorter name, such as {@code node2.weft}, by its id. */
    public static SortedMap<String, String> byId(View view) {
        SortedMap<String, String> names = new TreeMap<>();
        labels(named(view)).forEach((id, label) -> names.put(id.toString(), label + "." + DOMAIN));
        return names;
    }

    private static List<Member> named(View view) {
        return view.members().stream()
                .filter(member -> member.status() != MemberStatus.LEFT && member.status() != MemberStatus.REVOKED)
                .sorted(Comparator.comparing(Member::name).thenComparing(Member::id))
                .toList();
    }

    private static HostNames of(View view, Predicate<Member> isReachedByIpv6) {
        List<Member> members = named(view);
        Map<NodeId, String> labels = labels(members);
        List<String> lines = new ArrayList<>();
        SortedMap<String, List<String>> ambiguous = new TreeMap<>();
        for (Member member : members) {
            String label = labels.getOrDefault(member.id(), member.name());
            if (!label.equals(member.name())) {
                ambiguous
                        .computeIfAbsent(member.name(), name -> new ArrayList<>())
                        .add(label);
            }
            String names = " " + label + "." + DOMAIN + " " + label + "." + view.networkName() + "." + DOMAIN;
            if (member.meshIp4() != null) {
                lines.add(text(member.meshIp4()) + names);
            }
            if (isReachedByIpv6.test(member)) {
                lines.add(text(member.meshIp6()) + names);
            }
        }
        return new HostNames(lines, ambiguous);
    }

    private static String text(InetAddress address) {
        return address.getHostAddress();
    }

    /** A member's name may also collide with another member's suffixed name; then both get a suffix. */
    private static Map<NodeId, String> labels(List<Member> members) {
        Map<NodeId, String> labels = new HashMap<>();
        members.forEach(member -> labels.put(member.id(), member.name()));
        boolean changed = true;
        while (changed) {
            changed = false;
            Set<String> taken = new HashSet<>();
            Set<String> twice = new HashSet<>();
            labels.values().stream().filter(label -> !taken.add(label)).forEach(twice::add);
            for (Member member : members) {
                String label = labels.getOrDefault(member.id(), "");
                if (label.equals(member.name()) && twice.contains(label)) {
                    labels.put(member.id(), withId(member));
                    changed = true;
                }
            }
        }
        return labels;
    }

    private static String withId(Member member) {
        String name = member.name();
        return name.substring(0, Math.min(name.length(), MAX_STEM)) + "-"
                + member.id().shortText();
    }
}
