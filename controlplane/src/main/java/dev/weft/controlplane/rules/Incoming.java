package dev.weft.controlplane.rules;

import dev.weft.controlplane.identity.NodeId;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The traffic that one member accepts, from which senders, and why. */
public final class Incoming {
    private final NodeId receiver;
    private final List<Binding> bindings;

    /** For each guest with shares, those that are here. They take the place of the network's rules. */
    private final Map<NodeId, PortSet> shared;

    private final Predicate<AuthorRules> isOfNetwork;

    Incoming(NodeId receiver, List<Binding> bindings, Map<NodeId, PortSet> shared, Predicate<AuthorRules> isOfNetwork) {
        this.shared = shared;
        this.isOfNetwork = isOfNetwork;
        this.receiver = receiver;
        this.bindings = List.copyOf(bindings);
    }

    /**
     * One author's decision on a sender and port.
     *
     * @param rule the deciding rule; null when the default applies
     */
    public record Reason(
            AuthorRules ruleSet, boolean allows, @Nullable Rule rule) {}

    /** The traffic that both this and the other accept. */
    public Incoming and(Incoming other) {
        return new Incoming(
                receiver,
                Stream.concat(bindings.stream(), other.bindings.stream()).toList(),
                shared,
                isOfNetwork);
    }

    /** Whether both accept the same traffic. */
    public boolean acceptsSameAs(Incoming other) {
        return fromOthers().equals(other.fromOthers())
                && from(Visitors.ID).equals(other.from(Visitors.ID))
                && and(other).named().stream().allMatch(sender -> from(sender).equals(other.from(sender)));
    }

    public NodeId receiver() {
        return receiver;
    }

    /** Whether no rules restrict this receiver, so that all traffic is allowed. */
    public boolean isFree() {
        return bindings.isEmpty();
    }

    /** The ports open to the sender. Protocols other than TCP and UDP are allowed when all ports are open. */
    public PortSet from(NodeId sender) {
        return ports(sender);
    }

    /** Those of them that an allow line gives to whoever has the tag. */
    PortSet from(NodeId sender, Party.Tagged tag) {
        return binding(sender).stream()
                .flatMap(binding -> binding.clauses().stream())
                .filter(clause -> clause.rule().allows() && clause.rule().from().equals(tag))
                .map(Binding.Clause::ports)
                .reduce(PortSet.NONE, PortSet::union)
                .intersect(from(sender));
    }

    /** The ports open to a sender that no rule mentions by name or tag, such as a member that joins later. */
    public PortSet fromOthers() {
        return ports(null);
    }

    private PortSet ports(@Nullable NodeId sender) {
        PortSet open = shared.getOrDefault(sender, PortSet.ALL);
        for (Binding binding : binding(sender)) {
            open = open.and(binding.ports(sender));
        }
        return open;
    }

    private List<Binding> binding(@Nullable NodeId sender) {
        return shared.containsKey(sender)
                ? bindings.stream()
                        .filter(binding -> !isOfNetwork.test(binding.ruleSet()))
                        .toList()
                : bindings;
    }

    /** The senders that rules mention by name or tag, and the guests with shares. */
    public Set<NodeId> named() {
        Set<NodeId> named = new TreeSet<>(shared.keySet());
        for (Binding binding : bindings) {
            for (Binding.Clause clause : binding.clauses()) {
                if (clause.senders() != null) {
                    named.addAll(clause.senders());
                }
            }
        }
        return named;
    }

    /** The decision of each author with rules for this receiver. Traffic passes only if all of them allow it. */
    public List<Reason> why(NodeId sender, Protocol protocol, int port) {
        return binding(sender).stream()
                .map(binding -> {
                    Optional<Rule> rule = binding.decides(sender, protocol, port);
                    return new Reason(
                            binding.ruleSet(), binding.ports(sender).contains(protocol, port), rule.orElse(null));
                })
                .toList();
    }

    /** The rule sets that apply to this receiver. */
    public List<AuthorRules> ruleSets() {
        // A hash would read every line.
        Set<AuthorRules> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        return bindings.stream().map(Binding::ruleSet).filter(seen::add).toList();
    }

    /** The rule set closest to the receiver that blocks the sender on some port; null if there is none. */
    public @Nullable AuthorRules refuses(@Nullable NodeId sender) {
        return bindings.stream()
                .filter(binding ->
                        shared.containsKey(sender) || !binding.ports(sender).isAll())
                .map(Binding::ruleSet)
                .findFirst()
                .orElse(null);
    }
}
