package dev.weft.agent.firewall;

import dev.weft.agent.firewall.Condition.Field;
import dev.weft.agent.firewall.Ruleset.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Parses the output of {@code iptables -S}. */
final class IptablesListing {
    static final List<String> HOOKS = List.of("PREROUTING", "INPUT", "FORWARD");

    private static final Pattern WORD = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|\\S+");
    private static final Map<String, Field> FIELDS = Map.of(
            "-i", Field.IN,
            "-o", Field.OUT,
            "-s", Field.SOURCE,
            "-d", Field.DESTINATION,
            "--dst-type", Field.DESTINATION_TYPE,
            "-p", Field.PROTOCOL,
            "--dport", Field.PORT,
            "--dports", Field.PORT,
            "--ctstate", Field.STATE,
            "--state", Field.STATE);
    private static final List<String> MODULES =
            List.of("tcp", "udp", "multiport", "conntrack", "state", "addrtype", "comment");

    private IptablesListing() {}

    /** @param program {@code iptables} or {@code ip6tables} */
    static Ruleset parse(String program, String listing) {
        String family = program.equals("iptables") ? "ip" : "ip6";
        List<Ruleset.Hook> hooks = new ArrayList<>();
        Map<String, List<Ruleset.Rule>> chains = new HashMap<>();
        for (String line : listing.lines().toList()) {
            List<String> words =
                    WORD.matcher(line).results().map(MatchResult::group).toList();
            if (words.size() < 2) {
                continue;
            }
            String chain = words.get(1);
            List<Ruleset.Rule> rules = chains.computeIfAbsent(chain, name -> new ArrayList<>());
            if (words.get(0).equals("-P") && HOOKS.contains(chain)) {
                hooks.add(new Ruleset.Hook(chain, family, Packet.Stage.valueOf(chain), words.contains("DROP")));
            } else if (words.get(0).equals("-A")) {
                rule(words.subList(2, words.size())).ifPresent(rules::add);
            }
        }
        return new Ruleset(program, hooks, chains);
    }

    private static Optional<Ruleset.Rule> rule(List<String> words) {
        List<Condition> conditions = new ArrayList<>();
        int at = 0;
        while (at + 1 < words.size()) {
            boolean isNegated = words.get(at).equals("!");
            at += isNegated ? 1 : 0;
            String option = words.get(at);
            String value = at + 1 < words.size() ? words.get(at + 1) : "";
            Field field = FIELDS.get(option);
            if (option.equals("-j") || option.equals("-g")) {
                return Optional.of(new Ruleset.Rule(conditions, verdict(option, value), value));
            } else if (field != null) {
                conditions.add(new Condition(field, isNegated, List.of(value.split(",", -1))));
            } else if (!option.equals("--comment") && !(option.equals("-m") && MODULES.contains(value))) {
                break;
            }
            at += 2;
        }
        return Optional.empty();
    }

    /** A target such as LOG acts like a jump to an empty chain. */
    private static Verdict verdict(String option, String target) {
        return switch (target) {
            case "ACCEPT" -> Verdict.ACCEPT;
            case "DROP", "REJECT" -> Verdict.DROP;
            case "RETURN" -> Verdict.RETURN;
            default -> option.equals("-g") ? Verdict.GOTO : Verdict.JUMP;
        };
    }
}
