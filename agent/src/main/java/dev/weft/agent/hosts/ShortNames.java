package dev.weft.agent.hosts;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.program.command.Remedy;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names that also resolve without {@code .weft}. Whoever writes the hosts file takes them from the settings, which
 * belong to root, so neither a member nor the agent can claim one.
 *
 * @param labels those that the settings list
 */
public record ShortNames(Set<String> labels) {
    public static final ShortNames NONE = new ShortNames(Set.of());

    /** The address, then the first label of the first name. */
    private static final String START = "\\S+ ([a-z0-9-]+)\\." + HostNames.DOMAIN;

    private static final Pattern FULL_LINE = Pattern.compile(START + "(?: .*)?");
    private static final Pattern LINE_WITH_SHORT_NAME = Pattern.compile("(" + START + "(?: .*)?) \\2");

    public ShortNames {
        labels = Set.copyOf(labels);
    }

    /**
     * Appends the short names to their lines. They come last, so that an address still maps to the full name.
     *
     * @param rest the hosts file without these lines; a name that it defines stays with that host
     */
    List<String> addTo(List<String> lines, String rest) {
        if (labels.isEmpty()) {
            return lines;
        }
        Set<String> taken = HostsText.namesIn(rest, labels::contains);
        return lines.stream()
                .map(line -> {
                    Matcher parts = FULL_LINE.matcher(line);
                    return parts.matches() && labels.contains(parts.group(1)) && !taken.contains(parts.group(1))
                            ? line + " " + parts.group(1)
                            : line;
                })
                .toList();
    }

    /** A finding for each that nothing in the network has, as after a rename. */
    List<Finding> missingFrom(HostNames names) {
        Set<String> taken = labels.isEmpty() ? Set.of() : names.taken();
        return labels.stream()
                .filter(label -> !taken.contains(label))
                .sorted()
                .map(label -> Code.SHORT_NAME_UNKNOWN
                        .found("the short name '" + label + "' stands for nothing, because there is no " + label + "."
                                + HostNames.DOMAIN + "; if that was renamed, add its new name to shortNames")
                        .mendedBy(Remedy.here("To forget it", "weft config remove shortNames " + label)))
                .toList();
    }

    /** The line as it was before a short name was appended, whether or not the settings still list that. */
    static String removeFrom(String line) {
        Matcher parts = LINE_WITH_SHORT_NAME.matcher(line.stripTrailing());
        return parts.matches() ? parts.group(1) : line;
    }
}
