package dev.weft.lab;

import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.rules.AccessJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.lab.ForwardingDraw.Host;
import dev.weft.lab.ForwardingDraw.Terms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A user, a router with a site, and an exit that is also a phone's gateway. Router and exit have a second provider, and
 * the site has a network behind its own gateway. The hosts can be set up anew while the agents run.
 */
final class ForwardingLab implements AutoCloseable {
    static final int USER = 1;
    static final int ROUTER = 2;
    static final int EXIT = 3;
    static final int PHONE = 7;
    static final String INTERNET = "203.0.113.9";
    static final String FAR_HOST = "192.168.7.20";
    static final String IPV6_HOST = "fd00:1::20";
    static final List<Integer> MEMBERS = List.of(USER, ROUTER, EXIT);

    private static final int PROVIDER = 4;
    private static final int SITE = 5;
    private static final int FAR = 6;
    private static final int SECOND_PROVIDER = 8;
    private static final int HOTEL = 9;
    private static final String LAN = "192.168.1.0/24";
    private static final String MAPPED = "10.201.1.0/24";

    final LivingNetwork network;
    final Sites sites;
    private final LabRouting routing;
    private List<PacketCounter> leaks = List.of();
    private @Nullable PacketCounter besideExit;
    private String phone = "";
    private ForwardingDraw now = ForwardingDraw.PLAIN;

    ForwardingLab(String name, Path scratch) throws IOException {
        network = new LivingNetwork(name, HOTEL, scratch);
        sites = new Sites(network);
        routing = new LabRouting(network);
        try {
            wire();
            join();
        } catch (IOException | RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    private void wire() throws IOException {
        sites.lan(SECOND_PROVIDER, "198.19.50.1/24");
        for (int node : List.of(ROUTER, EXIT)) {
            plug(node, SECOND_PROVIDER, "wan1", "198.19.50." + node + "/24");
        }
        sites.lan(FAR, FAR_HOST + "/24");
        plug(SITE, FAR, "far0", "192.168.7.1/24");
        sites.lan(SITE, "192.168.1.20/24", "192.168.1.21/24", IPV6_HOST + "/64");
        sites.plug(ROUTER, SITE, "192.168.1.2/24", "fd00:1::2/64");
        sites.lan(HOTEL, "192.168.1.20/24", "192.168.1.21/24");
        sites.plug(USER, HOTEL);
        sites.sh(FAR, "ip route add default via 192.168.7.1");
        sites.sh(SITE, "echo 1 >/proc/sys/net/ipv4/ip_forward; ip route add default via 192.168.1.2");
        sites.sh(ROUTER, "ip route add 192.168.7.0/24 via 192.168.1.20");
        sites.sh(PHONE, "ip route replace default via 198.18.0.4");
        for (int provider : List.of(PROVIDER, SECOND_PROVIDER)) {
            sites.address(provider, "lo", INTERNET + "/32");
            serve(provider, INTERNET);
        }
        serve(SITE, "192.168.1.20", "192.168.1.21", IPV6_HOST);
        serve(FAR, FAR_HOST);
        String toPrivate = "tcp flags & syn == syn ip daddr { 10.0.0.0/8, 192.168.0.0/16 } tcp ";
        leaks = List.of(
                PacketCounter.arriving(
                        sites, PROVIDER, toPrivate + "dport 7100 counter name seen\n" + toPrivate + "sport 7100"),
                PacketCounter.arriving(
                        sites,
                        SECOND_PROVIDER,
                        toPrivate + "dport 7100 counter name seen\n" + toPrivate + "sport 7100"),
                PacketCounter.arriving(sites, HOTEL, "ip daddr 192.168.1.20 tcp dport 7100"));
        besideExit = PacketCounter.leaving(sites, PROVIDER, "ip saddr " + INTERNET + " ip daddr 198.18.0.1");
    }

    private void plug(int node, int host, String device, String address) {
        sites.plug(node, host);
        sites.sh(
                node,
                "ip link set lan0 down; ip link set lan0 name %1$s up; ip address add %2$s dev %1$s"
                        .formatted(device, address));
    }

    private void serve(int node, String... addresses) throws IOException {
        sites.start(node, Probe.server(false, List.of(addresses)));
    }

    private void join() throws IOException {
        MEMBERS.forEach(node -> setUp(node, Host.PLAIN));
        List.of(ROUTER, EXIT).forEach(node -> network.install(node, USER, false));
        for (String range : List.of(LAN, "192.168.7.0/24", "fd00:1::/64")) {
            routing.offer(ROUTER, range, true);
        }
        routing.offer(EXIT, "exit", true);
        network.weft(USER, "name", "add", "nas", "192.168.1.20");
        String configuration =
                sites.sh(USER, "weft guest add phone --via node3 --exit --endpoint 198.18.0.3 --output -");
        sites.connectGuest(
                PHONE,
                configuration.replaceFirst(
                        "AllowedIPs.*", "AllowedIPs = 10.0.0.0/8, 192.168.0.0/16, fc00::/7, " + INTERNET));
        phone = configuration.replaceFirst("(?s).*Address = ([0-9.]+).*", "$1");
        network.settle(MEMBERS);
        serve(PHONE, phone);
        serve(USER, address(USER));
        serve(ROUTER, "192.168.1.2");
    }

    /** The address in the mesh. */
    String address(int node) {
        return node == PHONE
                ? phone
                : Objects.requireNonNull(network.identity(node).meshIp4());
    }

    /** A host of the site, as the members know it. */
    String atSite(int host) {
        return (now.terms() == Terms.MAPPED ? "10.201.1." : "192.168.1.") + host;
    }

    void setUp(ForwardingDraw draw) {
        setUp(ROUTER, draw.router());
        setUp(EXIT, draw.exit());
        setUp(USER, draw.user());
        sites.sh(SITE, "ip route replace 192.168.7.0/24 dev far0 mtu " + (draw.narrow() ? 1_380 : 1_500));
        sites.sh(USER, "ip -4 address flush lan0" + (draw.hotel() ? "; ip address add 192.168.1.77/24 dev lan0" : ""));
        if (draw.terms() != now.terms()) {
            offer(draw.terms());
        }
        if (!draw.rules().equals(now.rules())) {
            String text = draw.rules().isEmpty() ? "default allow" : String.join("\n", draw.rules());
            network.agent(USER).ask(Api.applyRules(new RulesRequestJson(text, null, null)));
        }
        network.agent(USER)
                .ask(Api.useExit(new RoutesJson.Request(null, draw.usesExit() ? "node3" : null, null, null)));
        now = draw;
        // An agent answers this once it has looked at its host again.
        MEMBERS.forEach(member -> network.agent(member).ask(Api.chooseRoute("reset", new RoutesJson.Choice(null))));
        network.settle(MEMBERS);
    }

    private void offer(Terms terms) {
        String range = terms == Terms.MAPPED ? MAPPED : LAN;
        network.agent(ROUTER)
                .ask(Api.removeRoute(
                        new RoutesJson.Request(now.terms() == Terms.MAPPED ? MAPPED : LAN, null, null, null)));
        network.agent(ROUTER)
                .ask(Api.offerRoute(new RoutesJson.Request(
                        LAN, null, terms == Terms.MAPPED ? MAPPED : null, terms != Terms.SITE_TO_SITE)));
        network.settle(MEMBERS);
        network.agent(USER).ask(Api.approveRoute(new RoutesJson.Request(range, "node2", null, null)));
    }

    void setUp(int node, Host host) {
        String first = "ip route add default via 198.18.0.4 metric ";
        String second = "ip route add default via 198.19.50.1 metric ";
        String defaults = switch (host.uplinks()) {
            case FIRST -> first + 1;
            case SECOND -> second + 1;
            case FIRST_AND_SECOND -> first + "1; " + second + 2;
            case SECOND_AND_FIRST, UNPLUGGED_SECOND_AND_FIRST -> second + "1; " + first + 2;
            case NONE -> "";
        };
        String rule = "ip rule add protocol 99 pref ";
        String rules = host.selector().isEmpty()
                ? ""
                : host.selector().equals("all")
                        ? rule + Math.max(0, host.priority() - 1) + " lookup main suppress_prefixlength 0; " + rule
                                + host.priority() + " lookup 100"
                        : rule + host.priority() + " " + host.selector() + " lookup 100";
        if (node != USER) {
            boolean isUnplugged = host.uplinks() == ForwardingDraw.Uplinks.UNPLUGGED_SECOND_AND_FIRST;
            sites.sh(SECOND_PROVIDER, "ip link set p" + node + (isUnplugged ? " down" : " up"));
        }
        sites.sh(node, """
                while ip rule del protocol 99 2>/dev/null; do :; done
                while ip route del default 2>/dev/null; do :; done
                ip route flush table 100 2>/dev/null || true
                %s
                %s
                %s
                echo %d | tee /proc/sys/net/ipv4/conf/all/rp_filter
                echo %d | tee /proc/sys/net/ipv4/ip_forward
                echo %d | tee /proc/sys/net/ipv6/conf/all/forwarding
                ip route flush cache
                """.formatted(
                        defaults,
                        rules.isEmpty() ? "" : "ip route add default via 198.18.0.4 table 100",
                        rules,
                        host.rpFilter(),
                        host.forwards() ? 1 : 0,
                        host.forwardsIpv6() ? 1 : 0));
    }

    static Probe probe(int from, String address) {
        return new Probe(from, "tcp " + address + " 7100");
    }

    boolean connects(int from, String address) {
        return Probe.failing(network.lab, List.of(probe(from, address))).isEmpty();
    }

    /** What the sender itself is told. A phone cannot ask, so the owner does. */
    AccessJson explain(int from, String address) {
        return network.agent(from == PHONE ? USER : from)
                .ask(Api.access(from == PHONE ? "phone" : "node" + from, address)
                        .with("port", "7100")
                        .with("protocol", "tcp"));
    }

    String state(int member, String range) {
        return routing.routes(member).routes().stream()
                .filter(route -> route.range().equals(range))
                .map(RoutesJson.RouteJson::state)
                .findFirst()
                .orElseThrow();
    }

    List<String> findings(int member) {
        return routing.findings(member);
    }

    /** The probes' packets that a provider or the hotel has seen since the last call, and should not have. */
    long leaked() {
        long direct = Objects.requireNonNull(besideExit).take();
        return leaks.stream().mapToLong(PacketCounter::take).sum() + (now.usesExit() ? direct : 0);
    }

    @Override
    public void close() {
        sites.close();
        network.close();
    }
}
