package dev.weft.agent.wireguard;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Settings for an interface and its peers, rendered either as a {@code wg set} command (several if they do not fit in
 * one) or as lines for a userspace WireGuard, which needs no command. Every user can see command arguments, so they
 * never include the private key.
 */
public final class WireGuardSet {
    /**
     * Linux allows 2 MiB of arguments, including a pointer for each. This many arguments leave headroom and cover about
     * 4,000 peers.
     */
    static final int MAX_WORDS = 40_000;

    private final List<String> beginning;
    /** Arguments that must stay together: the interface's own settings, then one group per peer. */
    private final List<List<String>> groups = new ArrayList<>();

    private final StringBuilder lines = new StringBuilder();

    public WireGuardSet(String interfaceName) {
        beginning = List.of("wg", "set", interfaceName);
    }

    public WireGuardSet listenPort(int port) {
        line("listen_port", port);
        return add("listen-port", String.valueOf(port));
    }

    /** Selects the peer that the following settings apply to, adding it if it does not exist. */
    public WireGuardSet peer(PublicKey32 key) {
        groups.add(new ArrayList<>());
        line("public_key", HexFormat.of().formatHex(key.toBytes()));
        return add("peer", key.toString());
    }

    public WireGuardSet removePeer(PublicKey32 key) {
        peer(key).line("remove", true);
        return add("remove");
    }

    public WireGuardSet endpoint(Endpoint endpoint) {
        line("endpoint", endpoint);
        return add("endpoint", endpoint.toString());
    }

    /** Replaces the allowed ranges of the peer. */
    public WireGuardSet allowedIps(Collection<IpPrefix> ranges) {
        line("replace_allowed_ips", true);
        ranges.forEach(range -> line("allowed_ip", range));
        return add("allowed-ips", ranges.stream().map(IpPrefix::toString).collect(Collectors.joining(",")));
    }

    /** @param seconds 0 disables the keepalive */
    public WireGuardSet keepalive(int seconds) {
        line("persistent_keepalive_interval", seconds);
        return add("persistent-keepalive", String.valueOf(seconds));
    }

    /** The commands: one, unless there are thousands of peers. */
    public List<List<String>> commands() {
        List<List<String>> commands = new ArrayList<>();
        List<String> command = new ArrayList<>(beginning);
        for (List<String> group : groups) {
            if (command.size() + group.size() > MAX_WORDS) {
                commands.add(List.copyOf(command));
                command = new ArrayList<>(beginning);
            }
            command.addAll(group);
        }
        commands.add(List.copyOf(command));
        return commands;
    }

    /** Returns all settings in the text format of WireGuard's cross-platform interface. */
    public String lines() {
        return lines.toString();
    }

    private void line(String name, Object value) {
        lines.append(name).append('=').append(value).append('\n');
    }

    private WireGuardSet add(String... words) {
        if (groups.isEmpty()) {
            groups.add(new ArrayList<>());
        }
        groups.getLast().addAll(List.of(words));
        return this;
    }
}
