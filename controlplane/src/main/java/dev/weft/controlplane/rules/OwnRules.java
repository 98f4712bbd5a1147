package dev.weft.controlplane.rules;

import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Access rules from a machine's own settings, which apply whatever others sign. They are never sent to other members.
 *
 * @param allow allowed senders and ports, such as {@code laptop port 22}; if any are given, all others are denied
 * @param deny senders that are always denied
 */
public record OwnRules(List<String> allow, List<String> deny) {
    public static final OwnRules NONE = new OwnRules(List.of(), List.of());
    public static final int MAX_LINES = 100;

    /** Placeholder for a name that cannot be resolved. */
    private static final NodeId NOBODY = new NodeId(0, 0);

    public OwnRules {
        allow = List.copyOf(allow);
        deny = List.copyOf(deny);
    }

    public boolean isEmpty() {
        return allow.isEmpty() && deny.isEmpty();
    }

    /** Checks a line for errors that do not depend on the membership. */
    public static Optional<String> fault(String said) {
        try {
            RuleFile.Line unused = line(Rule.ALLOW, said, NOBODY, name -> NOBODY);
            return Optional.empty();
        } catch (RuleException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Error messages for the names that currently match no member, or more than one. */
    public List<String> unclear(View view) {
        List<String> unclear = new ArrayList<>();
        AuthorRules unused = word(view, NOBODY, unclear::add);
        return unclear;
    }

    /** Converts these settings to a rule set of {@code self}, resolving names against the current members. */
    AuthorRules word(View view, NodeId self) {
        return word(view, self, unclear -> {});
    }

    private AuthorRules word(View view, NodeId self, Consumer<String> unclear) {
        MemberFinder members = MemberFinder.in(view);
        MemberFinder finder = name -> {
            try {
                return members.find(name);
            } catch (IllegalArgumentException e) {
                unclear.accept(String.valueOf(e.getMessage()));
                return NOBODY;
            }
        };
        List<RuleFile.Line> lines = new ArrayList<>();
        allow.forEach(said -> lines.add(line(Rule.ALLOW, said, self, finder)));
        deny.forEach(said -> lines.add(line(Rule.DENY, said, self, finder)));
        return new AuthorRules(self, new RuleFile(lines), null);
    }

    private static RuleFile.Line line(String verb, String said, NodeId self, MemberFinder finder) {
        String[] senderAndPorts = said.strip().split("\\s+", 2);
        String text = verb + " " + senderAndPorts[0] + " to " + self
                + (senderAndPorts.length > 1 ? " " + senderAndPorts[1] : "");
        RuleFile.Line line =
                new LineParser(name -> name.equals(self.toString()) ? self : finder.find(name)).parse(text, 0);
        if (line.rule() == null) {
            throw new RuleException(0, "say who gets in, for example: laptop port 22");
        }
        return line;
    }
}
