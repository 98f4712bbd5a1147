package dev.weft.agent.hosts;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.naming.DomainName;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What systemd-resolved should know about the mesh interface. The settings belong to the interface and vanish with it.
 *
 * @param index the interface's
 * @param server the mesh address of the resolver to ask
 * @param network the network's name
 * @param usesExit whether that resolver gets all questions because an exit is in use
 * @param domains those that it is asked about beside {@code .weft}; the root stands for all
 */
public record ResolvedLink(int index, InetAddress server, String network, boolean usesExit, List<DomainName> domains) {
    /** The name of the file, beside the agent's socket, in which it leaves this for the privileged unit. */
    static final String FILE = "resolver";

    /** Replaces {@link #FILE} when the agent ends. After a crash, its systemd unit sees to that. */
    static final String STOPPED_FILE = "resolver-stopped";

    /** Exists once systemd-resolved has started. */
    static final Path RESOLVED_SOCKET = Path.of("/run/systemd/resolve/io.systemd.Resolve");

    private static final int MAX_BYTES = 16 * 1_024;
    private static final String NO_SERVERS = "a(iayqs) 0";
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;

    public ResolvedLink {
        if (index < 1) {
            throw new IllegalArgumentException(index + " is not the index of an interface");
        }
        network = NodeName.check(network);
        domains = List.copyOf(domains);
    }

    boolean getsEverything() {
        return usesExit || domains.contains(DomainName.ROOT);
    }

    ResolvedLink withoutRoot() {
        return new ResolvedLink(
                index,
                server,
                network,
                usesExit,
                domains.stream().filter(domain -> !domain.isRoot()).toList());
    }

    void write(Path file) throws IOException {
        String more = domains.stream().map(domain -> " " + domain).collect(Collectors.joining());
        WantedNames.write(
                file, index + " " + server.getHostAddress() + " " + network + " " + usesExit + more, List.of());
    }

    /**
     * Tells systemd-resolved what an agent has left in the file, which is not trusted. Domains without consent are left
     * out rather than refused, which would keep the earlier ones in force.
     *
     * @return a summary for the user; empty if there is nothing to do
     */
    static String apply(Path file, DomainConsent consent, CommandRunner runner) {
        try {
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                return "";
            }
            if (Files.size(file) > MAX_BYTES) {
                throw new IOException("it is larger than " + MAX_BYTES + " bytes");
            }
            String[] words =
                    Files.readString(file, StandardCharsets.US_ASCII).strip().split(" ", -1);
            if (words.length < 4) {
                throw new IOException("no agent wrote it");
            }
            return new ResolvedLink(
                            Integer.parseInt(words[0]),
                            Endpoint.parseAddress(words[1]),
                            words[2],
                            Boolean.parseBoolean(words[3]),
                            Stream.of(words)
                                    .skip(4)
                                    .map(DomainName::new)
                                    .filter(consent::accepts)
                                    .toList())
                    .register(new ResolvedBus(runner));
        } catch (IOException | IllegalArgumentException | MachineException e) {
            throw new HostsException("cannot give " + file + " to systemd-resolved: " + e.getMessage(), e);
        }
    }

    private String register(ResolvedBus bus) {
        String servers = bus.link(index, "DNSEx");
        if (!servers.equals(NO_SERVERS) && !servers.endsWith(" " + NameDuties.DNS_PORT + " \"\"")) {
            throw new HostsException("another program has set DNS servers for interface " + index
                    + ", so they stay; 'resolvectl revert " + index + "' removes them");
        }
        String dnssec = dnssec(bus);
        // Without domains, a link with a server would get every question. So the server comes last.
        bus.set(index, "SetLinkDefaultRoute", "ib", List.of(Boolean.toString(getsEverything())));
        bus.set(index, "SetLinkDomains", "ia(sb)", domainWords(""));
        // The resolver speaks no TLS, and its own names are not signed. WireGuard protects the path to it.
        bus.set(index, "SetLinkDNSOverTLS", "is", List.of("no"));
        List<String> unsigned = new ArrayList<>(List.of(HostNames.DOMAIN));
        withoutRoot().domains.forEach(domain -> unsigned.add(domain.text()));
        bus.set(
                index,
                "SetLinkDNSSECNegativeTrustAnchors",
                "ias",
                Stream.concat(Stream.of(Integer.toString(unsigned.size())), unsigned.stream())
                        .toList());
        bus.set(index, "SetLinkDNSSEC", "is", List.of(dnssec));
        bus.set(index, "SetLinkDNSEx", "ia(iayqs)", serverWords(""));
        return "systemd-resolved asks " + new Endpoint(server, NameDuties.DNS_PORT) + " about "
                + (getsEverything() ? "every domain" : "." + String.join(", .", unsigned));
    }

    /** Whether systemd-resolved has these settings. */
    boolean isRegistered(ResolvedBus bus) {
        return bus.link(index, "DNSEx").equals("a(iayqs) " + String.join(" ", serverWords("\"")))
                && bus.link(index, "Domains").equals("a(sb) " + String.join(" ", domainWords("\"")))
                && ResolvedSecurity.text(bus.link(index, "DNSSEC")).equals(dnssec(bus));
    }

    /** Answers about other domains are validated as strictly as those that it replaces. */
    private String dnssec(ResolvedBus bus) {
        return getsEverything() ? ResolvedSecurity.read(bus, index).dnssec() : ResolvedSecurity.OFF;
    }

    /** Domains for routing only. With several networks, the longer one leads to the resolver of this one. */
    private List<String> domainWords(String quote) {
        List<String> all = new ArrayList<>(List.of(HostNames.DOMAIN, network + "." + HostNames.DOMAIN));
        withoutRoot().domains.forEach(domain -> all.add(domain.text()));
        if (getsEverything()) {
            all.add(".");
        }
        List<String> words = new ArrayList<>(List.of(Integer.toString(all.size())));
        all.forEach(domain -> words.addAll(List.of(quote + domain + quote, "true")));
        return words;
    }

    private List<String> serverWords(String quote) {
        byte[] address = server.getAddress();
        List<String> words = new ArrayList<>(List.of(
                "1",
                Integer.toString(server instanceof Inet4Address ? AF_INET : AF_INET6),
                Integer.toString(address.length)));
        for (byte part : address) {
            words.add(Integer.toString(Byte.toUnsignedInt(part)));
        }
        words.addAll(List.of(Integer.toString(NameDuties.DNS_PORT), quote + quote));
        return words;
    }
}
