package dev.weft.controlplane.rules;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rules in force and the members they bind: their author, and everyone the author invited, directly or indirectly.
 * Traffic passes only if every author with rules for its receiver allows it. So no member can open what a member above
 * it has closed, and the order in which rules arrive does not matter.
 */
public final class Rulebook {
    private final Map<NodeId, Member> members = new HashMap<>();
    private final Map<NodeId, AuthorRules> words = new TreeMap<>();
    /** The rules from this machine's settings, which bind only this machine. */
    private final @Nullable AuthorRules settings;

    /** Ignores the rules of members that have left or were revoked, because nobody could ever change them. */
    public Rulebook(View view, Collection<AuthorRules> words) {
        this.settings = null;
        view.members().forEach(member -> members.put(member.id(), member));
        for (AuthorRules word : words) {
            if (isMember(word.author())) {
                this.words.put(word.author(), word);
            }
        }
    }

    private boolean isMember(NodeId node) {
        Member member = members.get(node);
        return member != null && member.status() != MemberStatus.LEFT && member.status() != MemberStatus.REVOKED;
    }

    /** A copy in which the draft replaces its author's rules. */
    public Rulebook with(AuthorRules draft) {
        Map<NodeId, AuthorRules> changed = new TreeMap<>(words);
        changed.put(draft.author(), draft);
        return new Rulebook(members, changed, settings);
    }

    /** A copy that includes the rules from a machine's settings. */
    public Rulebook with(OwnRules own, View view, NodeId self) {
        return own.isEmpty() ? this : new Rulebook(members, words, own.word(view, self));
    }

    private Rulebook(Map<NodeId, Member> members, Map<NodeId, AuthorRules> words, @Nullable AuthorRules settings) {
        this.settings = settings;
        this.members.putAll(members);
        this.words.putAll(words);
    }

    /** The rule sets, sorted by author. */
    public Collection<AuthorRules> words() {
        return List.copyOf(words.values());
    }

    public Optional<AuthorRules> of(NodeId author) {
        return Optional.ofNullable(words.get(author));
    }

    /** The authors whose rules bind the member: the member itself, then its chain of inviters up to the founder. */
    public List<NodeId> above(NodeId member) {
        Set<NodeId> above = new LinkedHashSet<>();
        @Nullable Member next = members.get(member);
        while (next != null && above.add(next.id())) {
            NodeId inviter = next.inviter();
            next = inviter == null ? null : members.get(inviter);
        }
        return List.copyOf(above);
    }

    /**
     * Rejects lines that name a receiver the author's rules do not bind.
     *
     * @param names for the message
     */
    public void requireBound(RuleFile file, NodeId author, Function<NodeId, String> names) {
        for (Rule rule : file.rules()) {
            if (rule.to() instanceof Party.One one && !above(one.member()).contains(author)) {
                throw new RuleException(
                        rule.line(),
                        "rules bind only their signer and members who joined through it, and "
                                + names.apply(one.member()) + " did not join through " + names.apply(author)
                                + "; sign this on "
                                + above(one.member()).stream().map(names).collect(Collectors.joining(" or ")));
            }
        }
    }

    /** Tags that the author's rules may use because members above the author assigned them. */
    public SortedSet<String> tagsAbove(NodeId author) {
        SortedSet<String> tags = new TreeSet<>();
        above(author).stream()
                .skip(1)
                .forEach(above -> of(above)
                        .ifPresent(word -> tags.addAll(word.file().tags().keySet())));
        return tags;
    }

    private Set<NodeId> tagged(String tag, List<NodeId> givers) {
        Set<NodeId> tagged = new TreeSet<>();
        givers.forEach(giver ->
                of(giver).ifPresent(word -> tagged.addAll(word.file().tags().getOrDefault(tag, new TreeSet<>()))));
        return tagged;
    }

    /** The traffic that a member accepts. */
    public Incoming into(NodeId receiver) {
        List<NodeId> above = above(receiver);
        List<Binding> bindings = new ArrayList<>();
        if (settings != null && settings.author().equals(receiver)) {
            bindings.add(binding(settings, receiver, above));
        }
        for (int i = 0; i < above.size(); i++) {
            AuthorRules word = words.get(above.get(i));
            if (word != null) {
                Binding binding = binding(word, receiver, above.subList(i, above.size()));
                if (binding.saysAnything()) {
                    bindings.add(binding);
                }
            }
        }
        return new Incoming(receiver, bindings);
    }

    private Binding binding(AuthorRules word, NodeId receiver, List<NodeId> givers) {
        List<Binding.Clause> clauses = new ArrayList<>();
        boolean closes = false;
        Map<String, Set<NodeId>> tags = new HashMap<>();
        for (Rule rule : word.file().rules()) {
            PortSet ports = portsAt(rule, receiver, givers, tags);
            if (!ports.isEmpty()) {
                clauses.add(new Binding.Clause(rule, ports, senders(rule.from(), givers, tags)));
                closes |= rule.allows() && !(rule.to() instanceof Party.Offering);
            }
        }
        return new Binding(word, closes, clauses);
    }

    /** Empty when the rule does not apply to the receiver. */
    private PortSet portsAt(Rule rule, NodeId receiver, List<NodeId> givers, Map<String, Set<NodeId>> tags) {
        if (rule.to() instanceof Party.Offering offering) {
            return servicePorts(receiver, offering.service());
        }
        Set<NodeId> receivers = senders(rule.to(), givers, tags);
        return receivers == null || receivers.contains(receiver) ? rule.ports() : PortSet.NONE;
    }

    private PortSet servicePorts(NodeId receiver, String service) {
        PortSet ports = PortSet.NONE;
        Member member = members.get(receiver);
        for (Service offered : member == null ? List.<Service>of() : member.services()) {
            if (offered.name().equals(service)) {
                ports = ports.union(PortSet.of(offered.port(), offered.port()));
            }
        }
        return ports;
    }

    /** Null means all members. */
    private @Nullable Set<NodeId> senders(Party party, List<NodeId> givers, Map<String, Set<NodeId>> tags) {
        if (party instanceof Party.One one) {
            return Set.of(one.member());
        }
        return party instanceof Party.Tagged tagged
                ? tags.computeIfAbsent(tagged.tag(), tag -> tagged(tag, givers))
                : null;
    }
}
