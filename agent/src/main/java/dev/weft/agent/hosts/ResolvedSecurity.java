package dev.weft.agent.hosts;

import dev.weft.controlplane.identity.AddressBytes;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Ranges;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * How systemd-resolved protects the questions that an exit's resolver would take over.
 *
 * @param dnssec the strictest mode of the global settings and of the interfaces that get questions about any domain
 * @param usesTls whether one of these has DNS over TLS
 * @param keepsTlsThroughExit whether all questions go by TLS to global servers on the internet, which an exit carries
 *     like any other traffic
 */
record ResolvedSecurity(String dnssec, boolean usesTls, boolean keepsTlsThroughExit) {
    static final String OFF = "no";

    private static final List<String> DNSSEC_MODES = List.of(OFF, "allow-downgrade", "yes");
    private static final int MAX_LINKS = 16;

    /** A global server has the index 0, or that of the loopback interface if it is on this machine. */
    private static final int LOOPBACK_INDEX = 1;

    private record Server(int index, InetAddress address) {
        boolean isGlobal() {
            return index <= LOOPBACK_INDEX;
        }

        boolean isOnInternet() {
            return !Ranges.isPrivate(IpPrefix.host(address))
                    && Ranges.UNROUTABLE.stream().noneMatch(range -> range.contains(address));
        }
    }

    /** @param meshIndex the mesh interface, whose settings are not the user's */
    static ResolvedSecurity read(ResolvedBus bus, int meshIndex) {
        List<Server> servers = servers(bus.global("DNS"));
        List<Server> global = servers.stream().filter(Server::isGlobal).toList();
        int dnssec = strictness(bus.global("DNSSEC"));
        boolean usesTls = !text(bus.global("DNSOverTLS")).equals(OFF);
        // Without the domain ".", the uplink's servers are asked too, and every missing name waits for their silence.
        boolean keepsTls = usesTls
                && !global.isEmpty()
                && global.stream().allMatch(Server::isOnInternet)
                && bus.global("Domains").contains(" 0 \".\" ");
        for (int index : servers.stream()
                .filter(server -> !server.isGlobal() && server.index() != meshIndex)
                .map(Server::index)
                .distinct()
                .limit(MAX_LINKS)
                .toList()) {
            if (bus.link(index, "DefaultRoute").equals("b true")) {
                dnssec = Math.max(dnssec, strictness(bus.link(index, "DNSSEC")));
                usesTls |= !text(bus.link(index, "DNSOverTLS")).equals(OFF);
            }
        }
        return new ResolvedSecurity(DNSSEC_MODES.get(dnssec), usesTls, keepsTls);
    }

    /** A mode that is not known here counts as the strictest. */
    private static int strictness(String property) {
        int index = DNSSEC_MODES.indexOf(text(property));
        return index < 0 ? DNSSEC_MODES.size() - 1 : index;
    }

    /** The value in {@code s "yes"}. */
    static String text(String property) {
        return property.replaceFirst("^s \"(.*)\"$", "$1");
    }

    /** After the signature and the count, each server is an index, a family, a length and the bytes of its address. */
    private static List<Server> servers(String property) {
        List<String> words = List.of(property.split(" ", -1));
        Iterator<Integer> numbers = words.stream().skip(2).map(Integer::valueOf).iterator();
        List<Server> servers = new ArrayList<>();
        while (numbers.hasNext()) {
            int index = numbers.next();
            int unusedFamily = numbers.next();
            byte[] address = new byte[numbers.next()];
            for (int i = 0; i < address.length; i++) {
                address[i] = numbers.next().byteValue();
            }
            servers.add(new Server(index, AddressBytes.toAddress(address)));
        }
        return servers;
    }
}
