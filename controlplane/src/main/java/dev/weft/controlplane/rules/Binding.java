package dev.weft.controlplane.rules;

import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One author's rules for one receiver.
 *
 * @param closes whether traffic is denied by default, which is the case under {@code default deny}, and when an allow
 *     rule covers the receiver. Service rules do not count, or a machine would open up when its service stops
 * @param clauses the rules that apply to the receiver
 */
record Binding(AuthorRules ruleSet, boolean closes, List<Clause> clauses) {
    Binding {
        clauses = List.copyOf(clauses);
    }

    /**
     * One rule, as it applies to the receiver.
     *
     * @param senders null for all members
     */
    record Clause(Rule rule, PortSet ports, @Nullable Set<NodeId> senders) {
        /** @param sender null for a sender that no rule mentions by name or tag */
        boolean isAbout(@Nullable NodeId sender) {
            // What is denied to all is denied to visitors too, but what is allowed to all is not allowed to them.
            return senders == null
                    ? !(rule.allows() && Visitors.ID.equals(sender))
                    : sender != null && senders.contains(sender);
        }
    }

    boolean restrictsAnything() {
        return closes || clauses.stream().anyMatch(clause -> !clause.rule().allows());
    }

    /** An exit could pose as a visitor to escape its restrictions, so no default lets visitors in. */
    private boolean closesFor(@Nullable NodeId sender) {
        return closes || Visitors.ID.equals(sender);
    }

    PortSet ports(@Nullable NodeId sender) {
        List<PortSet> allowed = new ArrayList<>();
        List<PortSet> denied = new ArrayList<>();
        for (Clause clause : clauses) {
            if (clause.isAbout(sender)) {
                (clause.rule().allows() ? allowed : denied).add(clause.ports());
            }
        }
        return (closesFor(sender) ? PortSet.union(allowed) : PortSet.ALL).denying(PortSet.union(denied));
    }

    /** The rule that decides access to a port; empty when the port is closed or open by default. */
    Optional<Rule> decides(NodeId sender, Protocol protocol, int port) {
        List<Rule> about = clauses.stream()
                .filter(clause -> clause.isAbout(sender) && clause.ports().contains(protocol, port))
                .map(Clause::rule)
                .toList();
        return about.stream()
                .filter(rule -> !rule.allows())
                .findFirst()
                .or(() -> closesFor(sender) ? about.stream().findFirst() : Optional.empty());
    }
}
