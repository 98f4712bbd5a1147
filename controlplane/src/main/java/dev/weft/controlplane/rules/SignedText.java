package dev.weft.controlplane.rules;

import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.RuleFile.Line;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The form in which rules are signed: with ids instead of names, and readable by every version that knows rules.
 *
 * <p>Version 0.2 ignores a whole file if it cannot parse one line. So a line with newer syntax is signed as the nearest
 * line of 0.2 that is at least as strict, followed by the real line in an annotation, which 0.2 takes for a comment:
 *
 * <pre>
 *   deny A to B port 53 #weft: deny A to B port 53/udp
 * </pre>
 *
 * An annotation that this version does not understand leaves the stricter line in force in the same way.
 */
public final class SignedText {
    private static final String ANNOTATION = "#weft: ";

    /** Stands in an allow line that closes its receiver and grants nothing. */
    static final NodeId NOBODY = new NodeId(0, 0);

    private SignedText() {}

    /** The text to sign. It records the current names of the members that it mentions, for {@link Namesakes}. */
    public static String write(RuleFile file, View view) {
        Set<NodeId> mentioned = file.allMembers();
        Set<Line> names = new LinkedHashSet<>();
        Guest.withMembers(view).stream()
                .filter(member -> mentioned.contains(member.id()))
                .forEach(member -> names.add(Line.of(new RuleFile.Name(member.id(), member.name()), "")));
        file.lines().forEach(names::remove);
        return Stream.concat(file.lines().stream(), names.stream())
                .map(line -> write(line) + "\n")
                .collect(Collectors.joining());
    }

    private static String write(Line line) {
        // A user's comment must never pass for an annotation.
        String text = line.text(NodeId::toString).replace(ANNOTATION, "# weft: ");
        RuleFile.Tag tag = line.tag();
        if (tag != null && tag.members().isEmpty()) {
            return "tag " + tag.name() + " = " + NOBODY + " " + ANNOTATION + text;
        }
        Rule rule = line.rule();
        if (line.name() != null
                || line.expectation() != null
                || line.untag() != null
                || (rule != null && (rule.isPinned() || rule.to() instanceof Party.Routed))) {
            return ANNOTATION + text;
        }
        return rule != null && needsNewAgent(rule)
                ? stricter(rule).text(NodeId::toString) + " " + ANNOTATION + text
                : text;
    }

    /** Whether version 0.2 enforces a stricter rule in place of this one. */
    public static boolean needsNewAgent(Rule rule) {
        return rule.isPinned()
                || (!(rule.to() instanceof Party.Routed)
                        && !rule.ports().tcp().equals(rule.ports().udp()));
    }

    private static Rule stricter(Rule rule) {
        PortSet ports = rule.allows()
                ? rule.ports().narrowedToBothProtocols()
                : rule.ports().widenedToBothProtocols();
        return ports.isEmpty()
                ? new Rule(rule.line(), true, new Party.One(NOBODY), rule.to(), PortSet.ALL)
                : new Rule(rule.line(), rule.allows(), rule.from(), rule.to(), ports);
    }

    /** Parses a signed line, or the annotation that it carries. */
    static Line read(LineParser parser, String text, int number) {
        Line line = parser.parse(text, number);
        if (!line.comment().startsWith(ANNOTATION)) {
            return line;
        }
        try {
            return parser.parse(line.comment().substring(ANNOTATION.length()), number);
        } catch (RuleException e) {
            return new Line(line.rule(), line.tag(), line.name(), "");
        }
    }
}
