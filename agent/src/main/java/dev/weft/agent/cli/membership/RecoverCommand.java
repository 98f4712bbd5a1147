package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.text.TimeConverter;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.decision.json.RecoveryJson;
import dev.weft.agent.decision.json.RecoveryKeyRequestJson;
import dev.weft.agent.decision.json.RecoveryRequestJson;
import dev.weft.agent.decision.json.RolesJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.Call;
import dev.weft.program.command.Terminal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Recovers the network with its phrase, or gives it one. */
@Command(
        name = "recover",
        description = "Take the network back with its recovery phrase after a loss or a theft.",
        footer = {
            "",
            "Revokes the named machines, owners and the founder too, and makes this machine the most senior owner. It",
            "works on any member, also one that a thief has revoked. For a stolen machine, say since when it is not yours:",
            "all that it signed later is cancelled, so those whom it revoked return, and those whom it invited are out.",
            "",
            "On a terminal the command asks for the phrase, and shows the outcome before it signs. Otherwise it reads the",
            "phrase from standard input. --new-phrase, on the founder, is for a network that has none.",
            "If a new machine is to take a lost one's place, 'weft replace' does both at once.",
            "",
            "Examples:",
            "  weft recover node1",
            "  weft recover node1 --since \"yesterday 18:00\"",
            "  weft recover node1 --cut 12 --dry-run",
            "  weft recover --new-phrase",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class RecoverCommand extends DecidingCommand {
    @Parameters(paramLabel = "NODE", arity = "0..*", description = "A lost or stolen machine: its name or id.")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Cancel what they signed after this, by their own clocks: " + TimeText.EXAMPLES + ".")
    private TimeConverter.@Nullable Moment since;

    @Option(
            names = "--cut",
            paramLabel = "NUMBER",
            description =
                    "Its last entry that counts, against a thief who forges times; 'weft ledger --author NODE' lists them.")
    private @Nullable Long cut;

    // Scripts for version 0.8 may give it.
    @Option(names = "--force", hidden = true)
    private boolean force;

    @Option(names = "--new-phrase", description = "Create the phrase of a network that has none.")
    private boolean createsPhrase;

    @Mixin
    private NewPhrase newPhrase;

    @Override
    protected void run() {
        if (createsPhrase) {
            createPhrase();
            return;
        }
        if (newPhrase.hasFile()) {
            throw new ParameterException(
                    commandLine(),
                    "--recovery-file is for --new-phrase; to read the phrase from a file: weft recover NODE < FILE");
        }
        List<String> lost = nodes.stream()
                .map(node -> ask(Api.member(named(node, "member"))).id())
                .distinct()
                .toList();
        String phrase = PhraseInput.read(this);
        Call<RecoveryJson> trial = Api.recover(request(phrase, true));
        String question = "Make this machine the most senior owner"
                + (nodes.isEmpty() ? "" : ", and revoke " + String.join(", ", nodes)) + ". This cannot be undone.";
        if (!json && (dryRun || Terminal.is(Terminal.INPUT))) {
            // A revoked machine may not know all that has happened, so the whole list helps to find a stranger.
            question +=
                    "\nThe members afterwards: " + RoleCommand.names(ask(trial).members());
        }
        Proposal<RecoveryJson> proposal = propose(question, Api.recover(request(phrase, false)))
                .asking()
                .urgent()
                .undoneBy(since == null ? "take-back" : null)
                .foreseeing(preview -> ask(trial))
                .confirmedAt(Api.enforcementOfAll());
        proposal.then(outcome -> {
            out().println(text(outcome) + "Signed with the recovery key. "
                    + proposal.report().text());
            lost.forEach(id -> ReplaceHint.afterRevoking(this, id).forEach(out()::println));
        });
    }

    private RecoveryRequestJson request(String phrase, boolean onlyTry) {
        return new RecoveryRequestJson(
                phrase, nodes, cut, since == null ? null : since.time().toString(), onlyTry, force);
    }

    private static String text(RecoveryJson outcome) {
        return "out         " + RoleCommand.names(outcome.out()) + "\n"
                + "restored    " + RoleCommand.names(outcome.restored()) + "\n"
                + "members     " + RoleCommand.names(outcome.members()) + "\n"
                + "owners      " + RoleCommand.names(outcome.roles().owners()) + "\n";
    }

    private void createPhrase() {
        if (!nodes.isEmpty() || since != null || cut != null) {
            throw new ParameterException(commandLine(), "--new-phrase recovers nothing: use it by itself");
        }
        // Before a file is written for the phrase.
        ask(Api.roles());
        Proposal<RolesJson> proposal = propose(
                "Give this network a recovery phrase.",
                Api.setRecoveryKey(
                        new RecoveryKeyRequestJson(newPhrase.publicKey().toString())));
        (dryRun ? proposal.sign() : newPhrase.use(paths(), weft().environment(), !json, phrase -> proposal.sign()))
                .ifPresent(roles -> {
                    if (json) {
                        proposal.printJson(roles);
                    } else {
                        out().println("This network now has a recovery phrase.");
                        newPhrase.print(out());
                    }
                });
    }
}
