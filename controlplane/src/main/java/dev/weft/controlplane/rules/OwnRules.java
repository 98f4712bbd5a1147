package dev.weft.controlplane.rules;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.routing.Guest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Access rules from a machine's own settings, which apply whatever others sign. They are never sent to other members.
 *
 * <p>They hold names, which may be ambiguous, mistyped or outdated. An allow line grants something only to the one
 * member that has the name now. A deny line covers every member that has the name or has had it, and all members if
 * there is none.
 *
 * @param allow allowed senders and ports, such as {@code laptop port 22}; if any are given, all others are denied
 * @param deny senders that are always denied
 */
public record OwnRules(List<String> allow, List<String> deny) {
    public static final OwnRules NONE = new OwnRules(List.of(), List.of());
    public static final int MAX_LINES = 100;

    /** Stands for the sender in a parsed line, until its name is resolved. */
    private static final Party NAMED = new Party.One(NodeId.NOBODY);

    public OwnRules {
        allow = List.copyOf(allow);
        deny = List.copyOf(deny);
    }

    /**
     * The settings as they apply to the present members.
     *
     * @param denied the members that each name in a deny line covers, to be passed to the next {@link #resolve}
     * @param doubts a message for each name that matches no member or several, with the consequence
     */
    public record Resolved(AuthorRules rules, Map<String, Set<NodeId>> denied, List<String> doubts) {}

    /** @param name the sender's name; empty for a tag or for all */
    private record Parsed(Rule rule, String name) {
        RuleFile.Line from(Party sender, NodeId self) {
            return RuleFile.Line.of(new Rule(0, rule.allows(), sender, new Party.One(self), rule.ports()), "");
        }
    }

    public boolean isEmpty() {
        return allow.isEmpty() && deny.isEmpty();
    }

    /** Checks a line for errors that do not depend on the membership. */
    public static Optional<String> fault(String line) {
        try {
            parse(Rule.ALLOW, line);
            return Optional.empty();
        } catch (RuleException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Resolves the names against the members.
     *
     * @param deniedBefore keeps a member denied after it has changed its name
     */
    public Resolved resolve(View view, NodeId self, Map<String, Set<NodeId>> deniedBefore) {
        List<RuleFile.Line> lines = new ArrayList<>();
        List<String> doubts = new ArrayList<>();
        MemberFinder finder = MemberFinder.in(view);
        for (String line : allow) {
            Parsed parsed = parse(Rule.ALLOW, line);
            Party sender = parsed.rule().from();
            try {
                sender = parsed.name().isEmpty() ? sender : new Party.One(finder.find(parsed.name()));
            } catch (IllegalArgumentException e) {
                doubts.add("allow \"" + line + "\" lets nobody in: " + e.getMessage());
            }
            lines.add(parsed.from(sender, self));
        }
        Map<String, Set<NodeId>> denied = new TreeMap<>();
        for (String line : deny) {
            Parsed parsed = parse(Rule.DENY, line);
            if (parsed.name().isEmpty()) {
                lines.add(parsed.from(parsed.rule().from(), self));
                continue;
            }
            Set<NodeId> meant = meant(parsed.name(), view, deniedBefore.getOrDefault(parsed.name(), Set.of()));
            meant.forEach(member -> lines.add(parsed.from(new Party.One(member), self)));
            if (meant.isEmpty()) {
                lines.add(parsed.from(new Party.Everybody(), self));
                doubts.add("deny \"" + line + "\" could mean anybody, so it denies ALL members: "
                        + KnownNames.in(view).whyNoMember(parsed.name()));
            } else {
                denied.put(parsed.name(), meant);
                coversOthers(parsed.name(), meant, view)
                        .ifPresent(names ->
                                doubts.add("deny \"" + line + "\" denies all that have or had this name: " + names));
            }
        }
        return new Resolved(new AuthorRules(self, new RuleFile(lines), null, true), denied, doubts);
    }

    private static Set<NodeId> meant(String name, View view, Set<NodeId> before) {
        Set<NodeId> meant = new TreeSet<>();
        Guest.withMembers(view).stream()
                .filter(member -> before.contains(member.id()) || couldMean(name, member))
                .forEach(member -> meant.add(member.id()));
        // A member that is no longer listed at all cannot send, and shows that the name was no typo.
        return meant.isEmpty() ? before : meant;
    }

    private static boolean couldMean(String word, Member member) {
        return KnownNames.couldMean(word, member.name(), member.id());
    }

    /** The members that a deny line covers, unless that is just the one that has the name. */
    private static Optional<String> coversOthers(String name, Set<NodeId> meant, View view) {
        List<Member> covered = Guest.withMembers(view).stream()
                .filter(member -> MemberNames.isCurrent(member) && meant.contains(member.id()))
                .toList();
        return covered.size() > 1 || covered.stream().anyMatch(member -> !couldMean(name, member))
                ? Optional.of(covered.stream().map(MemberNames::withId).collect(Collectors.joining(", ")))
                : Optional.empty();
    }

    private static Parsed parse(String verb, String line) {
        String[] senderAndPorts = line.strip().split("[\\s\\p{Z}]+", 2);
        String text =
                verb + " " + senderAndPorts[0] + " to all" + (senderAndPorts.length > 1 ? " " + senderAndPorts[1] : "");
        List<String> names = new ArrayList<>();
        Rule rule = new LineParser(word -> {
                    names.add(NodeName.check(MemberFinder.withoutDomain(word)));
                    return NodeId.NOBODY;
                })
                .parse(text, 0)
                .rule();
        if (rule == null) {
            throw new RuleException(0, "say who gets in, for example: laptop port 22");
        }
        return new Parsed(rule, rule.from().equals(NAMED) ? names.get(0) : "");
    }
}
