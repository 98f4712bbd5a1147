package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.text.TimeConverter;
import dev.weft.agent.decision.json.GuestJson;
import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.decision.json.ReadmissionsJson;
import dev.weft.agent.decision.json.RevocationJson;
import dev.weft.agent.decision.json.RevocationRequestJson;
import dev.weft.agent.decision.json.TakeBackJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.DeviceJson;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.ledger.plan.RemovalPlan;
import dev.weft.program.command.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Revokes a member. */
@Command(
        name = "revoke",
        description = "Revoke a member: everybody stops talking to it, for good.",
        footer = {
            "",
            "An owner can revoke anybody but a senior owner, and an admin those who joined through it, directly or",
            "indirectly. What the member signed up to the cutoff counts, what it signs later does not, and whoever it",
            "invited after the cutoff is out too. Without --cut and --since, everything counts that is known of it now.",
            "For a stolen machine, say since when it is not yours. The command first shows all that would change, and",
            "on a terminal it asks.",
            "If a new machine is to take its place, use 'weft replace'. An owner that is senior to this one takes the",
            "recovery phrase, and 'weft recover'.",
            "",
            "On an owner, --since also undoes what the machine or the guest has decided in any owner's console, as",
            "'weft take-back' does. It also works for a device that is out already.",
            "",
            "Each member drops it as soon as it hears of this. The command waits up to 5 s for them to confirm, and names",
            "those that have not; 'weft rules' does so later.",
            "",
            "What it removed after the cutoff stays so, unless --restore names it: machines, invites and, for an owner,",
            "guests, approvals, names, roles and the rules. --dry-run lists them.",
            "",
            "It also withdraws the open invites that these machines issued, or that give the tag. Those who have joined",
            "with them stay. Without a terminal, a tag needs --yes.",
            "",
            "Examples:",
            "  weft revoke node3",
            "  weft revoke tag:bob",
            "  weft revoke node3 --since \"yesterday 18:00\"",
            "  weft revoke node3 --since \"yesterday 18:00\" --restore node5",
            "  weft revoke --dead-for 30d --dry-run",
            "  weft revoke node3 --cut 12 --yes --json",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class RevokeCommand extends DecidingCommand {
    @Parameters(
            paramLabel = "NODE",
            arity = "0..*",
            description =
                    "Its name, its id or the first 8 characters of it; a guest; or tag:NAME for all that have the tag.")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = "--dead-for",
            paramLabel = "TIME",
            converter = TimeConverter.class,
            description = "Revoke every member that has been dead for this long, such as 30d, or since before a date.")
    private TimeConverter.@Nullable Moment deadFor;

    @Mixin
    private CutOptions cut;

    @Override
    protected void run() {
        if (nodes.isEmpty() == (deadFor == null)) {
            throw new ParameterException(
                    commandLine(),
                    deadFor == null
                            ? "Missing required parameter: 'NODE'"
                            : "name members or use --dead-for, not both");
        }
        if (nodes.size() != 1 || RemovalPlan.isTag(nodes.get(0))) {
            if (cut.isGiven()) {
                throw new ParameterException(
                        commandLine(), "--cut, --since and --restore are for one member at a time");
            }
            BulkRevocation bulk = new BulkRevocation(this, json);
            if (deadFor == null) {
                bulk.named(nodes);
            } else {
                bulk.deadBefore(deadFor.time());
            }
            return;
        }
        RevocationRequestJson typed = cut.request(nodes.get(0), this);
        boolean hasOnlyTime = cut.hasTime() && typed.restore() == null;
        DeviceJson device = ask(Api.device(named(nodes.get(0), "member"), hasOnlyTime));
        MemberJson member = device.member();
        GuestJson guest = device.guest();
        if (member != null) {
            revoke(member, typed);
        } else if (guest == null) {
            removeAndTakeBack(nodes.get(0), typed.since(), Optional.empty());
        } else if (hasOnlyTime) {
            removeAndTakeBack(guest.name(), typed.since(), Optional.of(guest));
        } else if (cut.isGiven()) {
            throw new ParameterException(
                    commandLine(), guest.name() + " is a guest and signs nothing, so it needs no --cut or --restore");
        } else {
            removeGuest(guest);
        }
    }

    private void revoke(MemberJson member, RevocationRequestJson typed) {
        // By id, so that the name cannot pass to another machine while the question stands.
        RevocationRequestJson request =
                new RevocationRequestJson(member.id(), typed.cut(), typed.since(), typed.restore());
        String question = "Revoke " + member.name() + " (" + member.id() + ", " + member.status()
                + "). Everybody stops talking to it, for good." + cut.text() + cut.advice();
        boolean isOwner = member.isOwner();
        List<String> replacing =
                member.has(MemberStatus.DEAD) ? ReplaceHint.afterRevoking(this, member.id()) : List.of();
        Proposal<RevocationJson> proposal = propose(question, Api.revoke(request))
                .endingWith(replacing, UnaryOperator.identity())
                .asking()
                .urgent()
                .undoneBy(cut.hasTime() ? null : "revoke")
                .confirmedAt(cut.hasTime() || (isOwner && cut.isGiven()) ? Api.enforcementOfAll() : Api.enforcement());
        proposal.then(done -> {
            print(done, isOwner, proposal);
            replacing.forEach(out()::println);
        });
    }

    private void removeGuest(GuestJson guest) {
        Proposal<GuestsJson> proposal = propose(
                        "Remove the guest " + guest.name() + ". Its configuration stops working, for good.",
                        Api.removeGuest(guest.name()))
                .asking()
                .urgent()
                .undoneBy("revoke")
                .confirmedAt(Api.enforcementOfAll());
        proposal.then(left -> out().println("Removed the guest " + guest.name() + ". "
                + proposal.report().textFor(guest)));
    }

    private void removeAndTakeBack(String device, @Nullable String since, Optional<GuestJson> guest) {
        Proposal<TakeBackJson> proposal = propose(
                        "Keep " + device + " out for good, and take back what was decided from it since then."
                                + cut.text(),
                        Api.takeBack(new TakeBackJson.Request(device, since, true)))
                .asking()
                .urgent()
                .undoneBy(null)
                .confirmedAt(Api.enforcementOfAll());
        proposal.then(done -> {
            out().println(guest.map(removed -> "Removed the guest " + removed.name() + ". "
                            + proposal.report().textFor(removed))
                    .orElseGet(() -> TakeBackCommand.outcome(proposal)));
            TakeBackCommand.remarks(done).forEach(out()::println);
        });
    }

    private void print(RevocationJson done, boolean isOwner, Proposal<RevocationJson> proposal) {
        out().println("Revoked " + done.name() + " (" + done.id() + "). "
                + proposal.report().text());
        out().println("What it signed up to its entry " + done.cut() + " counts, nothing after that.");
        if (!done.alsoOut().isEmpty()) {
            out().println("Also revoked, because they joined through its invites after that entry: "
                    + TakeBackCommand.names(done.alsoOut()));
        } else if (done.notes().isEmpty() && proposal.undoing().isEmpty()) {
            out().println("Nobody else is out because of it.");
        }
        if (isOwner) {
            out().println("It was an owner. If it is in the wrong hands, keep its key from undoing this: " + command()
                    + " recover " + done.id());
        }
        printReadmissions(done);
        printNotes(done.ruleNotes());
        if (!done.openInvites().isEmpty()) {
            out().println("Invites that it knows still let machines in. If they may be in the wrong hands:");
            done.openInvites().forEach(name -> out().println("  " + command() + " invite withdraw " + name));
        }
        printNotes(done.notes());
    }

    private void printReadmissions(RevocationJson done) {
        ReadmissionsJson keptOut = done.keptOut();
        ReadmissionsJson restored = done.restored();
        String out = keptOut.withoutRules().text();
        if (!out.isEmpty()) {
            out().println("Still out, now by your signature instead of its own: " + out);
        }
        if (keptOut.decisions().contains(ReadmissionsJson.RULES)) {
            out().println("Note: " + ReadmissionsJson.RULES_KEPT + ".");
        }
        if (!restored.text().isEmpty()) {
            out().println("Restored: " + restored.text());
        }
        if (!restored.members().isEmpty()) {
            out().println("A machine that has already learned of its revocation stays silent, and has to join again.");
            restored.members()
                    .forEach(member -> lines(Remedy.on(
                                    "an owner",
                                    "If " + member.name()
                                            + " stays away, for a token that keeps its name and addresses",
                                    "weft replace " + member.id()))
                            .forEach(out()::println));
        }
    }
}
