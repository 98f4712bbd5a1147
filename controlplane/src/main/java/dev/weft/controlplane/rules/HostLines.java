package dev.weft.controlplane.rules;

import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.RuleFile.Line;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lines of rules whose receiver is a given name. They are signed with the addresses that the name has at that
 * moment, so they mean the same to every agent, and nothing that happens to the name later opens anything. A comment
 * keeps the name for people, and has no effect on access:
 *
 * <pre>
 * allow laptop to 192.168.1.20 port 445 # given name: nas
 * </pre>
 */
public final class HostLines {
    private static final String MARK = "# given name: ";
    private static final Pattern MARKED = Pattern.compile(MARK + "([a-z0-9-]{1,63})(?: +(#.*))?");

    private HostLines() {}

    /**
     * A name that has come to stand for other addresses than those that were signed.
     *
     * @param now empty if the name has been removed
     */
    public record Moved(String name, List<IpPrefix> signed, List<IpPrefix> now) {}

    /** @param comment the user's own */
    record Marked(String name, IpPrefix address, String comment) {}

    static String mark(String name, String comment) {
        return (MARK + name + " " + comment).strip();
    }

    static Optional<Marked> marked(Line line) {
        Matcher matcher = MARKED.matcher(line.comment());
        Rule rule = line.traffic();
        return rule != null && rule.to() instanceof Party.Range to && matcher.matches()
                ? Optional.of(
                        new Marked(matcher.group(1), to.range(), matcher.group(2) == null ? "" : matcher.group(2)))
                : Optional.empty();
    }

    /** The line with the name in place of the address, if signing that would give the same line. */
    static String text(Line line, KnownNames known, Function<NodeId, String> names) {
        return marked(line)
                .filter(marked -> !marked.name().equals(Party.Everybody.WORD)
                        && addresses(marked.name(), known).equals(List.of(marked.address())))
                .map(marked -> new Line(line.rule(), null, null, line.expectation(), null, null, marked.comment())
                        .text(names)
                        .replaceFirst(
                                Pattern.quote(" " + new Party.Range(marked.address()).text(names)),
                                " " + marked.name()))
                .orElseGet(() -> line.text(names));
    }

    /** The names in a file that do not stand for what was signed. */
    public static List<Moved> moved(RuleFile file, KnownNames known) {
        Map<String, Set<IpPrefix>> signed = new TreeMap<>();
        file.lines().stream()
                .flatMap(line -> marked(line).stream())
                .forEach(marked -> signed.computeIfAbsent(marked.name(), same -> new LinkedHashSet<>())
                        .add(marked.address()));
        return signed.entrySet().stream()
                .map(name -> new Moved(name.getKey(), List.copyOf(name.getValue()), addresses(name.getKey(), known)))
                .filter(name -> !Set.copyOf(name.signed()).equals(Set.copyOf(name.now())))
                .toList();
    }

    private static List<IpPrefix> addresses(String name, KnownNames known) {
        return known.host(name).map(KnownNames.Host::addresses).orElse(List.of());
    }
}
