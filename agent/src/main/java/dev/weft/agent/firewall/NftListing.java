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
    private static final Pattern VERDICT_MAP = Pattern.compile("(.*) vmap \\{ (.*) }");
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
        List<Ruleset> tables = new ArrayList<>();
        Ruleset table = new Ruleset("", new ArrayList<>(), new HashMap<>());
        String family = "";
        String chain = "";
        for (String line : listing.lines().map(String::strip).toList()) {
            Matcher newTable = TABLE.matcher(line);
            Matcher newChain = CHAIN.matcher(line);
            Matcher hook = HOOK.matcher(line);
            if (newTable.matches()) {
                family = newTable.group(1);
                table = new Ruleset(family + " " + newTable.group(2), new ArrayList<>(), new HashMap<>());
                if (List.of("ip", "ip6", "inet").contains(family)) {
                    tables.add(table);
                }
            } else if (newChain.matches() || line.equals("}")) {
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
                        .addAll(expanded(WITHOUT_EFFECT
                                        .matcher(line)
                                        .replaceAll("")
                                        .strip())
                                .flatMap(text -> rule(text).stream())
                                .toList());
            }
        }
        return tables;
    }

    /** A verdict map stands for one rule for each of its elements. */
    private static Stream<String> expanded(String line) {
        Matcher map = VERDICT_MAP.matcher(line);
        return map.matches()
                ? Stream.of(map.group(2).split(", ", -1))
                        .map(element -> map.group(1) + " " + element.replace(" : ", " "))
                : Stream.of(line);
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
