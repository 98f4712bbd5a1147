package dev.weft.agent.firewall;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One table of nftables, or the filter table of iptables. A rule counts only if it surely applies, so the parsers leave
 * out the rules that compare anything other than what a {@link Condition} does.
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
    record Rule(List<Condition> conditions, Verdict verdict, String target) {}

    /** @param family {@code ip}, {@code ip6} or {@code inet} */
    record Hook(String chain, String family, boolean isForward, boolean dropsByDefault) {
        boolean sees(Packet packet) {
            return isForward == packet.isForwarded() && !family.equals(packet.ipv4() ? "ip6" : "ip");
        }
    }

    /** The chain at which such a packet enters and is then dropped; empty if it passes. */
    Optional<String> chainThatDrops(Packet packet) {
        return hooks.stream()
                .filter(hook -> hook.sees(packet))
                .filter(hook -> {
                    Verdict verdict = walk(hook.chain(), packet, 0);
                    return verdict == Verdict.DROP || (verdict == Verdict.RETURN && hook.dropsByDefault());
                })
                .map(Hook::chain)
                .findFirst();
    }

    private Verdict walk(String chain, Packet packet, int depth) {
        for (Rule rule : depth > MAX_DEPTH ? List.<Rule>of() : chains.getOrDefault(chain, List.of())) {
            if (!rule.conditions().stream().allMatch(condition -> condition.holdsFor(packet))) {
                continue;
            }
            boolean leaves = rule.verdict() == Verdict.JUMP || rule.verdict() == Verdict.GOTO;
            Verdict verdict = leaves ? walk(rule.target(), packet, depth + 1) : rule.verdict();
            if (rule.verdict() != Verdict.JUMP || verdict != Verdict.RETURN) {
                return verdict;
            }
        }
        return Verdict.RETURN;
    }

    boolean isIptables() {
        return !name.contains(" ");
    }
}
