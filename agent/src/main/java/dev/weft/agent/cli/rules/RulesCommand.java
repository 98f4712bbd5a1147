package dev.weft.agent.cli.rules;

import dev.weft.agent.cli.command.EnforcementReport;
import dev.weft.agent.cli.command.JsonCommand;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.rules.RulesDraftJson;
import dev.weft.agent.rules.RulesJson;
import dev.weft.agent.rules.edit.Remarks;
import dev.weft.controlplane.identity.NodeId;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the access rules. */
@Command(
        name = "rules",
        description = "Show, check or change the access rules: who may reach what.",
        subcommands = {
            RulesEditCommand.class,
            RulesCheckCommand.class,
            RulesApplyCommand.class,
            RulesKeepCommand.class,
            RulesLogCommand.class,
            RulesDiffCommand.class,
            RulesUndoCommand.class,
            RulesAdoptCommand.class
        },
        footer = {
            "",
            "Without rules every member reaches every port of every other. Any owner edits the network's rules, which",
            "bind everybody. Another member's rules bind itself and whoever came in by it. Something passes when all who",
            "speak about its receiver allow it. Rules with an allow line close all that they do not allow, unless they",
            "say 'default allow'. Lines are like these:",
            "",
            "  tag admins = laptop, anna",
            "  allow tag:admins to server port 22/tcp,443",
            "  allow all to service:chat port 51824",
            "  allow monitor to all port ping",
            "  deny printer to all",
            "  expect printer never reaches server",
            "",
            "Examples:",
            "  weft rules                             those in force",
            "  weft rules edit                        change them",
            "  weft rules undo                        take back the latest change",
            "  weft rules > office.rules              this machine's, to edit; those of others are comments",
            "  weft rules --author anna               anna's as lines, to sign them elsewhere",
            "  weft rules check office.rules          what they would change",
            "  weft rules apply --trial 5m office.rules",
            "  weft rules keep                        else they lapse after 5 minutes",
            "  weft explain laptop --to server:22     whether it may, and why",
        })
public final class RulesCommand extends JsonCommand {
    @Option(
            names = "--author",
            paramLabel = "NODE",
            description = "Print this member's rules as lines, instead of this machine's.")
    private @Nullable String author;

    @Override
    protected void run() {
        RulesJson rules = ask(Api.rules());
        if (json) {
            printJson(rules);
            return;
        }
        String node = author;
        String wanted =
                node == null ? null : ask(Api.member(named(node, "member"))).id();
        print(rules, wanted, wanted != null ? null : ask(Api.rulesDraft()), out());
        EnforcementReport report = EnforcementReport.now(this, Api.enforcement());
        if (!report.isComplete()) {
            out().println("# " + report.text());
        }
    }

    /**
     * Prints a rules file that holds one author's rules. Everything else is a comment, because lines of several authors
     * in one file would open what any of them allows.
     *
     * @param author an id; null for this machine
     * @param draft this machine's rules, merged if several versions apply
     */
    private void print(RulesJson rules, @Nullable String author, @Nullable RulesDraftJson draft, PrintWriter out) {
        if (rules.rules().isEmpty()) {
            out.println("# No access rules: every member reaches every port of every other.");
        }
        Optional<RulesJson.SignedJson> asLines = rules.rules().stream()
                .filter(signed -> !signed.entry().isEmpty()
                        && (author == null ? signed.self() : signed.id().equals(author)))
                .reduce((older, newer) -> newer);
        boolean isMerge = draft != null && draft.version().contains(".");
        // The lines to edit come last, so that all remarks stand together before them.
        for (RulesJson.SignedJson signed : rules.rules().stream()
                .sorted(Comparator.comparing(each -> asLines.equals(Optional.of(each))))
                .toList()) {
            out.println(
                    signed.entry().isEmpty()
                            ? "# From this machine's weft.toml; they bind only this machine."
                            : "# Signed by " + signer(signed) + " at " + TimeText.local(signed.since())
                                    + "; they bind "
                                    + (signed.binds().isEmpty() ? "nobody" : String.join(", ", signed.binds())) + ".");
            if (signed.trialSecondsLeft() > 0) {
                out.println("# On trial: they lapse in " + signed.trialSecondsLeft() + " s unless " + signer(signed)
                        + " says 'weft rules keep'.");
            }
            Notes.print(signed.notes(), "# ", out);
            if (isMerge || !asLines.equals(Optional.of(signed))) {
                signed.text().lines().forEach(line -> out.println("#   " + line));
            }
        }
        if (!rules.trouble().isEmpty()) {
            out.println("# Warning: " + rules.trouble() + ".");
        }
        if (isMerge) {
            out.println("# Note: the lines below merge the versions that apply at once.");
        }
        if (draft != null) {
            out.print(Remarks.version(draft.version()) + "\n" + draft.text());
        } else {
            asLines.ifPresent(signed -> out.print(signed.text()));
        }
        if (!rules.open().isEmpty()) {
            out.println("# Not enforced, or not yet, by " + String.join(", ", rules.open()) + ".");
        }
        out.flush();
    }

    /** The agent gives the id of a signer whose name no longer means it, such as one that was replaced. */
    private String signer(RulesJson.SignedJson signed) {
        if (!signed.author().equals(signed.id())) {
            return signed.author();
        }
        String shortId = NodeId.parse(signed.id()).shortText();
        return ask(Api.members()).members().stream()
                .filter(member -> member.id().equals(signed.id()))
                .map(member -> member.name() + " (" + shortId + ")")
                .findFirst()
                .orElse(shortId);
    }
}
