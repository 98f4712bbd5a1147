package dev.weft.lab;

import static dev.weft.lab.HostLab.NAS;
import static dev.weft.lab.HostLab.NAS_ADDRESSES;
import static dev.weft.lab.HostLab.OWNER;
import static dev.weft.lab.HostLab.OWNERS_LAN;
import static dev.weft.lab.HostLab.PHONE;
import static dev.weft.lab.HostLab.PRINTER;
import static dev.weft.lab.HostLab.PRINTER_ADDRESSES;
import static dev.weft.lab.HostLab.SUBJECT;
import static dev.weft.lab.HostLab.SUBJECTS_LAN;
import static dev.weft.lab.HostLab.THIRD;
import static dev.weft.lab.HostLab.WEBSITE;

import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.hosts.NameDuties;
import dev.weft.controlplane.routing.Offer;
import java.util.List;
import java.util.stream.Stream;

/** What the machine of a {@link HostLab} does in the network. The relay comes last, since it adds a member. */
enum HostRole {
    MEMBER("member"),
    ROUTER("router"),
    SITE("site to site"),
    EXIT("exit"),
    EXIT_USER("exit's user"),
    GATEWAY("gateway"),
    RELAY("relay");

    private static final String NAME = "site.test";

    /** Its column in the manual's table. */
    final String title;

    HostRole(String title) {
        this.title = title;
    }

    /** Gives the machine this role, and returns what must work then. Its own connection is always among that. */
    List<Probe> assume(HostLab lab) {
        Stream<Probe> probes = switch (this) {
            case MEMBER -> {
                OWNERS_LAN.forEach(range -> lab.offer(OWNER, range, true));
                yield all(
                        toMember(lab, OWNER, SUBJECT),
                        toMember(lab, SUBJECT, OWNER),
                        toHost(SUBJECT, PRINTER_ADDRESSES));
            }
            case ROUTER -> {
                SUBJECTS_LAN.forEach(range -> lab.offer(SUBJECT, range, true));
                yield toHost(OWNER, NAS_ADDRESSES);
            }
            case SITE -> {
                SUBJECTS_LAN.forEach(range -> lab.offer(SUBJECT, range, false));
                OWNERS_LAN.forEach(range -> lab.offer(OWNER, range, false));
                yield all(
                        toHost(NAS, PRINTER_ADDRESSES),
                        toHost(PRINTER, NAS_ADDRESSES),
                        Probe.echoes(NAS, lab.meshAddresses(OWNER)));
            }
            case EXIT -> {
                lab.offer(SUBJECT, Offer.EXIT_KEY, true);
                lab.useExit(OWNER, SUBJECT);
                yield all(toHost(OWNER, WEBSITE), Probe.lookup(OWNER, NAME));
            }
            case EXIT_USER -> {
                lab.offer(OWNER, Offer.EXIT_KEY, true);
                lab.useExit(SUBJECT, OWNER);
                yield Stream.of();
            }
            case GATEWAY -> connectPhone(lab);
            case RELAY -> relay(lab);
        };
        lab.settle();
        return all(probes, toHost(SUBJECT, WEBSITE), Probe.lookup(SUBJECT, NAME))
                .toList();
    }

    void resign(HostLab lab) {
        lab.stopUsingExits();
        lab.withdrawOffers();
        if (this == GATEWAY) {
            lab.network.weft(OWNER, "guest", "remove", "phone");
        }
        lab.settle();
    }

    private static Stream<Probe> connectPhone(HostLab lab) {
        String configuration = lab.sites.sh(OWNER, "weft guest add phone --via node2 --endpoint 198.18.0.2 --output -");
        lab.sites.connectGuest(PHONE, configuration);
        List<String> phone = lab.network
                .agent(OWNER)
                .get("/v1/guests", GuestsJson.class)
                .guests()
                .get(0)
                .addresses();
        lab.serve(PHONE, false, phone);
        return all(
                Probe.echoes(PHONE, lab.meshAddresses(OWNER)),
                Probe.echoes(OWNER, phone),
                Probe.queries(PHONE, lab.meshAddresses(SUBJECT), 53, "node1.weft"),
                Probe.queries(PHONE, lab.meshAddresses(SUBJECT), 53, NAME));
    }

    private static Stream<Probe> relay(HostLab lab) {
        lab.network.configure(SUBJECT, "relay = true");
        // It joins before the cut, since the relay's firewall may be closed.
        lab.network.install(THIRD, OWNER, false);
        lab.network.settle(List.of(OWNER, SUBJECT, THIRD));
        lab.sites.sh(THIRD, """
                nft 'add table inet cut; add chain inet cut in { type filter hook prerouting priority raw; }'
                nft 'add chain inet cut out { type filter hook output priority raw; }'
                nft 'add rule inet cut in ip saddr 198.18.0.1 drop; add rule inet cut in ip6 saddr 2001:db8:1::1 drop'
                nft 'add rule inet cut out ip daddr 198.18.0.1 drop; add rule inet cut out ip6 daddr 2001:db8:1::1 drop'
                """);
        lab.serve(THIRD, false, lab.meshAddresses(THIRD));
        return all(toMember(lab, OWNER, THIRD), toMember(lab, THIRD, OWNER));
    }

    private static Stream<Probe> toMember(HostLab lab, int from, int to) {
        List<String> addresses = lab.meshAddresses(to);
        return all(Probe.echoes(from, addresses), Probe.queries(from, addresses, NameDuties.DNS_PORT, "node1.weft"));
    }

    private static Stream<Probe> toHost(int from, List<String> addresses) {
        return all(Probe.echoes(from, addresses), Probe.queries(from, addresses, 53, NAME));
    }

    @SafeVarargs
    private static Stream<Probe> all(Stream<Probe>... parts) {
        Stream<Probe> all = Stream.of();
        for (Stream<Probe> part : parts) {
            all = Stream.concat(all, part);
        }
        return all;
    }
}
