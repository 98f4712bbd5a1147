package dev.weft.controlplane.walk;

import dev.weft.controlplane.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A network as the manual describes it. It shares no code with the product.
 *
 * <p>Machines are numbered as they join. A <i>place</i> is the number of the first machine that had a name and its
 * addresses. The machine on the host {@link #SITE} has a LAN and an uplink behind it.
 */
public final class Model {
    public static final int SITE = 2;
    public static final String LAN = "192.168.1.0/24";
    public static final String EXIT = "exit";
    public static final String ROUTER_ADDRESS = "192.168.1.2";
    public static final List<String> LAN_HOSTS = List.of("192.168.1.20", "192.168.1.21");
    public static final List<String> PUBLIC_HOSTS = List.of("203.0.113.9", "203.0.113.10");
    public static final List<Integer> PORTS = List.of(7_001, 7_002);

    public record Machine(int number, int host, int place, Role role, List<String> tags) {
        Machine with(Role other) {
            return new Machine(number, host, place, other, tags);
        }
    }

    /**
     * A guest.
     *
     * @param device which of the devices it is
     * @param configuration counts the configurations that have been handed out
     */
    public record Guest(String name, int device, int configuration, int gateway, List<String> tags, boolean exit) {}

    record Route(int place, String range) {}

    /**
     * A line of the rules. A party is {@code all}, {@code route:exit}, a tag, a guest's name, an address, or {@code @}
     * and a place.
     *
     * @param port 0 for all
     */
    record Line(boolean allows, String from, String to, int port) {}

    /** A connection. Its ends are numbers of machines, names of guests or addresses. */
    public record Probe(String from, String to, int port) {}

    final SortedMap<Integer, Machine> machines = new TreeMap<>();
    final SortedMap<String, Guest> guests = new TreeMap<>();
    final SortedMap<String, String> names = new TreeMap<>();
    /** The names that stand for nobody, and that no member can take. */
    final Set<String> withheld = new TreeSet<>();

    final Set<Route> offers = new LinkedHashSet<>();
    final Set<Route> approvals = new LinkedHashSet<>();

    /** The place of the exit that a machine has chosen, by its number. */
    final Map<Integer, Integer> exits = new TreeMap<>();

    /** Traffic needs the consent of each file. */
    final Set<List<Line>> rules = new LinkedHashSet<>();

    Model copy() {
        Model copy = new Model();
        copy.machines.putAll(machines);
        copy.guests.putAll(guests);
        copy.names.putAll(names);
        copy.withheld.addAll(withheld);
        copy.offers.addAll(offers);
        copy.approvals.addAll(approvals);
        copy.exits.putAll(exits);
        copy.rules.addAll(rules);
        return copy;
    }

    /**
     * The network after an owner is revoked with a cut: what it opened since is void, and what it closed stays closed.
     *
     * @param atCut the network at the cut; since then, only that owner has decided anything
     */
    Model cutBackTo(Model atCut) {
        Model both = copy();
        both.machines.keySet().retainAll(atCut.machines.keySet());
        both.machines.replaceAll((number, machine) -> machine.with(
                Collections.min(List.of(machine.role(), atCut.machine(number).role()))));
        both.guests.entrySet().retainAll(atCut.guests.entrySet());
        both.names.entrySet().retainAll(atCut.names.entrySet());
        both.withheld.addAll(atCut.withheld);
        both.withheld.addAll(atCut.names.keySet());
        both.withheld.removeAll(both.names.keySet());
        both.approvals.retainAll(atCut.approvals);
        both.rules.addAll(atCut.rules);
        return both;
    }

    Machine machine(int number) {
        return Objects.requireNonNull(machines.get(number));
    }

    public Collection<Machine> machines() {
        return machines.values();
    }

    public Collection<Guest> guests() {
        return guests.values();
    }

    Optional<Machine> in(int place) {
        return machines().stream().filter(machine -> machine.place() == place).findFirst();
    }

    Optional<Machine> router() {
        return machines().stream().filter(machine -> machine.host() == SITE).findFirst();
    }

    boolean carries(String range) {
        return router().map(router -> new Route(router.place(), range))
                .filter(offers::contains)
                .filter(approvals::contains)
                .isPresent();
    }

    /** What the lists say, by member, guest, route and name. */
    SortedMap<String, String> lists() {
        SortedMap<String, String> lists = new TreeMap<>();
        machines()
                .forEach(machine -> lists.put(
                        "member " + machine.number(),
                        memberLine(machine.role(), machine.tags(), machine.place(), machine.place())));
        guests().forEach(guest -> lists.put(
                "guest " + guest.name(),
                guestLine(
                        machines.containsKey(guest.gateway()) ? "valid" : "orphaned",
                        guest.configuration(),
                        guest.tags(),
                        guest.exit())));
        offers.forEach(route -> in(route.place())
                .ifPresent(router -> lists.put(
                        "route " + router.number() + " " + route.range(), routeLine(approvals.contains(route)))));
        names.forEach((name, address) -> lists.put("name " + name, address));
        return lists;
    }

    public static String memberLine(Role role, List<String> tags, int nameOf, int addressOf) {
        return role.word() + " " + tags + " with the name of " + nameOf + " and the address of " + addressOf;
    }

    public static String guestLine(String state, int configuration, List<String> tags, boolean exit) {
        return state + " " + tags + " with configuration " + configuration + (exit ? " and an exit" : "");
    }

    public static String routeLine(boolean isApproved) {
        return isApproved ? "approved" : "offered";
    }

    /** The connections that are worth trying. The router's own go around the mesh, and so do those without an exit. */
    List<Probe> probes() {
        List<String> parties = Stream.concat(machines.keySet().stream().map(String::valueOf), guests.keySet().stream())
                .toList();
        List<Probe> probes = new ArrayList<>();
        for (String from : parties) {
            List<String> targets = new ArrayList<>(parties);
            targets.remove(from);
            if (router().filter(router -> from.equals(String.valueOf(router.number())))
                    .isEmpty()) {
                targets.addAll(LAN_HOSTS);
                targets.addAll(carries(LAN) ? List.of(ROUTER_ADDRESS) : List.of());
                targets.addAll(guests.containsKey(from) || usesExit(from) ? PUBLIC_HOSTS : List.of());
            }
            targets.forEach(to -> PORTS.forEach(port -> probes.add(new Probe(from, to, port))));
        }
        return probes;
    }

    private boolean usesExit(String sender) {
        Guest guest = guests.get(sender);
        return router().filter(exit -> guest != null
                        ? guest.exit() && guest.gateway() == exit.number()
                        : Objects.equals(exits.get(Integer.parseInt(sender)), exit.place()))
                .isPresent();
    }

    boolean allows(Probe probe) {
        Set<String> sender = words(probe.from());
        String router =
                router().map(machine -> String.valueOf(machine.number())).orElse("");
        boolean isInLan = LAN_HOSTS.contains(probe.to());
        if (!isInLan && !PUBLIC_HOSTS.contains(probe.to())) {
            Set<String> receiver = words(probe.to().equals(ROUTER_ADDRESS) ? router : probe.to());
            return !sender.isEmpty()
                    && !receiver.isEmpty()
                    && allows(sender, probe.port(), receiver, receiver, receiver);
        } else if (sender.isEmpty() || !(isInLan ? carries(LAN) : carries(EXIT) && usesExit(probe.from()))) {
            return false;
        }
        // What lies behind a router has its restrictions and none of its rights.
        Set<String> granting = isInLan ? Set.of("all", probe.to()) : Set.of("all", probe.to(), "route:exit");
        Set<String> denying = new HashSet<>(granting);
        denying.addAll(words(router));
        Set<String> closing = new HashSet<>(denying);
        closing.addAll(isInLan ? LAN_HOSTS : PUBLIC_HOSTS);
        return allows(sender, probe.port(), granting, denying, closing);
    }

    private boolean allows(
            Set<String> sender, int port, Set<String> granting, Set<String> denying, Set<String> closing) {
        return rules.stream().allMatch(file -> {
            List<Line> about = file.stream()
                    .filter(line -> sender.contains(line.from()) && (line.port() == 0 || line.port() == port))
                    .toList();
            return about.stream().noneMatch(line -> !line.allows() && denying.contains(line.to()))
                    && (file.stream().noneMatch(line -> line.allows() && closing.contains(line.to()))
                            || about.stream().anyMatch(line -> line.allows() && granting.contains(line.to())));
        });
    }

    /** The words by which a rule can mean a machine or a guest; none if it cannot connect. */
    private Set<String> words(String party) {
        Guest guest = guests.get(party);
        Machine machine = guest != null || !party.matches("[0-9]+") ? null : machines.get(Integer.parseInt(party));
        if (guest != null && machines.containsKey(guest.gateway())) {
            return words(party, guest.tags());
        }
        return machine == null ? Set.of() : words("@" + machine.place(), machine.tags());
    }

    private static Set<String> words(String own, List<String> tags) {
        return Stream.concat(Stream.of("all", own), tags.stream().map(tag -> "tag:" + tag))
                .collect(Collectors.toSet());
    }
}
