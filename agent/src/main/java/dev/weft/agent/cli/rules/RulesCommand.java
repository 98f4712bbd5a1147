package dev.weft.agent.cli.rules;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.rules.RulesJson;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the access rules. */
@Command(
        name = "rules",
        description = "Show, check or change the access rules: who may reach what.",
        subcommands = {RulesCheckCommand.class, RulesApplyCommand.class, RulesKeepCommand.class},
        footer = {
            "",
            "Without rules every member reaches every port of every other. Rules bind the machine that signs them and",
            "whoever came in by it; something passes when all who speak about its receiver allow it. Lines are like these:",
            "",
            "  tag admins = laptop, anna",
            "  allow tag:admins to server port 22,443",
            "  allow all to service:chat",
            "  deny printer to all",
            "",
            "Examples:",
            "  weft rules                             those in force",
            "  weft rules check office.rules          what they would change",
            "  weft rules apply --trial 5m office.rules",
            "  weft rules keep                        else they lapse after 5 minutes",
            "  weft explain laptop --to server:22     whether it may, and why",
        })
public final class RulesCommand extends WeftCommand {
    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    protected void run() {
        RulesJson rules = ask(agent -> agent.get("/v1/rules", RulesJson.class));
        if (json) {
            printJson(rules);
        } else {
            print(rules, out());
        }
    }

    /** Prints in the format of a rules file, with the explanations as comments. */
    static void print(RulesJson rules, PrintWriter out) {
        if (rules.rules().isEmpty()) {
            out.println("# No access rules: every member reaches every port of every other.");
        }
        for (RulesJson.SignedJson signed : rules.rules()) {
            out.println(
                    signed.entry().isEmpty()
                            ? "# From this machine's weft.toml; they bind only this machine."
                            : "# Signed by " + signed.author() + " at " + signed.since() + "; they bind "
                                    + (signed.binds().isEmpty() ? "nobody" : String.join(", ", signed.binds())) + ".");
            if (signed.trialSecondsLeft() > 0) {
                out.println("# On trial: they lapse in " + signed.trialSecondsLeft() + " s unless " + signed.author()
                        + " says 'weft rules keep'.");
            }
            out.print(signed.text());
        }
        if (!rules.trouble().isEmpty()) {
            out.println("# This machine is open: " + rules.trouble() + ".");
        }
        if (!rules.open().isEmpty()) {
            out.println("# Not enforced, or not yet, by " + String.join(", ", rules.open())
                    + ": an older agent ignores rules, and without nftables a machine stays open.");
        }
        out.flush();
    }
}
