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
 * <p>In texts that versions up to 0.8 have signed, some lines stand in an annotation, alone or behind a stricter line:
 *
 * <pre>
 *   deny A to B port 53 #weft: deny A to B port 53/udp
 * </pre>
 *
 * An annotation that this version does not understand leaves the stricter line in force.
 */
public final class SignedText {
    private static final String ANNOTATION = "#weft: ";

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
        return line.text(NodeId::toString).replace(ANNOTATION, "# weft: ");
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
