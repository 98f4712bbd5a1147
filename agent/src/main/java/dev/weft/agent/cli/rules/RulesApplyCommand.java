package dev.weft.agent.cli.rules;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.DurationConverter;
import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.RulesRequestJson;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Signs access rules. */
@Command(
        name = "apply",
        description = "Sign these rules, in the place of those that this machine has signed before.",
        footer = {
            "",
            "Every machine that they bind enforces them within seconds. On trial, they lapse by themselves on each",
            "machine, even when nobody can be reached any more. An empty file lifts the rules of this machine.",
            "",
            "Examples:",
            "  weft rules apply --trial 5m office.rules",
            "  weft rules apply /dev/null",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class RulesApplyCommand extends WeftCommand {
    @Mixin
    private RulesInput input;

    @Option(
            names = "--trial",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "They lapse after this time, such as 5m, unless you run 'weft rules keep'.")
    private @Nullable Duration trial;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    protected void run() {
        RulesRequestJson request = input.request(this, trial);
        RulesJson rules = ask(agent -> agent.post("/v1/rules", request, RulesJson.class));
        if (json) {
            printJson(rules);
            return;
        }
        out().println(
                        trial == null
                                ? "Signed. 'weft rules' shows who enforces them."
                                : "Signed for " + DurationConverter.text(trial)
                                        + ". They lapse automatically unless you run: " + command() + " rules keep");
    }
}
