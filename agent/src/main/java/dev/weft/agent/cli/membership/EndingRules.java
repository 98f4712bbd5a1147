package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.rules.RulesJson;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Says what the end of a membership means for the access rules. */
final class EndingRules {
    private EndingRules() {}

    /**
     * A line for the user about each member whose rules end; empty when there are none.
     *
     * @param members supplies their names or ids; called only if there are rules
     */
    static String of(WeftCommand command, Supplier<List<String>> members) {
        List<RulesJson.SignedJson> binding = rules(command).stream()
                .filter(signed -> !signed.notes().isEmpty() || bindsOthers(signed))
                .toList();
        if (binding.isEmpty()) {
            return "";
        }
        List<String> leaving = members.get();
        return binding.stream()
                .filter(signed -> leaving.contains(signed.id()) || leaving.contains(signed.author()))
                .map(signed -> !bindsOthers(signed)
                        ? notes(signed)
                        : "The access rules of " + signed.author() + " end, which bind "
                                + String.join(", ", signed.binds())
                                + ": 'weft rules --author " + signed.author() + "' prints them until then, to be signed"
                                + " by somebody else.\n")
                .collect(Collectors.joining());
    }

    /** The notes on rules that still mention a former member, such as that another machine has its name. */
    static String notesAbout(WeftCommand command, String id) {
        return rules(command).stream()
                .filter(signed -> signed.text().contains(id))
                .map(EndingRules::notes)
                .collect(Collectors.joining());
    }

    private static boolean bindsOthers(RulesJson.SignedJson signed) {
        return !signed.network() && signed.binds().stream().anyMatch(bound -> !bound.equals(signed.author()));
    }

    private static String notes(RulesJson.SignedJson signed) {
        return signed.notes().stream().map(note -> "Note: " + note + ".\n").collect(Collectors.joining());
    }

    private static List<RulesJson.SignedJson> rules(WeftCommand command) {
        try {
            return command.ask(agent -> agent.get("/v1/rules", RulesJson.class)).rules();
        } catch (RefusedException e) {
            // An agent that has not been restarted since the update does not support rules.
            return List.of();
        }
    }
}
