package dev.weft.agent.hosts;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.naming.Alias;
import dev.weft.controlplane.routing.LostAddresses;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.ReservedNames;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Maps names to addresses. Every member that has not left or been revoked has a name. This includes dead members: they
 * keep their addresses, and a name must not pass to another machine when one fails. Members that share a name each get
 * their short id as a suffix, and so does one whose name an owner has given to a host or a guest, or that has taken a
 * former member's.
 *
 * @param network the network's name
 * @param members by id, in the order of their names
 * @param others the aliases, the guests and the hosts behind routers
 * @param ambiguous the shared names, each with the names assigned instead
 */
public record HostNames(
        String network,
        Map<NodeId, NamedHost> members,
        List<NamedHost> others,
        SortedMap<String, List<String>> ambiguous) {
    /** The top-level domain of all meshes. */
    public static final String DOMAIN = "weft";
    /** Leaves room for '-' and a short id after the name. */
    private static final int MAX_STEM = NodeName.MAX_LENGTH - 9;

    public HostNames {
        others = List.copyOf(others);
    }

    /** Adds those of the hosts whose names are free. A name that several members share is not. */
    public HostNames with(List<NamedHost> more) {
        Set<String> taken = taken();
        List<NamedHost> added = new ArrayList<>(others);
        for (NamedHost host : more) {
            if (taken.add(host.name())) {
                added.add(host);
            }
        }
        return new HostNames(network, members, added, ambiguous);
    }

    /** The labels that are not free. */
    public Set<String> taken() {
        Set<String> taken = new HashSet<>(ambiguous.keySet());
        all().forEach(host -> taken.add(host.name()));
        return taken;
    }

    /** The members, then the others. */
    public List<NamedHost> all() {
        return Stream.concat(members.values().stream(), others.stream()).toList();
    }

    /** Lines for the hosts file, without line endings. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (NamedHost host : all()) {
            String names = String.join(" ", fullNames(host));
            host.addresses().forEach(address -> lines.add(address.getHostAddress() + " " + names));
        }
        return lines;
    }

    /** {@code NAME.weft} and {@code NAME.NETWORK.weft}. */
    List<String> fullNames(NamedHost host) {
        return List.of(host.name() + "." + DOMAIN, host.name() + "." + network + "." + DOMAIN);
    }

    /** All the names that this node's machine knows. Given names go before guests. */
    public static HostNames of(Snapshot snapshot, NameDuties duties) {
        return of(snapshot, duties, address -> true);
    }

    /**
     * A member or a guest has its IPv6 address only where IPv4 does not work. Programs would try IPv6 first, and
     * servers that list their clients by the IPv4 range would refuse them.
     *
     * @param works whether an address is of use to those who get these names
     */
    public static HostNames of(Snapshot snapshot, NameDuties duties, Predicate<InetAddress> works) {
        HostNames names = of(snapshot.view(), member -> reachesByIpv4(member, snapshot), works);
        List<NamedHost> given = new ArrayList<>();
        GivenNames.of(snapshot.view())
                .forEach(host -> given.add(new NamedHost(
                        host.name(),
                        host.addresses().stream()
                                .filter(works)
                                .filter(address -> !duties.mistaken().contains(IpPrefix.host(address)))
                                .toList())));
        names.forEachAlias(snapshot.view(), (member, alias) -> given.add(alias));
        return names.with(given)
                .with(duties.guests().stream()
                        .map(guest -> atFirst(guest.name(), guest.addresses(), works))
                        .toList());
    }

    private static NamedHost atFirst(String name, List<InetAddress> addresses, Predicate<InetAddress> works) {
        return new NamedHost(name, addresses.stream().filter(works).limit(1).toList());
    }

    /** Gives each alias the addresses of its member, and skips it if that is gone. */
    void forEachAlias(View view, BiConsumer<NodeId, NamedHost> action) {
        for (Alias alias : Alias.in(view)) {
            NamedHost member = members.get(alias.member());
            if (member != null) {
                action.accept(alias.member(), new NamedHost(alias.name(), member.addresses()));
            }
        }
    }

    /** Whether both this node's machine and the member have an IPv4 address that no other network has taken. */
    public static boolean reachesByIpv4(Member member, Snapshot snapshot) {
        View view = snapshot.view();
        return LostAddresses.reaching(member, snapshot.self(), view) instanceof Inet4Address
                && view.member(snapshot.self())
                        .map(self -> self.meshIp4() != null)
                        .orElse(true);
    }

    /** The names of the members in a view. */
    public static HostNames of(View view) {
        return of(view, member -> true, address -> true);
    }

    /** Each member's shorter name, such as {@code node2.weft}, by its id. */
    public static SortedMap<String, String> byId(View view) {
        SortedMap<String, String> names = new TreeMap<>();
        labels(named(view), ReservedNames.in(view))
                .forEach((id, label) -> names.put(id.toString(), label + "." + DOMAIN));
        return names;
    }

    private static List<Member> named(View view) {
        return view.members().stream()
                .filter(MemberNames::isCurrent)
                .sorted(Comparator.comparing(Member::name).thenComparing(Member::id))
                .toList();
    }

    private static HostNames of(View view, Predicate<Member> isReachedByIpv4, Predicate<InetAddress> works) {
        // A newcomer has no tunnel before it has a name, and its short id would change the hosts file a second time.
        List<Member> members = named(view).stream().filter(Member::hasAnnounced).toList();
        ReservedNames reserved = ReservedNames.in(view);
        Map<NodeId, String> labels = labels(members, reserved);
        Map<NodeId, NamedHost> hosts = new LinkedHashMap<>();
        SortedMap<String, List<String>> ambiguous = new TreeMap<>();
        for (Member member : members) {
            String label = labels.getOrDefault(member.id(), member.name());
            if (!label.equals(member.name()) && !reserved.isClaimant(member)) {
                ambiguous
                        .computeIfAbsent(member.name(), name -> new ArrayList<>())
                        .add(label);
            }
            List<InetAddress> addresses = new ArrayList<>();
            if (member.meshIp4() != null && isReachedByIpv4.test(member)) {
                addresses.add(member.meshIp4());
            }
            addresses.add(member.meshIp6());
            hosts.put(member.id(), atFirst(label, addresses, works));
        }
        return new HostNames(view.networkName(), hosts, List.of(), ambiguous);
    }

    /** A member's name may also collide with another member's suffixed name; then both get a suffix. */
    private static Map<NodeId, String> labels(List<Member> members, ReservedNames reserved) {
        Map<NodeId, String> labels = new HashMap<>();
        members.forEach(
                member -> labels.put(member.id(), reserved.isClaimant(member) ? withId(member) : member.name()));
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
