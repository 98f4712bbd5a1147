package dev.weft.agent.cli;

import dev.weft.agent.cli.command.OutputOptions;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.membership.ReplaceHint;
import dev.weft.agent.cli.rules.AccessQuestion;
import dev.weft.agent.cli.text.FieldPrinter;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.ExplanationJson;
import dev.weft.agent.http.json.LookupJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.rules.AccessJson;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Explains the state of a member, a guest or a named host. */
@Command(
        name = "explain",
        description = "Explain the state of a member, a guest or a given name, or whether it may reach another.",
        footer = {
            "",
            "Shows the member's latest absence as this machine saw it, the signed entries behind it, and the verdict.",
            "What this machine saw is dated by its own clock, and an entry by its author's; --json has the exact times",
            "and the incarnation numbers. For a guest or a given name, shows what it stands for and through whom this",
            "machine reaches it.",
            "",
            "Examples:",
            "  weft explain node3",
            "  weft explain node3 --all",
            "  weft explain node3 --json",
            "  weft explain phone",
            "  weft explain node3 --to node1:22    which access rules let it in, or keep it out",
            "  weft explain from:internet --to node1:443    the same for visitors that an exit forwards",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class ExplainCommand extends WeftCommand {
    /** Differs from the code of a failure, so that a script cannot take a mistyped name for a closed port. */
    private static final int MAY_NOT_REACH = 3;

    @Parameters(
            paramLabel = "NODE",
            description = "A member, a guest or a given name; or a member's id, or its first 8 characters.")
    private String node;

    @Option(
            names = "--to",
            paramLabel = "NODE[:PORT[/tcp]]",
            description =
                    "Explain whether it may reach that member, guest, given name or address, by the access rules.")
    private @Nullable String to;

    @Option(names = "--exit-code", description = "With --to: exit with 0 if it may reach that, and with 3 if not.")
    private boolean exitCode;

    @Option(
            names = "--all",
            description =
                    "Also show earlier absences, the entries from its invite on, and the changes to its WireGuard peer.")
    private boolean all;

    @Mixin
    private OutputOptions output;

    @Override
    protected void run() {
        if (to != null) {
            AccessQuestion question = new AccessQuestion(node, to);
            AccessJson access = ask(question.call());
            if (output.isJson()) {
                printJson(access);
            } else {
                AccessQuestion.print(access, out());
            }
            if (exitCode && !access.allowed()) {
                endWith(MAY_NOT_REACH);
            }
            return;
        } else if (exitCode) {
            throw new ParameterException(commandLine(), "--exit-code needs --to");
        }
        NamedThing.dispatch(this, node, this::explain, this::explainMember);
    }

    private void explain(LookupJson found) {
        if (output.isJson()) {
            printJson(found);
            return;
        }
        NamedThing.print(found, new FieldPrinter(output.screen(this)));
        if (found.paths().stream().anyMatch(LookupJson.PathJson::usable)) {
            out().println();
            out().println("To test whether it answers: " + command() + " ping " + found.name());
        }
    }

    private boolean mayRun(String id) {
        TunnelJson tunnel = ask(Api.member(id)).tunnel();
        return tunnel != null && (tunnel.works() || !tunnel.needs().isEmpty());
    }

    private void explainMember(String idOrName) {

        ExplanationJson explanation = ask(Api.explain(named(idOrName, "member")));
        if (output.isJson()) {
            printJson(explanation);
            return;
        }
        Screen screen = output.screen(this);
        new ExplanationText(explanation, all).print(screen, out());
        explanation.conclusion().forEach(sentence -> out().println(TimeText.local(sentence)));
        // A host that refuses is still there.
        if (explanation.status().equals(MemberStatus.DEAD.word())
                && !explanation.reason().equals(Observation.Reason.REFUSED.word())
                && !mayRun(explanation.id())) {
            ReplaceHint.lines(this, explanation.id(), "If it is lost and has no backup")
                    .forEach(out()::println);
        }
    }
}
