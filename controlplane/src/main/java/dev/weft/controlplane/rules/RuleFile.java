package dev.weft.controlplane.rules;

import dev.weft.controlplane.identity.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What an author has written: rules, tags and comments, line by line. Rules may stand in any order.
 *
 * <pre>
 *   # whoever may work on the servers
 *   tag admins = laptop, anna
 *   allow tag:admins to server port 22,443
 *   allow all to service:chat
 *   deny printer to all
 * </pre>
 *
 * @param lines all of them; a line's number is its place
 */
public record RuleFile(List<Line> lines) {
    public static final int MAX_RULES = 2_000;
    /** The size limit, with names replaced by ids. */
    public static final int MAX_BYTES = 256 * 1024;

    /** Has no rules, and so forbids nothing. */
    public static final RuleFile EMPTY = new RuleFile(List.of());

    /**
     * One line.
     *
     * @param rule null unless the line is a rule
     * @param tag null unless the line assigns a tag
     * @param comment from the {@code #} on; empty when there is none
     */
    public record Line(@Nullable Rule rule, @Nullable Tag tag, String comment) {}

    /**
     * Assigns a tag to some members.
     *
     * @param name without the {@code tag:} prefix
     */
    public record Tag(String name, SortedSet<NodeId> members) {
        public Tag {
            members = Collections.unmodifiableSortedSet(members);
        }

        String text(Function<NodeId, String> names) {
            return "tag " + name + " = " + members.stream().map(names).collect(Collectors.joining(", "));
        }
    }

    public RuleFile {
        lines = List.copyOf(lines);
    }

    /**
     * Parses a file written by a user.
     *
     * @param tagsAbove tags assigned by other members whose rules bind the author
     * @throws RuleException when a line is invalid
     */
    public static RuleFile parse(String text, MemberFinder finder, Collection<String> tagsAbove) {
        RuleFile file = read(text, finder);
        FileCheck.check(file, tagsAbove);
        return file;
    }

    /**
     * Parses a signed file, which its author has already checked. Tags or members that it refers to may be gone by now;
     * such references grant nothing.
     */
    public static RuleFile parseSigned(String text) {
        return read(text, MemberFinder.BY_ID);
    }

    private static RuleFile read(String text, MemberFinder finder) {
        if (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw new RuleException(0, "it has more than " + MAX_BYTES + " bytes; use tags to shorten it");
        }
        LineParser parser = new LineParser(finder);
        List<Line> lines = new ArrayList<>();
        for (String line : text.split("\r\n|\r|\n", -1)) {
            lines.add(parser.parse(line, lines.size() + 1));
        }
        while (!lines.isEmpty() && lines.get(lines.size() - 1).equals(LineParser.BLANK)) {
            lines.remove(lines.size() - 1);
        }
        return new RuleFile(lines);
    }

    public List<Rule> rules() {
        List<Rule> rules = new ArrayList<>();
        for (Line line : lines) {
            if (line.rule() != null) {
                rules.add(line.rule());
            }
        }
        return rules;
    }

    /** The members of each tag; several lines may assign the same tag. */
    public SortedMap<String, SortedSet<NodeId>> tags() {
        SortedMap<String, SortedSet<NodeId>> tags = new TreeMap<>();
        for (Line line : lines) {
            Tag tag = line.tag();
            if (tag != null) {
                boolean unused = tags.computeIfAbsent(tag.name(), name -> new java.util.TreeSet<>())
                        .addAll(tag.members());
            }
        }
        return tags;
    }

    /** Renders the whole file, using the given member names. */
    public String write(Function<NodeId, String> names) {
        return lines.stream().map(line -> write(line, names) + "\n").collect(Collectors.joining());
    }

    private static String write(Line line, Function<NodeId, String> names) {
        Rule rule = line.rule();
        Tag tag = line.tag();
        String said = rule != null ? rule.text(names) : tag != null ? tag.text(names) : "";
        return said + (said.isEmpty() || line.comment().isEmpty() ? "" : " ") + line.comment();
    }
}
