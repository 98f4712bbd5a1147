package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.text.DeadlineConverter;
import dev.weft.agent.decision.json.InviteJson;
import dev.weft.agent.decision.json.InviteRequestJson;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.RevocationRequestJson;
import dev.weft.agent.decision.json.RolesJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Role;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Remedy;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Puts a new machine into the place of a lost one. */
@Command(
        name = "replace",
        description = "Print a token that puts a new machine into the place of a lost one.",
        footer = {
            "",
            "Revokes the member. The machine that joins with the token gets its names, addresses, role, tags, routes and",
            "place in the rules. Its guests each need a new code. The command first shows what would change and what you",
            "will have to do, and on a terminal it asks. It also works for a member that is revoked already, and can be",
            "repeated for a new token until a machine has joined.",
            "",
            "Run it on an owner. If no other owner is online, run it on any member: it then asks for the recovery phrase,",
            "or reads it from standard input, and also makes this machine the most senior owner. It does the same to",
            "replace an owner that is senior to this one.",
            "",
            "Examples:",
            "  weft replace cloud",
            "  weft replace cloud --role member",
            "  weft replace laptop --since \"yesterday 18:00\" --dry-run",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class ReplaceCommand extends DecidingCommand {
    @Parameters(
            paramLabel = "NODE",
            description = "The lost machine: its name, its id or the first 8 characters of it.")
    private String node;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            description = "The new machine's: owner, admin or member (default: that of the lost one).")
    private @Nullable Role role;

    @Option(
            names = "--valid",
            paramLabel = "TIME",
            defaultValue = "1h",
            converter = DeadlineConverter.class,
            description = "For how long or until when the token works: 1m to 365d (default: ${DEFAULT-VALUE}).")
    private DeadlineConverter.Deadline valid;

    @Mixin
    private CutOptions cut;

    // Scripts for version 0.8 may give it.
    @Option(names = "--force", hidden = true)
    private boolean force;

    @Override
    protected void run() {
        RevocationRequestJson revocation = cut.request(node, this);
        Replacement replacement = new Replacement(this, node, cut);
        MemberJson old = replacement.old();
        if (old.self()) {
            throw new CliException(
                    old.name() + " is this machine, which cannot replace itself", againOn("another member"));
        }
        String phrase = phraseIfNeeded(old);
        Proposal<InviteJson> proposal = replacement.propose(new InviteRequestJson(
                valid.left().toSeconds(),
                1,
                role == Role.ADMIN,
                null,
                role == Role.OWNER,
                old.id(),
                force,
                null,
                null,
                revocation.cut(),
                revocation.since(),
                revocation.restore(),
                role == null ? Boolean.TRUE : null,
                phrase));
        if (old.isPresent()) {
            // Whoever repeats the command after the join would revoke the successor.
            proposal.needingYes(preview -> true, old.name() + " is not known to be offline");
        }
        proposal.sign().ifPresent(invite -> {
            if (json) {
                proposal.printJson(invite);
                return;
            }
            InviteCommand.printToken(this, invite, valid.text() + ", for the new " + old.name());
            replacement.printNextSteps(proposal);
            if (phrase == null && old.isOwner() && (cut.isGiven() || old.isPresent())) {
                lines(Remedy.here(
                                "It was an owner. If it is in the wrong hands, to keep its key from undoing this",
                                "weft recover " + old.id()))
                        .forEach(err()::println);
            }
        });
    }

    /** The phrase is the last resort, since whoever reads along on this machine could take the network with it. */
    private @Nullable String phraseIfNeeded(MemberJson old) {
        List<MemberJson> members = ask(Api.members()).members();
        List<MemberJson> owners = members.stream()
                .filter(member -> member.isOwner() && !member.id().equals(old.id()))
                .toList();
        RolesJson roles = ask(Api.roles());
        Optional<MemberJson> self = owners.stream().filter(MemberJson::self).findFirst();
        if (self.isPresent()) {
            List<String> bySeniority =
                    roles.owners().stream().map(NamedNodeJson::id).toList();
            int rank = bySeniority.indexOf(old.id());
            return roles.recoverable()
                            && rank >= 0
                            && rank < bySeniority.indexOf(self.get().id())
                    ? readPhrase(
                            old.name() + " is a more senior owner, and could otherwise overturn this", Remedy.PERSON)
                    : null;
        }
        Optional<MemberJson> online =
                owners.stream().filter(MemberJson::isPresent).findFirst();
        // Any other owner may be the thief's.
        boolean isStolenOwner = old.isOwner() && cut.isGiven();
        if (online.isPresent() && !isStolenOwner) {
            throw new CliException(
                    "only an owner can replace a member", againOn(online.get().name()));
        } else if (members.stream().anyMatch(member -> member.self() && member.has(MemberStatus.REVOKED))) {
            throw new CliException(
                    "this machine is revoked. If a thief has done that, first undo it with 'weft recover NODE --since TIME'");
        }
        String reason = isStolenOwner
                ? "an owner was stolen"
                : owners.isEmpty() ? "no other owner is left" : "no owner can be reached";
        Remedy otherwise = isStolenOwner || owners.isEmpty()
                ? Remedy.PERSON
                : Remedy.on(owners.get(0).name(), "To do without it", typed());
        if (!roles.recoverable()) {
            throw new CliException(
                    reason
                            + ", and this network has no recovery phrase. An owner's backup brings that owner back: see 'weft restore --help'",
                    otherwise);
        }
        return readPhrase(reason, otherwise);
    }

    private String readPhrase(String reason, Remedy otherwise) {
        err().println("This needs the recovery phrase, because " + reason + ".");
        lines(otherwise).forEach(err()::println);
        err().flush();
        String phrase = PhraseInput.read(this);
        if (phrase.isBlank()) {
            throw new CliException(
                    "no recovery phrase was given, so nothing was done: type it at a terminal, or give it on standard input");
        }
        return phrase;
    }

    private Remedy againOn(String machine) {
        return Remedy.on(machine, "", typed());
    }

    /** Without the options before the verb, which select the network on this machine. */
    private String typed() {
        List<String> words = commandLine().getParent().getParseResult().originalArgs();
        return "weft " + Remedy.quoted(words.subList(words.indexOf("replace"), words.size()));
    }
}
