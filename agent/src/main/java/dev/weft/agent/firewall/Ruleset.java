package dev.weft.agent.firewall;

import dev.weft.agent.os.network.ContainerNetworks;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One table of nftables, or of iptables. A rule counts only if it surely applies, so the parsers leave out the rules
 * that compare anything other than what a {@link Condition} does.
 *
 * @param name {@code iptables}, {@code ip6tables}, or a table's family and name
 * @param hooks the chains at which packets enter
 */
record Ruleset(String name, List<Hook> hooks, Map<String, List<Rule>> chains) {
    /** The kernel refuses deeper jumps. */
    private static final int MAX_DEPTH = 16;

    /** What a rule does. */
    enum Verdict {
        ACCEPT,
        DROP,
        RETURN,
        JUMP,
        GOTO
    }

    /** @param target the chain of a jump */
    record Rule(List<Condition> conditions, Verdict verdict, String target) {
        boolean guardsContainers() {
            return verdict == Verdict.DROP
                    && conditions.stream()
                            .filter(condition -> condition.field() == Condition.Field.IN && condition.isNegated())
                            .anyMatch(condition -> condition.values().stream().anyMatch(ContainerNetworks::isBridge));
        }

        /** Docker closes a range with one raw rule for each container or port, so any part of the range counts. */
        boolean appliesTo(Packet packet) {
            boolean partCounts = packet.stage() == Packet.Stage.PREROUTING && guardsContainers();
            return conditions.stream()
                    .allMatch(condition -> partCounts ? condition.holdsForSome(packet) : condition.holdsFor(packet));
        }
    }

    /** @param family {@code ip}, {@code ip6} or {@code inet} */
    record Hook(String chain, String family, Packet.Stage stage, boolean dropsByDefault) {
        boolean sees(Packet packet) {
            return stage == packet.stage() && !family.equals(packet.ipv4() ? "ip6" : "ip");
        }
    }

    /**
     * Where a packet is dropped.
     *
     * @param chain the one at which it entered
     * @param guardsContainers whether the rule is one with which a container engine closes its bridge
     */
    record Drop(String chain, boolean guardsContainers) {}

    /** Empty if such a packet passes. */
    Optional<Drop> drop(Packet packet) {
        for (Hook hook : hooks.stream().filter(each -> each.sees(packet)).toList()) {
            Optional<Rule> deciding = walk(hook.chain(), packet, 0);
            if (deciding.map(rule -> rule.verdict() == Verdict.DROP).orElse(hook.dropsByDefault())) {
                return Optional.of(new Drop(
                        hook.chain(), deciding.filter(Rule::guardsContainers).isPresent()));
            }
        }
        return Optional.empty();
    }

    /** The rule that accepts or drops the packet; empty if the chain returns. */
    private Optional<Rule> walk(String chain, Packet packet, int depth) {
        for (Rule rule : depth > MAX_DEPTH ? List.<Rule>of() : chains.getOrDefault(chain, List.of())) {
            if (!rule.appliesTo(packet)) {
                continue;
            }
            Optional<Rule> deciding = switch (rule.verdict()) {
                case JUMP, GOTO -> walk(rule.target(), packet, depth + 1);
                case RETURN -> Optional.empty();
                case ACCEPT, DROP -> Optional.of(rule);
            };
            if (rule.verdict() != Verdict.JUMP || deciding.isPresent()) {
                return deciding;
            }
        }
        return Optional.empty();
    }

    boolean isIptables() {
        return !name.contains(" ");
    }
}
