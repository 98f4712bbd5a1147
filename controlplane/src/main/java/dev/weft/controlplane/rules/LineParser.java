package dev.weft.controlplane.rules;

import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.RuleFile.Line;
import dev.weft.controlplane.rules.RuleFile.Tag;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads one line of a file of access rules. Case, tabs and spaces do not matter. */
final class LineParser {
    static final Line BLANK = new Line(null, null, "");

    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?");
    private static final Pattern PORTS = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?");
    private static final Pattern UNSEEN = Pattern.compile("[\\p{Cntrl}\\p{Cf}]");
    private static final String RULE = "'allow MEMBER to MEMBER port 22,443'";

    private final MemberFinder finder;

    LineParser(MemberFinder finder) {
        this.finder = finder;
    }

    Line parse(String raw, int number) {
        // Other members print this text on their terminals.
        String text = UNSEEN.matcher(raw).replaceAll(" ");
        int hash = text.indexOf('#');
        String comment = hash < 0 ? "" : text.substring(hash).strip();
        String said = (hash < 0 ? text : text.substring(0, hash)).toLowerCase(Locale.ROOT);
        List<String> words = Arrays.stream(said.replace("=", " = ").split("[\\s,]+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
        if (words.isEmpty()) {
            return comment.isEmpty() ? BLANK : new Line(null, null, comment);
        }
        try {
            return switch (words.get(0)) {
                case Rule.ALLOW, Rule.DENY -> new Line(rule(words, number), null, comment);
                case "tag" -> new Line(null, tag(words), comment);
                default ->
                    throw new IllegalArgumentException("a line begins with allow, deny or tag, not with '"
                            + words.get(0) + "'; for example: " + RULE);
            };
        } catch (IllegalArgumentException e) {
            throw new RuleException(number, String.valueOf(e.getMessage()));
        }
    }

    private Rule rule(List<String> words, int number) {
        if (words.size() < 4 || !words.get(2).equals("to")) {
            throw new IllegalArgumentException(
                    "a rule names one sender and one receiver, like " + RULE + "; for several, give them a tag");
        }
        Party from = party(words.get(1));
        Party to = party(words.get(3));
        if (from instanceof Party.Offering) {
            throw new IllegalArgumentException("a service only receives: write it after 'to'");
        }
        PortSet ports = words.size() == 4 ? null : ports(words.subList(4, words.size()));
        if (ports != null && to instanceof Party.Offering) {
            throw new IllegalArgumentException("a service has a port of its own: leave out 'port'");
        }
        return new Rule(number, words.get(0).equals(Rule.ALLOW), from, to, ports == null ? PortSet.ALL : ports);
    }

    private Party party(String word) {
        if (word.equals(Party.Everybody.WORD)) {
            return new Party.Everybody();
        } else if (word.startsWith(Party.Tagged.PREFIX)) {
            return new Party.Tagged(label(word.substring(Party.Tagged.PREFIX.length()), "tag"));
        } else if (word.startsWith(Party.Offering.PREFIX)) {
            return new Party.Offering(label(word.substring(Party.Offering.PREFIX.length()), "service"));
        }
        return new Party.One(finder.find(word));
    }

    private static String label(String word, String what) {
        if (!LABEL.matcher(word).matches()) {
            throw new IllegalArgumentException("'" + word + "' is not a valid name for a " + what
                    + ": use up to 32 letters, digits and '-', and no '-' at the start or the end");
        }
        return word;
    }

    private static @Nullable PortSet ports(List<String> words) {
        if (!words.get(0).equals("port") && !words.get(0).equals("ports")) {
            throw new IllegalArgumentException(
                    "after the receiver comes 'port' or nothing, not '" + words.get(0) + "'");
        } else if (words.size() == 1) {
            throw new IllegalArgumentException("say which port, for example: port 22,8000-8100");
        }
        PortSet ports = PortSet.NONE;
        for (String word : words.subList(1, words.size())) {
            ports = ports.union(range(word));
        }
        return ports;
    }

    private static PortSet range(String word) {
        var matcher = PORTS.matcher(word);
        if (matcher.matches()) {
            int first = Integer.parseInt(matcher.group(1));
            int last = matcher.group(2) == null ? first : Integer.parseInt(matcher.group(2));
            if (first >= 1 && first <= last && last <= PortSet.MAX_PORT) {
                return PortSet.of(first, last);
            }
        }
        throw new IllegalArgumentException("'" + word + "' is not a port: use numbers from 1 to " + PortSet.MAX_PORT
                + ", or a range such as 8000-8100");
    }

    private Tag tag(List<String> words) {
        int first = words.size() > 2 && words.get(2).equals("=") ? 3 : 2;
        if (words.size() <= first) {
            throw new IllegalArgumentException("say who gets which tag, for example: tag admins = laptop, anna");
        }
        TreeSet<NodeId> members = new TreeSet<>();
        words.subList(first, words.size()).forEach(word -> members.add(finder.find(word)));
        return new Tag(label(words.get(1), "tag"), members);
    }
}
