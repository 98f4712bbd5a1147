package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.rules.RulesJson;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds the access rules that end when their signer's membership ends. */
final class EndingRules {
    private EndingRules() {}

    /**
     * A line for the user about each member whose rules end; empty when there are none.
     *
     * @param members supplies their names or ids; called only if there are rules
     */
    static String of(WeftCommand command, Supplier<List<String>> members) {
        RulesJson rules;
        try {
            rules = command.ask(agent -> agent.get("/v1/rules", RulesJson.class));
        } catch (RefusedException e) {
            // An agent that has not been restarted since the update does not support rules.
            return "";
        }
        List<RulesJson.SignedJson> binding = rules.rules().stream()
                .filter(signed -> signed.binds().stream().anyMatch(bound -> !bound.equals(signed.author())))
                .toList();
        if (binding.isEmpty()) {
            return "";
        }
        List<String> leaving = members.get();
        return binding.stream()
                .filter(signed -> leaving.contains(signed.id()) || leaving.contains(signed.author()))
                .map(signed -> "The access rules of " + signed.author() + " end, which bind "
                        + String.join(", ", signed.binds())
                        + ": 'weft rules' shows them, to be signed by somebody else.\n")
                .collect(Collectors.joining());
    }
}
