package dev.weft.lab;

import static dev.weft.lab.HostLab.INTERNET;
import static dev.weft.lab.HostLab.NAS;
import static dev.weft.lab.HostLab.SUBJECT;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What lives on and beside the machine of a {@link HostLab}, and has not asked for Weft. See {@code bystanders.sh}. */
enum Bystanders {
    /** Bridged virtual machines on a host that forwards nothing. */
    HYPERVISOR,
    /** The same on a host that also routes for virtual machines and its LAN, and runs pods and a recursive resolver. */
    HOMELAB;

    static final String SITE = "203.0.113.10";

    private static final String ROOT_SERVER = "203.0.113.53";
    private static final Path SCRIPT = HostLab.SCRIPT.resolveSibling("bystanders.sh");

    /** @param place the virtual machine or pod that sends the probe; empty for the host itself */
    record Flow(String place, Probe probe) {
        @Override
        public String toString() {
            return (place.isEmpty() ? "node" + probe.from() : place) + ": " + probe.what();
        }
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    void start(HostLab lab) {
        lab.unpackPrograms(INTERNET);
        run(lab, INTERNET, "internet");
        if (this == HYPERVISOR) {
            run(lab, SUBJECT, "bridged");
        } else {
            lab.unpackPrograms(SUBJECT);
            run(lab, SUBJECT, "bridged routed first_node recursive");
            run(lab, NAS, "second_node beyond");
        }
    }

    static void run(HostLab lab, int host, String parts) {

        lab.sites.sh(host, "cat >/run/echo.pl <<'END'\n" + Probe.SERVER + "END\nbash '" + SCRIPT + "' " + parts);
    }

    /** What passes without Weft. */
    List<Flow> open() {
        List<Flow> bridged = all(
                echoes("bridged", SUBJECT, SITE, "2001:db8:9::10", "198.18.0.4"),
                query("bridged", SUBJECT, "198.18.0.4", "site.test"),
                query("bridged", SUBJECT, ROOT_SERVER, "short.example 192.0.2.1"),
                echoes("", INTERNET, "198.18.7.7"),
                query("", INTERNET, "198.18.7.7", "site.test"),
                echoes("second", SUBJECT, "192.168.1.20"),
                query("second", SUBJECT, "192.168.1.20", "site.test"),
                echoes("", NAS, "192.168.1.77"));
        if (this == HYPERVISOR) {
            return bridged;
        }
        return all(
                bridged,
                throughOwnRules(),
                echoes("libvirt", SUBJECT, SITE, "192.168.1.20"),
                query("libvirt", SUBJECT, "198.18.0.4", "site.test"),
                query("", INTERNET, "198.18.0.2", "site.test"),
                echoes("pod", SUBJECT, SITE, "10.42.1.7"),
                query("pod", SUBJECT, "10.43.0.10", "cluster.local 10.43.0.1"),
                echoes("pod", NAS, "10.42.0.7"),
                echoes("", SUBJECT, "10.42.1.7", "172.20.0.7"),
                query("", SUBJECT, "10.43.0.10", "cluster.local 10.43.0.1"),
                query("", NAS, "192.168.1.1", "short.example 192.0.2.1"),
                query("", NAS, "192.168.1.1", "long.example 192.0.2.40"));
    }

    /** What depends on rules that name the machine's uplink. */
    List<Flow> throughOwnRules() {
        return this == HYPERVISOR ? List.of() : all(echoes("routed", SUBJECT, SITE), echoes("", NAS, SITE));
    }

    /** What fails without Weft, because the machine is no router. */
    List<Flow> closed() {
        return this == HOMELAB
                ? List.of()
                : all(echoes("bridged", SUBJECT, "203.0.113.11", "192.168.1.20"), echoes("", NAS, SITE));
    }

    /** Tries them all at once. */
    static Set<String> failing(HostLab lab, List<Flow> flows) {
        Map<String, List<Probe>> places = flows.stream()
                .collect(Collectors.groupingBy(Flow::place, Collectors.mapping(Flow::probe, Collectors.toList())));
        List<CompletableFuture<Stream<Flow>>> failed = places.entrySet().stream()
                .map(place -> CompletableFuture.supplyAsync(
                        () -> failing(lab, place.getKey(), place.getValue()), work -> new Thread(work).start()))
                .toList();
        return names(failed.stream().flatMap(CompletableFuture::join).toList());
    }

    private static Stream<Flow> failing(HostLab lab, String place, List<Probe> probes) {
        List<String> wrapper = place.isEmpty() ? List.of() : List.of("nsenter", "--net=/run/netns/" + place);
        return Probe.failing(lab.network.lab, probes, host -> wrapper).stream().map(probe -> new Flow(place, probe));
    }

    static Set<String> names(List<Flow> flows) {
        return flows.stream().map(Flow::toString).collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<Flow> echoes(String place, int host, String... addresses) {
        return Probe.echoes(host, List.of(addresses))
                .map(probe -> new Flow(place, probe))
                .toList();
    }

    private static List<Flow> query(String place, int host, String server, String name) {
        return List.of(new Flow(place, new Probe(host, "dns " + server + " 53 " + name)));
    }

    @SafeVarargs
    static List<Flow> all(List<Flow>... parts) {
        Stream<Flow> all = Stream.of();
        for (List<Flow> part : parts) {
            all = Stream.concat(all, part.stream());
        }
        return all.toList();
    }
}
