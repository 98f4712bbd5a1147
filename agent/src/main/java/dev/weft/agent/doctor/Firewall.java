package dev.weft.agent.doctor;

import dev.weft.agent.finding.Code;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks whether this machine's packet filter lets other members in. An outbound-only machine is still reachable while
 * its tunnels are up, so a closed filter is only a note.
 */
final class Firewall {
    private static final String TOPIC = "firewall";
    private static final Pattern DROPPING_CHAIN = Pattern.compile("hook input [^;]*; policy drop");
    private static final Pattern DROPPING_POLICY = Pattern.compile("(?m)^-P INPUT DROP$");

    private final CommandRunner runner;
    private final List<Integer> ports;

    Firewall(CommandRunner runner, List<Integer> ports) {
        this.runner = runner;
        this.ports = ports;
    }

    Check look() {
        if (ask("firewall-cmd", "--state").strip().equals("running")) {
            return ofFirewalld();
        }
        String ufw = ask("ufw", "status");
        if (ufw.startsWith("Status: active")) {
            return named(ufw, "ufw", "ufw allow Weft, or: ufw allow " + ports("/udp", "; ufw allow "));
        }
        Optional<String> nft = answer("nft", "list", "ruleset");
        Optional<String> iptables = answer("iptables", "-S");
        String rules = nft.orElse("") + iptables.orElse("");
        if (DROPPING_CHAIN.matcher(rules).find()
                || DROPPING_POLICY.matcher(rules).find()) {
            return named(rules, "the packet filter", "accept UDP " + ports("", " and ") + " in its input chain");
        }
        return nft.isEmpty() && iptables.isEmpty()
                ? Check.found(TOPIC, Code.FIREWALL_UNKNOWN, "unknown: checking needs root, and nft or iptables")
                : Check.fine(TOPIC, "does not drop incoming packets by default");
    }

    /** See {@link ForwardFilter#look}. */
    Check forwarding(List<String> interfaces) {
        return answer("nft", "list", "tables").isEmpty()
                ? Check.found("forwarding", Code.NOT_PERMITTED, "unknown: checking needs root, and nft")
                : ForwardFilter.look(interfaces, command -> ask(command.toArray(String[]::new)));
    }

    private Check ofFirewalld() {
        boolean open = ask("firewall-cmd", "--list-services").matches("(?s).*\\bweft\\b.*")
                || ports.stream()
                        .allMatch(port -> ask("firewall-cmd", "--query-port=" + port + "/udp")
                                .strip()
                                .equals("yes"));
        return open
                ? Check.fine(TOPIC, "firewalld lets other members in")
                : closed("firewalld", "firewall-cmd --permanent --add-service=weft, then: firewall-cmd --reload");
    }

    /** Assumes that a port is open if the rules mention it. */
    private Check named(String rules, String filter, String way) {
        boolean open = rules.contains("Weft")
                || ports.stream()
                        .allMatch(port -> Pattern.compile("\\b" + port + "\\b")
                                .matcher(rules)
                                .find());
        return open ? Check.fine(TOPIC, filter + " has rules for the agent's ports") : closed(filter, way);
    }

    private static Check closed(String filter, String way) {
        return Check.found(
                TOPIC,
                Code.FIREWALL_CLOSED,
                filter + " may keep other members from reaching this one first; as root: " + way);
    }

    private String ports(String suffix, String separator) {
        return IntStream.range(0, ports.size())
                .mapToObj(index -> ports.get(index) + suffix)
                .collect(Collectors.joining(separator));
    }

    private String ask(String... command) {
        return answer(command).orElse("");
    }

    /** The command's output; empty if the tool is missing or refuses this user. */
    private Optional<String> answer(String... command) {
        try {
            return runner.has(command[0]) ? Optional.of(runner.run(List.of(command))) : Optional.empty();
        } catch (MachineException e) {
            return Optional.empty();
        }
    }
}
