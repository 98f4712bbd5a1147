package dev.weft.agent.hosts;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NodeName;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What systemd-resolved should know about the mesh interface. The settings belong to the interface and vanish with it.
 * They are made by index and with {@code busctl}, since the privileged unit has no network in which {@code resolvectl}
 * could look the interface up.
 *
 * @param index the interface's
 * @param server the mesh address of the resolver to ask
 * @param network the network's name
 * @param everything whether that resolver gets all questions, and not only those about {@code .weft}
 */
public record ResolvedLink(int index, InetAddress server, String network, boolean everything) {
    /** The name of the file, beside the agent's socket, in which it leaves this for the privileged unit. */
    static final String FILE = "resolver";

    /** Exists once systemd-resolved has started. */
    static final Path RESOLVED_SOCKET = Path.of("/run/systemd/resolve/io.systemd.Resolve");

    private static final int MAX_BYTES = 1_024;
    private static final String SERVICE = "org.freedesktop.resolve1";
    private static final String OBJECT = "/org/freedesktop/resolve1";
    private static final String NO_SERVERS = "a(iayqs) 0";
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;

    public ResolvedLink {
        if (index < 1) {
            throw new IllegalArgumentException(index + " is not the index of an interface");
        }
        network = NodeName.check(network);
    }

    void write(Path file) throws IOException {
        WantedNames.write(file, index + " " + server.getHostAddress() + " " + network + " " + everything, List.of());
    }

    /**
     * Tells systemd-resolved what an agent has left in the file, which is not trusted.
     *
     * @return a summary for the user; empty if there is nothing to do
     */
    static String apply(Path file, CommandRunner runner) {
        try {
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                return "";
            }
            if (Files.size(file) > MAX_BYTES) {
                throw new IOException("it is larger than " + MAX_BYTES + " bytes");
            }
            String[] words =
                    Files.readString(file, StandardCharsets.US_ASCII).strip().split(" ", -1);
            if (words.length != 4) {
                throw new IOException("no agent wrote it");
            }
            return new ResolvedLink(
                            Integer.parseInt(words[0]),
                            Endpoint.parseAddress(words[1]),
                            words[2],
                            Boolean.parseBoolean(words[3]))
                    .register(runner);
        } catch (IOException | IllegalArgumentException | MachineException e) {
            throw new HostsException("cannot give " + file + " to systemd-resolved: " + e.getMessage(), e);
        }
    }

    private String register(CommandRunner runner) {
        String servers = ask(runner, "DNSEx");
        if (!servers.equals(NO_SERVERS) && !servers.endsWith(" " + NameDuties.DNS_PORT + " \"\"")) {
            throw new HostsException("another program has set DNS servers for interface " + index
                    + ", so they stay; 'resolvectl revert " + index + "' removes them");
        }
        // Without domains, a link with a server would get every question. So the server comes last.
        call(runner, "SetLinkDefaultRoute", "ib", List.of(Boolean.toString(everything)));
        call(runner, "SetLinkDomains", "ia(sb)", domainWords(""));
        // Global settings would apply otherwise. WireGuard already encrypts and authenticates the answers.
        call(runner, "SetLinkDNSOverTLS", "is", List.of("no"));
        call(runner, "SetLinkDNSSEC", "is", List.of("no"));
        call(runner, "SetLinkDNSEx", "ia(iayqs)", serverWords(""));
        return "systemd-resolved asks " + new Endpoint(server, NameDuties.DNS_PORT) + " about "
                + (everything ? "every domain" : "." + HostNames.DOMAIN);
    }

    /** Whether systemd-resolved has these settings. Any user may ask. */
    boolean isRegistered(CommandRunner runner) {
        return ask(runner, "DNSEx").equals("a(iayqs) " + String.join(" ", serverWords("\"")))
                && ask(runner, "Domains").equals("a(sb) " + String.join(" ", domainWords("\"")));
    }

    /** Domains for routing only. With several networks, the longer one leads to the resolver of this one. */
    private List<String> domainWords(String quote) {
        List<String> domains = new ArrayList<>(List.of(HostNames.DOMAIN, network + "." + HostNames.DOMAIN));
        if (everything) {
            domains.add(".");
        }
        List<String> words = new ArrayList<>(List.of(Integer.toString(domains.size())));
        domains.forEach(domain -> words.addAll(List.of(quote + domain + quote, "true")));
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

    private String ask(CommandRunner runner, String property) {
        // D-Bus escapes a leading digit as "_3" and the digit.
        return runner.run(busctl("get-property", OBJECT + "/link/_3" + index, SERVICE + ".Link", property))
                .strip();
    }

    private void call(CommandRunner runner, String method, String signature, List<String> values) {
        List<String> command = busctl("call", OBJECT, SERVICE + ".Manager", method, signature, Integer.toString(index));
        command.addAll(values);
        runner.run(command);
    }

    private static List<String> busctl(String verb, String... arguments) {
        List<String> command = new ArrayList<>(List.of("busctl", "--auto-start=no", verb, SERVICE));
        command.addAll(List.of(arguments));
        return command;
    }
}
