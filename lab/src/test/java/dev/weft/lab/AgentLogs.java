package dev.weft.lab;

import dev.weft.lab.process.LabFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads member status changes from the agents' logs, because polling their views would miss short-lived states. */
final class AgentLogs {
    private final LabFolder folder;
    private final List<Integer> nodes;
    private final List<Long> lengths;

    private AgentLogs(LabFolder folder, List<Integer> nodes) {
        this.folder = folder;
        this.nodes = nodes;
        this.lengths = nodes.stream().map(this::length).toList();
    }

    /** Starts at the current end of each log. */
    static AgentLogs from(LabFolder folder, List<Integer> nodes) {
        return new AgentLogs(folder, nodes);
    }

    /**
     * Returns the numbers of the nodes for which {@code node} logged this change ({@code dead}, {@code suspected}, …).
     */
    Set<Integer> shown(int node, String change) {
        Set<Integer> found = new TreeSet<>();
        Matcher matcher = Pattern.compile("event=member-" + change + " .*name=node([0-9]+)")
                .matcher(newText(node));
        while (matcher.find()) {
            found.add(Integer.parseInt(matcher.group(1)));
        }
        return found;
    }

    /** When any node last logged a change of a member. */
    Instant lastChange() {
        Pattern change = Pattern.compile("ts=(\\S+) .* event=member-");
        return nodes.stream()
                .flatMap(node -> change.matcher(newText(node)).results())
                .map(line -> Instant.parse(line.group(1)))
                .max(Instant::compareTo)
                .orElseThrow();
    }

    /** Returns the text that the node has logged since {@link #from}. */
    String newText(int node) {
        try {
            byte[] log = Files.readAllBytes(path(node));
            int from = lengths.get(nodes.indexOf(node)).intValue();
            return new String(log, from, log.length - from, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long length(int node) {
        try {
            return Files.size(path(node));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path path(int node) {
        return folder.node("node" + node).agentLog();
    }
}
