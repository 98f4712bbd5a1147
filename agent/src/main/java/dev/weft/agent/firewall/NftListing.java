package dev.weft.agent.firewall;

import dev.weft.agent.firewall.Condition.Field;
import dev.weft.agent.firewall.Ruleset.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the output of {@code nft --stateless list ruleset}. */
final class NftListing {
    private static final Pattern TABLE = Pattern.compile("table (\\w+) (\\S+) \\{.*");
    private static final Pattern CHAIN = Pattern.compile("chain (\\S+) \\{.*");
    private static final Pattern HOOK =
            Pattern.compile("type filter hook (input|forward|prerouting(?= priority raw)) .*");
    private static final Pattern WITHOUT_EFFECT = Pattern.compile(
            "comment \"[^\"]*\"|\\blog( prefix \"[^\"]*\")?( level \\w+)?(?= )|\\bcounter( name \"[^\"]*\")?(?= )");
    private static final Pattern VERDICT =
            Pattern.compile("(?:^| )(accept|drop|return|reject|jump|goto)(?: (\\S.*))?$");
    private static final Pattern VERDICT_MAP = Pattern.compile("(.*) vmap (?:\\{ (.*) }|@(\\S+))");
    private static final Pattern NAMED_MAP =
            Pattern.compile("map (\\S+) \\{[^{}]*: verdict[^{}]*elements = \\{([^{}]*)}");
    private static final Pattern MARK_BIT = Pattern.compile("meta mark & (0x\\p{XDigit}+) == \\1\\b");
    private static final Map<String, Field> FIELDS = Map.ofEntries(
            Map.entry("iif", Field.IN),
            Map.entry("iifname", Field.IN),
            Map.entry("oif", Field.OUT),
            Map.entry("oifname", Field.OUT),
            Map.entry("saddr", Field.SOURCE),
            Map.entry("daddr", Field.DESTINATION),
            Map.entry("fib daddr type", Field.DESTINATION_TYPE),
            Map.entry("meta nfproto", Field.FAMILY),
            Map.entry("meta l4proto", Field.PROTOCOL),
            Map.entry("protocol", Field.PROTOCOL),
            Map.entry("nexthdr", Field.PROTOCOL),
            Map.entry("dport", Field.PORT),
            Map.entry("markbit", Field.MARK),
            Map.entry("ct state", Field.STATE),
            Map.entry("ct status", Field.STATE));
    /**
     * The header whose field is compared, the field, and the value or an anonymous set. Named sets are not looked up.
     */
    private static final Pattern COMPARISON = Pattern.compile(
            "\\s*(?:(ip|ip6|tcp|udp|th) )?(" + String.join("|", FIELDS.keySet()) + ") (!= )?(\\{[^}]*}|[^@&\\s]\\S*)");

    private NftListing() {}

    /** The tables that filter IP packets. */
    static List<Ruleset> parse(String listing) {
        return Stream.of(listing.split("(?m)^(?=table )", -1))
                .flatMap(text -> table(text).stream())
                .toList();
    }

    private static Optional<Ruleset> table(String text) {
        Matcher head = TABLE.matcher(text);
        if (!head.lookingAt() || !List.of("ip", "ip6", "inet").contains(head.group(1))) {
            return Optional.empty();
        }
        String family = head.group(1);
        Ruleset table = new Ruleset(family + " " + head.group(2), new ArrayList<>(), new HashMap<>());
        Map<String, String> maps =
                NAMED_MAP.matcher(text).results().collect(Collectors.toMap(map -> map.group(1), map -> map.group(2)));
        String chain = "";
        for (String line : text.lines().map(String::strip).toList()) {
            Matcher newChain = CHAIN.matcher(line);
            Matcher hook = HOOK.matcher(line);
            if (newChain.matches() || line.equals("}")) {
                chain = line.equals("}") ? "" : newChain.group(1);
            } else if (hook.matches()) {
                table.hooks()
                        .add(new Ruleset.Hook(
                                chain,
                                family,
                                Packet.Stage.valueOf(hook.group(1).toUpperCase(Locale.ROOT)),
                                line.contains("policy drop")));
            } else if (!chain.isEmpty()) {
                table.chains()
                        .computeIfAbsent(chain, name -> new ArrayList<>())
                        .addAll(expanded(plain(line), maps)
                                .flatMap(each -> rule(each).stream())
                                .toList());
            }
        }
        return Optional.of(table);
    }

    /** Leaves only comparisons of a field with a value, and the verdict. */
    private static String plain(String text) {
        return MARK_BIT.matcher(WITHOUT_EFFECT.matcher(text).replaceAll(""))
                .replaceAll("markbit $1")
                .strip();
    }

    /**
     * A verdict map stands for one rule for each of its elements.
     *
     * @param named the elements of the table's maps
     */
    private static Stream<String> expanded(String line, Map<String, String> named) {
        Matcher map = VERDICT_MAP.matcher(line);
        if (!map.matches()) {
            return Stream.of(line);
        }
        String elements = map.group(2) != null ? map.group(2) : plain(named.getOrDefault(map.group(3), ""));
        return Stream.of(elements.split(",\\s+", -1)).map(element -> map.group(1) + " " + element.replace(" : ", " "));
    }

    private static Optional<Ruleset.Rule> rule(String line) {
        Matcher verdict = VERDICT.matcher(line);
        if (!verdict.find()) {
            return Optional.empty();
        }
        String comparisons = line.substring(0, verdict.start()).strip();
        List<Condition> conditions = new ArrayList<>();
        Matcher comparison = COMPARISON.matcher(comparisons);
        for (int at = 0; at < comparisons.length(); at = comparison.end()) {
            Field field =
                    comparison.region(at, comparisons.length()).lookingAt() ? FIELDS.get(comparison.group(2)) : null;
            if (field == null) {
                return Optional.empty();
            }
            implied(comparison.group(1)).ifPresent(conditions::add);
            conditions.add(new Condition(
                    field,
                    comparison.group(3) != null,
                    List.of(comparison.group(4).replaceAll("[{}\" ]", "").split(",", -1))));
        }
        String action = verdict.group(1);
        return Optional.of(new Ruleset.Rule(
                conditions,
                action.equals("reject") ? Verdict.DROP : Verdict.valueOf(action.toUpperCase(Locale.ROOT)),
                String.valueOf(verdict.group(2))));
    }

    /** To name a header is to require it. */
    private static Optional<Condition> implied(@Nullable String header) {
        return Optional.ofNullable(header).filter(name -> !name.equals("th")).map(name -> switch (name) {
            case "ip" -> new Condition(Field.FAMILY, false, List.of("ipv4"));
            case "ip6" -> new Condition(Field.FAMILY, false, List.of("ipv6"));
            default -> new Condition(Field.PROTOCOL, false, List.of(name));
        });
    }
}
