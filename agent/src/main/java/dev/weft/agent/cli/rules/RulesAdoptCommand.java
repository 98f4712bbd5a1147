package dev.weft.agent.cli.rules;

import dev.weft.agent.http.client.Api;
import dev.weft.agent.rules.RulesDraftJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Gives a reinstalled machine its former place in the rules. */
@Command(
        name = "adopt",
        description = "Give a reinstalled machine the rights of the former member of its name.",
        footer = {
            "",
            "Any machine can take a name, so check in 'weft members' that it is yours. Revoke the former member first.",
            "",
            "Examples:",
            "  weft rules adopt server",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class RulesAdoptCommand extends SigningCommand {
    @Parameters(paramLabel = "NODE", description = "The new member: its name or its id.")
    private String node;

    @Override
    protected void run() {
        RulesDraftJson draft = ask(own.on(Api.rulesDraft()).with("adopt", node));
        sign(draft.text(), "the rules", draft.version());
    }
}
