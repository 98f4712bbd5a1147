package dev.weft.agent.hosts;

import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.naming.DomainName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of a hosts or known-hosts file, in which each network has a block of lines between two markers.
 * Everything else is preserved byte for byte, so removing the block restores the original file.
 *
 * @param block the lines of the block and those in the own domain, without line endings
 */
record HostsText(NetworkId network, BlockKind kind, String before, boolean unended, List<String> block, String after) {
    private static final String REMARK = " (names of its members; the agent replaces these lines)";
    /** Records that the file had no final newline before the block was added, so that removal can restore this. */
    private static final String UNENDED = " after an unended line";

    /** Maps bytes to characters one to one. */
    private static final java.nio.charset.Charset BYTES = StandardCharsets.ISO_8859_1;

    HostsText {
        block = List.copyOf(block);
    }

    static HostsText parse(byte[] content, NetworkId network) {
        return parse(content, network, BlockKind.HOSTS);
    }

    /** Finds the network's block. If it has been duplicated, keeps the first and drops the others. */
    static HostsText parse(byte[] content, NetworkId network, BlockKind kind) {
        List<String> lines = lines(new String(content, BYTES));
        StringBuilder before = new StringBuilder();
        StringBuilder after = new StringBuilder();
        List<String> block = new ArrayList<>();
        boolean found = false;
        boolean unended = false;
        int next = 0;
        while (next < lines.size()) {
            String line = lines.get(next++);
            if (DomainLines.isOf(network, line)) {
                block.add(line.stripTrailing());
                continue;
            }
            boolean afterUnended = isMark(line, begin(network, true));
            if (!afterUnended && !isMark(line, begin(network, false))) {
                (found ? after : before).append(line);
                continue;
            }
            boolean first = !found;
            found = true;
            unended = first ? afterUnended : unended;
            while (next < lines.size() && kind.allows(ShortNames.removeFrom(lines.get(next)))) {
                String ours = lines.get(next++).stripTrailing();
                if (first) {
                    block.add(ours);
                }
            }
            // A missing end marker means that the block was edited; lines that are not ours are kept.
            if (next < lines.size() && isMark(lines.get(next), end(network))) {
                next++;
            }
        }
        return new HostsText(
                network,
                kind,
                before.toString(),
                found ? unended : before.length() > 0 && before.charAt(before.length() - 1) != '\n',
                block,
                after.toString());
    }

    /** Splits the text, keeping the line endings. */
    private static List<String> lines(String text) {
        List<String> lines = new ArrayList<>();
        int start = 0;
        while (start < text.length()) {
            int end = text.indexOf('\n', start);
            int next = end < 0 ? text.length() : end + 1;
            lines.add(text.substring(start, next));
            start = next;
        }
        return lines;
    }

    private static String begin(NetworkId network, boolean unended) {
        return "# weft " + network + " begin" + (unended ? UNENDED : "") + REMARK;
    }

    private static String end(NetworkId network) {
        return "# weft " + network + " end";
    }

    private static boolean isMark(String line, String mark) {
        return line.stripTrailing().equals(mark);
    }

    /** @throws IllegalArgumentException when a line is not allowed in this block */
    HostsText with(List<String> lines) {
        lines.stream().filter(line -> !kind.allows(line)).findFirst().ifPresent(line -> {
            throw new IllegalArgumentException("\"" + line + "\" is not a line with names in ." + HostNames.DOMAIN);
        });
        return new HostsText(network, kind, before, unended, lines, after);
    }

    /** Call it after {@link #with}, which accepts no short names. */
    HostsText withShortNames(ShortNames names) {
        return new HostsText(network, kind, before, unended, names.addTo(block, before + after), after);
    }

    /** Call it after {@link #with}, and only for a domain that root accepts. */
    HostsText withDomain(DomainName domain) {
        List<String> lines = new ArrayList<>(block);
        lines.addAll(DomainLines.forHosts(network, block, domain, before + after));
        return new HostsText(network, kind, before, unended, lines, after);
    }

    /** Those of the wanted names that the text of a hosts file defines. */
    static Set<String> namesIn(String text, Predicate<String> isWanted) {
        return text.lines()
                .flatMap(line -> Stream.of(line.replaceFirst("#.*", "").split("\\s+", -1)))
                .map(word -> word.toLowerCase(Locale.ROOT))
                .filter(isWanted)
                .collect(Collectors.toSet());
    }

    byte[] bytes() {
        return (block.isEmpty() ? withoutBlock() : withBlock()).getBytes(BYTES);
    }

    private String withoutBlock() {
        boolean cut = unended && after.isEmpty() && before.endsWith("\n");
        return (cut ? before.substring(0, before.length() - 1) : before) + after;
    }

    private String withBlock() {
        String start = before.isEmpty() || before.endsWith("\n") ? before : before + "\n";
        Map<Boolean, String> inDomain = block.stream()
                .map(line -> line + "\n")
                .collect(Collectors.partitioningBy(line -> DomainLines.isOf(network, line), Collectors.joining()));
        return start + begin(network, unended) + "\n" + inDomain.get(false) + end(network) + "\n" + inDomain.get(true)
                + after;
    }
}
