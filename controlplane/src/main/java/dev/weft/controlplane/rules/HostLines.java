package dev.weft.controlplane.rules;

import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.RuleFile.Line;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lines of rules whose receiver is a given name. They are signed with the addresses that the name has at that
 * moment, so they mean the same to every agent, and only a signature changes what they open. A comment keeps the name,
 * and has no effect on access:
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

    /** The file with its lines about this name at the name's new addresses. */
    public static RuleFile following(RuleFile file, String name, List<IpPrefix> addresses) {
        if (file.lines().stream()
                .flatMap(line -> marked(line).stream())
                .filter(marked -> marked.name().equals(name))
                .map(Marked::address)
                .collect(Collectors.toSet())
                .equals(Set.copyOf(addresses))) {
            return file;
        }
        Set<String> written = new HashSet<>();
        return new RuleFile(file.lines().stream()
                .flatMap(line -> marked(line)
                                .filter(marked -> marked.name().equals(name))
                                .isEmpty()
                        ? Stream.of(line)
                        : addresses.stream()
                                .map(address -> withReceiver(line, new Party.Range(address)))
                                // A name with several addresses had a line for each.
                                .filter(moved -> written.add(moved.text(NodeId::toString))))
                .toList());
    }

    private static Line withReceiver(Line line, Party to) {
        Rule rule = Objects.requireNonNull(line.traffic());
        Expectation expected = line.expectation();
        return expected == null
                ? Line.of(new Rule(rule.line(), rule.allows(), rule.from(), to, rule.ports()), line.comment())
                : Line.of(
                        new Expectation(rule.line(), rule.from(), expected.reaches(), to, rule.ports()),
                        line.comment());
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
