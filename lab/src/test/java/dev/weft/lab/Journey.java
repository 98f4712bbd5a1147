package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.decision.json.DnsJson;
import dev.weft.agent.decision.json.DomainJson;
import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.routing.Offer;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.Launcher;
import dev.weft.lab.process.LogTail;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A laptop, and the places that it visits. Its mesh has an exit on the internet, which relays by default, and a server
 * at home that routes the home network. Each place has a router with NAT and a name server, which counts what the
 * laptop sends beside its tunnels.
 */
final class Journey implements AutoCloseable {
    static final int EXIT = 1;
    static final int SERVER = 2;
    static final int LAPTOP = 3;
    static final String HOME_RANGE = "192.168.1.0/24";
    static final String NAS = "192.168.1.20";

    /** The gateway there has a member's address, at which it gets only DNS and DHCP. */
    private static final String AIRPORT_HOST = "10.86.0.7";

    private static final int INTERNET = 4;
    private static final List<Integer> MEMBERS = List.of(EXIT, SERVER, LAPTOP);

    enum Place {
        HOME,
        /** Its NAT is symmetric. */
        MOBILE,
        /** Lies inside the mesh's range. */
        CAFE,
        /** Has the whole of the mesh's range. */
        CAMPUS,
        /** Has the home's range, and a host at the address of the NAS. */
        HOTEL,
        /** Its name server has a link-local address. */
        TRAIN,
        /** Its gateway and name server has the exit's mesh address. */
        AIRPORT;

        int router() {
            return INTERNET + 1 + List.of(values()).indexOf(this);
        }

        String device() {
            return this == MOBILE ? "wwan0" : "wlan0";
        }
    }

    private record Lease(String gateway, String address, int prefixLength) {}

    /** Gives every name the IPv4 address 203.0.113.9. */
    private static final String NAME_SERVER = """
        use IO::Socket::IP;
        my $socket = IO::Socket::IP->new(LocalHost => $ARGV[0], LocalPort => 53, Type => SOCK_DGRAM) or die $@;
        while ($socket->recv(my $query, 512)) {
            my ($question) = substr($query, 12) =~ /^([^\\0]*\\0....)/s;
            $socket->send(substr($query, 0, 2) . pack("n5", 0x8180, 1, 1, 0, 0) . $question . pack("nnnNnC4", 0xc00c, 1, 1, 0, 4, 203, 0, 113, 9));
        }
        """;

    @SuppressWarnings("InlineFormatString")
    private static final String ROUTER = """
        echo 1 >/proc/sys/net/ipv4/ip_forward
        ip route replace default via 198.18.0.4
        nft -f - <<'END'
        table inet router {
          counter leaked {}
          chain count {
            type filter hook prerouting priority raw;
            iifname != "lan0" accept
            ip saddr 192.168.1.2 accept
            udp sport { 51820, 51821 } accept
            meta l4proto { tcp, udp } th dport { 53, 61053 } counter name leaked accept
            meta l4proto { tcp, udp } fib daddr oifname "eth0" meta pkttype host counter name leaked
          }
          chain unasked {
            type filter hook prerouting priority filter;
            iifname "eth0" ct state new drop
          }
          chain out {
            type nat hook postrouting priority srcnat;
            oifname "eth0" masquerade %s
          }
        }
        END
        """;

    final LivingNetwork network;
    final Sites sites;
    final LabRouting routing;

    private final Set<Place> built = EnumSet.noneOf(Place.class);
    private Place place = Place.HOME;
    private @Nullable Resolved resolved;
    private String nameServer = "";
    private boolean usesExit;
    private boolean prefersNas;
    private boolean declinesHome;

    Journey(String name, Path scratch) {
        network = new LivingNetwork(
                name,
                INTERNET + Place.values().length,
                scratch,
                Launcher.find(),
                RecoveryPhrase.random(Entropy.secure()));
        sites = new Sites(network);
        routing = new LabRouting(network);
    }

    /** Builds the mesh, with the laptop at home. */
    void begin() throws IOException {
        sites.address(INTERNET, "lo", "203.0.113.9/32");
        sites.serve(INTERNET, "site", 80);
        sites.start(INTERNET, "perl", "-e", NAME_SERVER, "198.18.0.4");
        sites.sh(EXIT, "ip route replace default via 198.18.0.4");
        useNameServer(EXIT, "198.18.0.4");
        sites.sh(LAPTOP, "echo 1 >/proc/sys/net/ipv4/conf/all/rp_filter");
        moveTo(Place.HOME);
        sites.sh(SERVER, "ip link delete eth0");
        sites.plug(SERVER, Place.HOME.router(), "192.168.1.2/24");
        sites.sh(SERVER, "ip route add default via 192.168.1.1");
        network.install(SERVER, EXIT, false);
        // It asks the usual servers where the Pi-hole is out of reach, as the manual offers for that wish.
        network.install(LAPTOP, EXIT, false, "acceptDomains = [\".\"]", "strictDns = false");
        routing.offer(EXIT, Offer.EXIT_KEY, true);
        routing.offer(SERVER, HOME_RANGE, true);
        network.settle(MEMBERS);
    }

    /**
     * Gives the laptop systemd-resolved, and the network its own domain, a Pi-hole on the server, and the NAS as the
     * name server of one domain.
     */
    void useNetworkDns() {
        resolved = new Resolved(network, LAPTOP);
        resolved.useServer(place.device(), nameServer);
        new Dnsmasq(network, SERVER, "--server=198.18.0.4", "--address=/ads.test/" + Dnsmasq.BLOCKED);
        new Dnsmasq(network, Place.HOME.router(), "--listen-address=" + NAS, "--address=/nas.internal/" + NAS);
        network.agent(EXIT).post("/v1/domain", new DomainJson.Request("home.example.org"), DomainJson.class);
        network.agent(EXIT).post("/v1/dns", new DnsJson.Request("nas.internal", List.of(NAS)), DnsJson.class);
        network.agent(EXIT).post("/v1/dns", new DnsJson.Request(".", List.of("node" + SERVER)), DnsJson.class);
    }

    private Lease leaseAt(Place there) {
        return switch (there) {
            case HOME -> new Lease("192.168.1.1", "192.168.1.50", 24);
            case MOBILE -> new Lease("100.64.0.1", "100.64.0.50", 24);
            case CAFE -> new Lease("10.86.201.1", "10.86.201.50", 24);
            case CAMPUS -> new Lease("10.86.0.1", "10.86.0.9", 16);
            case HOTEL -> new Lease("192.168.1.1", "192.168.1.77", 24);
            case TRAIN -> new Lease("172.20.0.1", "172.20.0.50", 24);
            case AIRPORT ->
                new Lease(Objects.requireNonNull(network.identity(EXIT).meshIp4()), "10.86.0.8", 16);
        };
    }

    private void build(Place there) throws IOException {
        int router = there.router();
        Lease lease = leaseAt(there);
        sites.sh(router, "ip link add lan0 address 02:00:00:00:01:%02x up type bridge".formatted(router));
        sites.address(router, "lan0", lease.gateway() + "/" + lease.prefixLength(), "fe80::1/64");
        if (there == Place.HOME || there == Place.HOTEL) {
            sites.address(router, "lan0", NAS + "/24");
        } else if (there == Place.AIRPORT) {
            sites.address(router, "lan0", AIRPORT_HOST + "/16");
        }
        sites.sh(router, ROUTER.formatted(there == Place.MOBILE ? "fully-random" : ""));
        sites.start(router, "perl", "-e", NAME_SERVER, there == Place.TRAIN ? "fe80::1%lan0" : lease.gateway());
        sites.serve(router, there.name(), 80);
    }

    void disconnect() {
        sites.sh(LAPTOP, "for link in eth0 wlan0 wwan0; do ip link delete $link 2>/dev/null || true; done");
    }

    void moveTo(Place there) throws IOException {
        if (built.add(there)) {
            build(there);
        }
        disconnect();
        connect(there, there.device(), 600);
    }

    /** Comes home with the mobile link still up. */
    void plugInCable() {
        connect(Place.HOME, "eth0", 100);
    }

    /** Sets addresses, routes and the name server as NetworkManager would. */
    private void connect(Place there, String device, int metric) {
        Lease lease = leaseAt(there);
        long laptop = Lab.usable(network.lab.node(LAPTOP).host(), "the laptop").pid();
        sites.sh(
                there.router(),
                "ip link add laptop up master lan0 type veth peer name %s address 02:00:00:00:02:01 netns %d"
                        .formatted(device, laptop));
        sites.sh(LAPTOP, """
        ip link set %1$s up
        ip address add %2$s/%3$d dev %1$s metric %5$d
        ip route add default via %4$s dev %1$s metric %5$d
        """.formatted(device, lease.address(), lease.prefixLength(), lease.gateway(), metric));
        nameServer = there == Place.TRAIN ? "fe80::1%" + device : lease.gateway();
        if (resolved == null) {
            useNameServer(LAPTOP, nameServer);
        } else {
            resolved.useServer(device, nameServer);
        }
        place = there;
    }

    private void useNameServer(int node, String server) {
        sites.sh(node, """
        rm -f /etc/resolv.conf
        (echo nameserver %s; echo options timeout:1 attempts:1) >/etc/resolv.conf
        echo 'hosts: files dns' >/etc/nsswitch.conf
        """.formatted(server));
    }

    Place place() {
        return place;
    }

    boolean usesExit() {
        return usesExit;
    }

    void useExit(boolean now) {
        assertNothingHasLeaked();
        post("/v1/exit", new RoutesJson.Request(null, now ? "node" + EXIT : null, null, null));
        usesExit = now;
        built.forEach(there -> sites.sh(there.router(), "nft reset counters"));
    }

    /** @param verb prefer, decline or reset */
    void chooseRoute(String verb) {
        prefersNas = verb.equals("prefer");
        declinesHome = verb.equals("decline");
        post("/v1/routes/reset", new RoutesJson.Choice(null));
        post("/v1/routes/" + verb, new RoutesJson.Choice(prefersNas ? NAS : HOME_RANGE));
    }

    private void post(String path, Record request) {
        network.agent(LAPTOP).post(path, request, RoutesJson.class);
    }

    /** What the laptop should have where it is, but lacks at this moment. */
    List<String> lacking() {
        Map<String, String> checks = new TreeMap<>();
        checks.put("the internet", page("203.0.113.9", "site sees 198.18.0." + (usesExit ? EXIT : place.router())));
        checks.put("its names", "RES_OPTIONS='timeout:1 attempts:1' getent ahostsv4 q$$.site.test");
        if (resolved != null) {
            checks.putAll(networkDnsChecks());
        }
        String neighbour =
                place == Place.AIRPORT ? AIRPORT_HOST : leaseAt(place).gateway();
        checks.put(
                "its own network",
                page(neighbour, place + " sees " + leaseAt(place).address()));
        checks.put("the exit", everyAddressOf(EXIT));
        // Without its relay, the laptop may need a minute to find a way through both NATs, and a finding says why.
        if (place == Place.AIRPORT) {
            return routing.findings(LAPTOP).contains("address-lost") ? failing(checks, EXIT) : List.of("a finding");
        }
        checks.put("the server", everyAddressOf(SERVER));
        if (!prefersNas && (place == Place.HOME || place == Place.HOTEL)) {
            checks.put(
                    "the local host at the NAS's address",
                    page(NAS, place + " sees " + leaseAt(place).address()));
        } else {
            checks.put("its choice of the route", (declinesHome ? "! " : "") + page(NAS, "HOME sees 192.168.1.2"));
        }
        return failing(checks, EXIT, SERVER);
    }

    private Map<String, String> networkDnsChecks() {
        Map<String, String> checks = new TreeMap<>();
        checks.put(
                "names for programs that bypass systemd-resolved", answer("site.test @" + nameServer, "203.0.113.9"));
        checks.put(
                "the network's domain",
                answer(
                        "node2.home.example.org A",
                        Objects.requireNonNull(network.identity(SERVER).meshIp4())));
        if (place != Place.AIRPORT) {
            checks.put("the Pi-hole", answer("ads.test", Dnsmasq.BLOCKED));
            // Where the local network has the NAS's address, the laptop's strict rp_filter drops the answers.
            if (prefersNas || (!declinesHome && place != Place.HOME && place != Place.HOTEL)) {
                checks.put("the NAS's domain", answer("nas.internal", NAS));
            }
        }
        return checks;
    }

    /** Asks for a new name in the domain, which is in no cache or hosts file. */
    private static String answer(String query, String address) {
        return "dig -r +short +tries=1 +time=1 q$$.%s | grep -Fx %s".formatted(query, address);
    }

    private List<String> failing(Map<String, String> checks, int... callers) {
        List<String> lacking = new ArrayList<>(failing(LAPTOP, checks));
        if (lacking.isEmpty()) {
            IntStream.of(callers)
                    .forEach(member -> lacking.addAll(
                            failing(member, Map.of("calls from node" + member, everyAddressOf(LAPTOP)))));
        }
        return lacking;
    }

    private static String page(String address, String text) {
        return "curl --silent --noproxy '*' --max-time 1 http://%s | grep -x '%s'".formatted(address, text);
    }

    /** Only members have this port open, so a local host with the same address does not pass for one. */
    private static String everyAddressOf(int member) {
        return "all=$(awk '$2 == \"node%d.weft\" { print $1 }' /etc/hosts); [ -n \"$all\" ] && for one in $all; do timeout 1 bash -c \": </dev/tcp/$one/%d\" || exit; done"
                .formatted(member, LivingNetwork.PORTS.get(0));
    }

    private List<String> failing(int node, Map<String, String> checks) {
        return sites.sh(
                        node,
                        checks.entrySet().stream()
                                .map(check -> "(%s) >/dev/null 2>&1 || echo \"%s\" &\n"
                                        .formatted(check.getValue(), check.getKey()))
                                .collect(Collectors.joining("", "", "wait")))
                .lines()
                .sorted()
                .toList();
    }

    /** Waits until the laptop lacks nothing. */
    void awaitAll() {
        assertThat(Deadline.of(LabWait.SOON).until(() -> lacking().isEmpty()))
                .as(() -> "at " + place + ", the laptop lacks " + lacking() + story())
                .isTrue();
        assertNothingHasLeaked();
    }

    String story() {
        return MEMBERS.stream()
                .map(node -> "\nnode" + node + ": " + routing.findings(node) + "\n"
                        + LogTail.of(network.folder(node).agentLog()))
                .collect(Collectors.joining());
    }

    boolean hasSentBesideTunnels(Place there) {
        return !sites.sh(there.router(), "nft list counters").contains("packets 0 ");
    }

    private void assertNothingHasLeaked() {
        if (usesExit) {
            assertThat(built).as("places where packets left beside the exit").noneMatch(this::hasSentBesideTunnels);
        }
    }

    @Override
    public void close() {
        sites.close();
        network.close();
    }
}
