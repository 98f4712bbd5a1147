package dev.weft.controlplane.rules;

import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.RuleFile.Line;
import dev.weft.controlplane.rules.RuleFile.Tag;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads one line of a file of access rules. Case, tabs and spaces do not matter. */
final class LineParser {
    static final Line BLANK = new Line(null, null, null, "");

    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Z}]");
    private static final Pattern ADDRESS =
            Pattern.compile("([0-9]+(\\.[0-9]+)+|[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*)(/.*)?");
    /** A tag or a service may have a number for its name, and an IPv6 address needs brackets before a port. */
    private static final Pattern WITH_PORT =
            Pattern.compile("(\\[[^]]+]|(?:tag|service):[^:]+|(?!(?:tag|service):)[^:]+):([0-9][0-9-]*(?:/[a-z]+)?)");

    private static final Pattern CLASH = Pattern.compile("\\s*(<{7}|={7}|>{7})");
    private static final String RULE = "'allow MEMBER to MEMBER port 22,443'";
    private static final String BEHIND_ROUTER = "Hosts behind a router send with its rights, so name the router";
    private static final String ONLY_ALLOWED =
            "ping works wherever a port is open, so only a line such as 'allow laptop to server port ping' can name it";

    private final MemberFinder finder;
    private final Function<String, Optional<KnownNames.Host>> hosts;

    /** A parser that knows no given names. */
    LineParser(MemberFinder finder) {
        this(finder, word -> Optional.empty());
    }

    LineParser(MemberFinder finder, Function<String, Optional<KnownNames.Host>> hosts) {
        this.finder = finder;
        this.hosts = hosts;
    }

    Line parse(String raw, int number) {
        return parseAll(raw, number).get(0);
    }

    /** A rule about a given name becomes one line for each of its addresses; see {@link HostLines}. */
    List<Line> parseAll(String raw, int number) {
        // Other members print this text on their terminals.
        String text = INVISIBLE.matcher(raw).replaceAll(" ");
        if (CLASH.matcher(text).lookingAt()) {
            throw new RuleException(
                    number, "two changes clash here: keep the lines that are to count, and delete this mark");
        }
        int hash = text.indexOf('#');
        String comment = hash < 0 ? "" : text.substring(hash).strip();
        String said = (hash < 0 ? text : text.substring(0, hash)).toLowerCase(Locale.ROOT);
        List<String> words = Arrays.stream(said.replace("=", " = ").split("[\\s,]+", -1))
                .filter(word -> !word.isEmpty())
                .toList();
        if (words.isEmpty()) {
            return List.of(comment.isEmpty() ? BLANK : new Line(null, null, null, comment));
        }
        try {
            return switch (words.get(0)) {
                case Rule.ALLOW, Rule.DENY -> rules(words, number, comment);
                case "default" -> List.of(Line.of(byDefault(words), comment));
                case "tag" -> List.of(new Line(null, tag(words), null, comment));
                case "expect" -> expectations(words, number, comment);
                case "untag" -> List.of(Line.of(untag(words), comment));
                case "renamed" -> List.of(Line.of(name(words), comment));
                default ->
                    throw new IllegalArgumentException(
                            "a line begins with allow, deny, default, tag or expect, not with '" + words.get(0)
                                    + "'; for example: " + RULE);
            };
        } catch (IllegalArgumentException e) {
            throw new RuleException(number, String.valueOf(e.getMessage()));
        }
    }

    private static Default byDefault(List<String> words) {
        return Stream.of(Default.DENY, Default.ALLOW)
                .filter(each -> each.text().equals(String.join(" ", words)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("write 'default deny' or 'default allow'"));
    }

    /** Reads {@code home:22} as {@code home port 22}. */
    private static List<String> withPortKeyword(List<String> words) {
        Matcher receiver = WITH_PORT.matcher(words.size() < 4 ? "" : words.get(3));
        if (!receiver.matches()) {
            return words;
        }
        List<String> spelt = new ArrayList<>(words);
        spelt.set(3, receiver.group(1).replaceAll("[\\[\\]]", ""));
        spelt.addAll(4, List.of("port", receiver.group(2)));
        return spelt;
    }

    private List<Line> rules(List<String> typed, int number, String comment) {
        List<String> words = withPortKeyword(typed);
        if (words.size() < 4 || !words.get(2).equals("to")) {
            throw new IllegalArgumentException(
                    "a rule names one sender and one receiver, like " + RULE + "; for several, give them a tag");
        }
        if (host(words.get(1)).isPresent()) {
            throw new IllegalArgumentException("'" + words.get(1)
                    + "' is a given name, which only receives: write it after 'to'. " + BEHIND_ROUTER);
        }
        Party from = party(words.get(1));
        KnownNames.Host host = host(words.get(3)).orElse(null);
        Party to = host == null
                ? party(words.get(3))
                : new Party.Range(host.addresses().get(0));
        if (from instanceof Party.Offering) {
            throw new IllegalArgumentException("a service only receives: write it after 'to'");
        } else if (to.equals(Visitors.PARTY)) {
            throw new IllegalArgumentException(
                    Visitors.WORD + " only sends: write " + Party.Exit.WORD + " for the way to the internet");
        } else if (from instanceof Party.Routed) {
            throw new IllegalArgumentException("a range only receives: write it after 'to'. " + BEHIND_ROUTER);
        }
        PortSet ports = words.size() == 4 ? PortSet.ALL : ports(words.subList(4, words.size()));
        boolean allows = words.get(0).equals(Rule.ALLOW);
        if (!allows && !ports.isAll() && to instanceof Party.Offering) {
            throw new IllegalArgumentException("a service is denied on whichever port it has: leave out 'port'");
        } else if (ports.ping() && (!allows || to instanceof Party.Offering)) {
            throw new IllegalArgumentException(ONLY_ALLOWED);
        }
        return host == null
                ? List.of(Line.of(new Rule(number, allows, from, to, ports), comment))
                : host.addresses().stream()
                        .map(address -> new Rule(number, allows, from, new Party.Range(address), ports))
                        .map(rule -> Line.of(rule, HostLines.mark(host.name(), comment)))
                        .toList();
    }

    /** Its sender, receiver and ports are those of a rule. */
    private List<Line> expectations(List<String> words, int number, String comment) {
        boolean isNever = words.size() > 2 && words.get(2).equals("never");
        int verb = isNever ? 3 : 2;
        if (words.size() < verb + 2 || !List.of("reaches", "reach").contains(words.get(verb))) {
            throw new IllegalArgumentException(
                    "write 'expect laptop reaches server port 22', or 'expect tag:visitors never reaches nas'");
        } else if (words.get(verb + 1).startsWith(Party.Offering.PREFIX)) {
            throw new IllegalArgumentException(
                    "services come and go without a signature, so expect a member or a tag, with a port");
        }
        List<String> asRule = new ArrayList<>(List.of(Rule.ALLOW, words.get(1), "to"));
        asRule.addAll(words.subList(verb + 1, words.size()));
        return rules(asRule, number, comment).stream()
                .map(line -> {
                    Rule rule = Objects.requireNonNull(line.rule());
                    if (rule.ports().ping()) {
                        throw new IllegalArgumentException(ONLY_ALLOWED);
                    }
                    return Line.of(
                            new Expectation(number, rule.from(), !isNever, rule.to(), rule.ports()), line.comment());
                })
                .toList();
    }

    private RuleFile.Untag untag(List<String> words) {
        if (words.size() != 4 || !words.get(2).equals("from")) {
            throw new IllegalArgumentException(
                    "say who loses which tag of its invite, for example: untag ci from runner");
        }
        return new RuleFile.Untag(label(words.get(1), "tag"), finder.find(words.get(3)));
    }

    private Optional<KnownNames.Host> host(String word) {
        return word.equals(Party.Everybody.WORD) ? Optional.empty() : hosts.apply(word);
    }

    private RuleFile.Name name(List<String> words) {
        if (words.size() != 4 || !words.get(2).equals("from")) {
            throw new IllegalArgumentException("say which name a member had, for example: renamed attic from server");
        }
        return new RuleFile.Name(finder.find(words.get(1)), NodeName.check(words.get(3)));
    }

    private Party party(String word) {
        if (word.equals(Party.Everybody.WORD)) {
            return new Party.Everybody();
        } else if (word.startsWith(Party.Tagged.PREFIX)) {
            return new Party.Tagged(label(word.substring(Party.Tagged.PREFIX.length()), "tag"));
        } else if (word.startsWith(Party.Offering.PREFIX)) {
            return new Party.Offering(label(word.substring(Party.Offering.PREFIX.length()), "service"));
        } else if (word.equals(Visitors.WORD) || word.equals(Visitors.ID.toString())) {
            return Visitors.PARTY;
        } else if (word.equals(Party.Exit.WORD)) {
            return new Party.Exit();
        } else if (ADDRESS.matcher(word).matches()) {
            IpPrefix range = Ranges.parse(word);
            if (range.prefixLength() == 0) {
                throw new IllegalArgumentException(
                        "write " + Party.Exit.WORD + " for the internet, or 'all' for everything");
            }
            return new Party.Range(range);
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

    private static PortSet ports(List<String> words) {
        boolean hasKeyword = words.get(0).equals("port") || words.get(0).equals("ports");
        // With its protocol, a port is recognizable without the keyword.
        if (!hasKeyword && !words.get(0).contains("/")) {
            throw new IllegalArgumentException(
                    "after the receiver comes 'port' or nothing, not '" + words.get(0) + "'");
        } else if (hasKeyword && words.size() == 1) {
            throw new IllegalArgumentException("say which port, for example: port 22,8000-8100");
        }
        return PortSet.union(
                words.stream().skip(hasKeyword ? 1 : 0).map(PortSet::parse).toList());
    }

    private Tag tag(List<String> words) {
        int first = words.size() > 2 && words.get(2).equals("=") ? 3 : 2;
        // With "=" and no member, the line declares a tag that only invites give.
        if (words.size() <= 2) {
            throw new IllegalArgumentException("say who gets which tag, for example: tag admins = laptop, anna");
        }
        TreeSet<NodeId> members = new TreeSet<>();
        words.subList(first, words.size()).forEach(word -> members.add(finder.find(word)));
        return new Tag(label(words.get(1), "tag"), members);
    }
}
