package dev.weft.agent.cli.inventory;

import dev.weft.agent.cli.text.DeadlineConverter;
import dev.weft.agent.decision.json.InviteJson;
import dev.weft.agent.decision.json.InviteRequestJson;
import dev.weft.agent.decision.json.RevocationRequestJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.Call;
import dev.weft.agent.http.client.RefusedException;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.controlplane.MemberStatus;
import dev.weft.program.command.CliException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Invites a host of the inventory, but never beside a member of its name. */
@Command(
        name = "invite",
        description = "Print a token for a host, unless a member has its name and cannot be replaced.",
        footer = {"", "Example:", "  echo '{\"name\": \"node2\", \"replace\": true}' | weft inventory invite --wait 1m"
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class AdmitCommand extends MatchCommand<Host> {
    @Option(
            names = "--valid",
            paramLabel = "TIME",
            defaultValue = "10m",
            converter = DeadlineConverter.class,
            description = "For how long the token is good (default: ${DEFAULT-VALUE}).")
    private DeadlineConverter.Deadline valid;

    AdmitCommand() {
        super(Host.class);
    }

    @Override
    void match(Host host) {
        report.attempt(host.name(), () -> admit(host, new Members(ask(Api.members()))));
    }

    private void admit(Host host, Members members) {
        List<MemberJson> namesakes = members.called(host.name()).toList();
        if (!namesakes.isEmpty() && !host.replace()) {
            throw new CliException("it would join beside the member " + Members.text(namesakes.get(0))
                    + ", and their name would stop resolving. If it was reinstalled, run with weft_replace=true;"
                    + " otherwise give it another name");
        } else if (namesakes.stream().anyMatch(member -> !member.has(MemberStatus.DEAD))) {
            report.pending.add("another machine that is called " + host.name()
                    + " is alive, so it was not replaced. Give one of them another name");
            return;
        }
        // It is revoked already if an earlier run was cut off, or if it is the host's present identity.
        Optional<MemberJson> former = (namesakes.isEmpty() ? members.everCalled(host.name()) : namesakes.stream())
                .max(Comparator.comparing(member -> Instant.parse(member.entryTime())))
                .filter(member -> host.replace() && !member.has(MemberStatus.LEFT));
        if (former.isPresent() && canHandOver(host, former.get())) {
            invite("invite " + host.name() + " into the place of " + Members.text(former.get()), host, former.get());
            return;
        }
        // Before anybody joins, so that a refusal leaves all as it was.
        namesakes.forEach(this::requireRevocable);
        namesakes.forEach(member -> decide("revoke " + Members.text(member), revocation(member)));
        invite("invite " + host.name(), host, null);
    }

    /** An admin cannot, nor can an owner while old agents are members. */
    private boolean canHandOver(Host host, MemberJson former) {
        try {
            ask(invitation(host, former).preview());
            return true;
        } catch (RefusedException e) {
            report.warnings.add(host.name() + " cannot have its former addresses: " + e.getMessage());
            return false;
        }
    }

    private void requireRevocable(MemberJson member) {
        try {
            ask(revocation(member).preview());
        } catch (RefusedException e) {
            throw new CliException("it was not invited, because this machine cannot revoke " + Members.text(member)
                    + ": " + e.getMessage() + ". Name an owner as weft_founder. If none is left, make this machine"
                    + " one with the recovery phrase: weft recover " + member.name());
        }
    }

    private static Call<?> revocation(MemberJson member) {
        return Api.revoke(new RevocationRequestJson(member.id(), null, null, null));
    }

    private void invite(String text, Host host, @Nullable MemberJson former) {
        decide(text, invitation(host, former)).ifPresent(invite -> {
            report.facts.put("token", invite.token());
            if (!json) {
                out().println(invite.token());
            }
        });
    }

    /** An owner is made once it has joined, so that a stray token never makes one. */
    private Call<InviteJson> invitation(Host host, @Nullable MemberJson former) {
        return Api.invite(new InviteRequestJson(
                valid.left().toSeconds(),
                1,
                Boolean.TRUE.equals(host.admin()),
                null,
                null,
                former == null ? null : former.id(),
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null));
    }
}
