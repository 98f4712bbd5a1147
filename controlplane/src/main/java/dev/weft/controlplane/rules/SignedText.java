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
 * The form in which rules are signed: with ids instead of names.
 *
 * <p>Version 0.8 denies everything if it cannot parse a line. So {@code default deny} is signed as a line that allows
 * nobody to all, which means the same there. Other new lines stand in an annotation, alone or behind a stricter line,
 * as several kinds do in the texts that earlier versions have signed:
 *
 * <pre>
 *   allow A to B port 22 #weft: allow A to B port 22,ping
 * </pre>
 *
 * An annotation that this version does not understand leaves the stricter line in force.
 */
public final class SignedText {
    private static final String ANNOTATION = "#weft: ";
    private static final Party NOBODY = new Party.One(NodeId.NOBODY);
    private static final String CLOSING =
            new Rule(0, true, NOBODY, new Party.Everybody(), PortSet.ALL).text(NodeId::toString);

    /** Tells somebody who reads the rules on version 0.8 what that line is for. */
    private static final String CLOSING_COMMENT = "# " + Default.DENY.text();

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
                .filter(line -> line.byDefault() != Default.UNSAID)
                .map(line -> write(line) + "\n")
                .collect(Collectors.joining());
    }

    private static String write(Line line) {
        // A user's comment must never pass for an annotation.
        String text = line.text(NodeId::toString).replace(ANNOTATION, "# weft: ");
        Rule rule = line.rule();
        if (line.byDefault() != null) {
            return line.byDefault() == Default.DENY ? CLOSING + " # " + text : ANNOTATION + text;
        }
        return rule != null && rule.ports().ping()
                ? withoutPing(rule).text(NodeId::toString) + " " + ANNOTATION + text
                : text;
    }

    /** It still closes its receiver. */
    private static Rule withoutPing(Rule rule) {
        return rule.ports().hasPorts()
                ? new Rule(
                        rule.line(), true, rule.from(), rule.to(), rule.ports().withPing(false))
                : new Rule(rule.line(), true, NOBODY, rule.to(), PortSet.ALL);
    }

    /** Parses a signed line, or the annotation that it carries. */
    static Line read(LineParser parser, String text, int number) {
        Line line = parser.parse(text, number);
        if (!line.comment().startsWith(ANNOTATION)) {
            return line.statement(NodeId::toString).equals(CLOSING)
                    ? Line.of(Default.DENY, line.comment().replaceFirst("^" + CLOSING_COMMENT + "( (?=#)|$)", ""))
                    : line;
        }
        try {
            return parser.parse(line.comment().substring(ANNOTATION.length()), number);
        } catch (RuleException e) {
            return new Line(line.rule(), line.tag(), line.name(), "");
        }
    }
}
