package dev.weft.agent.firewall;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.FilterTables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The rules that other programs have put into this machine's packet filters. A packet must pass all of them. */
public final class Firewalls {
    private final CommandRunner runner;
    private final Path root;
    private final Manager firewalld;
    private final List<Ruleset> rulesets = new ArrayList<>();

    /** The rules that one program lacks. */
    public record Gap(Manager manager, List<Opening> openings) {}

    private Firewalls(CommandRunner runner, Path root) {
        this.runner = runner;
        this.root = root;
        this.firewalld = new Firewalld(options -> output(Stream.concat(Stream.of("firewall-cmd"), options.stream())
                        .toList())
                .orElse(""));
    }

    /**
     * Empty if this user may not see the rules, or no program can list them.
     *
     * @param root the root of the file system
     */
    public static Optional<Firewalls> read(CommandRunner runner, Path root) {
        Firewalls firewalls = new Firewalls(runner, root);
        for (String program : List.of("iptables", "ip6tables")) {
            firewalls
                    .output(List.of(program, "-S"))
                    .map(filter -> List.of(
                            filter,
                            firewalls
                                    .output(List.of(program, "-t", "raw", "-S"))
                                    .orElse("")))
                    .orElse(List.of())
                    .forEach(rules -> firewalls.rulesets.add(IptablesListing.parse(program, rules)));
        }
        boolean hasIptables = !firewalls.rulesets.isEmpty();
        Optional<String> nft = firewalls.output(List.of("nft", "--stateless", "list", "ruleset"));
        NftListing.parse(nft.orElse("")).stream()
                .filter(table -> !table.name().startsWith("inet " + FilterTables.OWN_PREFIX))
                // nft cannot show all that iptables keeps in nftables.
                .filter(table -> !hasIptables || !belongsToIptables(table))
                .forEach(firewalls.rulesets::add);
        // Without nft, the rules of firewalld would go unseen, and the machine would look open.
        boolean isComplete = nft.isPresent()
                || (hasIptables
                        && firewalls.output(List.of("firewall-cmd", "--state")).isEmpty());
        return isComplete ? Optional.of(firewalls) : Optional.empty();
    }

    private static boolean belongsToIptables(Ruleset table) {
        return !table.name().startsWith("inet ")
                && table.hooks().stream().allMatch(hook -> IptablesListing.HOOKS.contains(hook.chain()));
    }

    /** Which programs drop any of these packets, and the rules that each lacks. */
    public List<Gap> gaps(List<Needs.Need> needs) {
        Map<Manager, Set<Opening>> missing = new LinkedHashMap<>();
        for (Ruleset rules : rulesets) {
            for (Needs.Need need : needs) {
                rules.drop(need.packet)
                        .ifPresent(drop -> missing.computeIfAbsent(
                                        managerOf(rules, drop, need.opening), same -> new LinkedHashSet<>())
                                .add(need.opening));
            }
        }
        return missing.entrySet().stream()
                .map(gap -> new Gap(gap.getKey(), List.copyOf(gap.getValue())))
                .toList();
    }

    private Manager managerOf(Ruleset rules, Ruleset.Drop drop, Opening opening) {
        String chain = drop.chain();
        Set<String> chains = rules.chains().keySet();
        if (rules.name().endsWith(" " + DockerSettings.TABLE)) {
            return new DockerSettings(root);
        } else if (!rules.isIptables()) {
            return rules.name().equals("inet firewalld") && !(opening instanceof Opening.Raw)
                    ? firewalld
                    : new Nftables(rules.name(), chain);
        } else if (drop.guardsContainers()
                && rulesets.stream().anyMatch(table -> table.chains().containsKey(Docker.CHAIN))) {
            // Docker's chains come before those of ufw and firewalld, whose rules would not help.
            return new Docker(new Iptables(rules.name(), Docker.CHAIN), root);
        } else if (chains.contains("ufw-user-input") || chains.contains("ufw6-user-input")) {
            return new Ufw();
        } else if (chains.contains("INPUT_ZONES")) {
            return firewalld;
        }
        return chain.equals("FORWARD") && chains.contains(Docker.CHAIN)
                ? new Docker(new Iptables(rules.name(), Docker.CHAIN), root)
                : new Iptables(rules.name(), chain);
    }

    /** Empty if the program is missing or refuses this user. */
    private Optional<String> output(List<String> command) {
        try {
            return runner.has(command.get(0)) ? Optional.of(runner.run(command)) : Optional.empty();
        } catch (MachineException e) {
            return Optional.empty();
        }
    }
}
