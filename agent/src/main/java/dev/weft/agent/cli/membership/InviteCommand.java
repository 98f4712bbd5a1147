package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.DeadlineConverter;
import dev.weft.agent.cli.text.DurationConverter;
import dev.weft.agent.config.PublicEndpoint;
import dev.weft.agent.decision.json.InviteJson;
import dev.weft.agent.decision.json.InviteRequestJson;
import dev.weft.agent.decision.json.RevocationRequestJson;
import dev.weft.agent.http.client.Api;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Issues an invite. */
@Command(
        name = "invite",
        description = "Print a token that lets another machine join; or list or withdraw invites.",
        subcommands = {InviteListCommand.class, InviteWithdrawCommand.class},
        footer = {
            "",
            "Only admins and owners can invite. The token is a secret: whoever has it can join.",
            "Standard output has nothing but the token. Hints go to standard error, with the invite's name, by which",
            "it can be withdrawn. Where a coordinator leads this machine, it leads those who join, too.",
            "",
            "Examples:",
            "  weft invite --uses 5 --valid 1d",
            "  weft invite | ssh root@node2 weft join -",
            "  weft invite --endpoint 203.0.113.7",
            "  weft invite --uses 1000 --valid 30d --tag ci --ephemeral 10m",
            "  weft invite list",
            "  weft invite withdraw 0badcafe",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class InviteCommand extends DecidingCommand {
    @Option(
            names = "--uses",
            paramLabel = "N",
            defaultValue = "1",
            description = "How many machines may join with it: 1 to 10,000 (default: ${DEFAULT-VALUE}).")
    private int uses;

    @Option(
            names = "--valid",
            paramLabel = "TIME",
            defaultValue = "1h",
            converter = DeadlineConverter.class,
            description =
                    "For how long or until when, such as 30m, 7d or 2027-01-31: 1m to 365d (default: ${DEFAULT-VALUE}).")
    private DeadlineConverter.Deadline valid;

    @Option(names = "--admin", description = "Those who join with it may invite others, and revoke only those.")
    private boolean admin;

    @Option(names = "--owner", description = "The machine that joins with it becomes an owner; see 'weft role'.")
    private boolean owner;

    @Option(
            names = "--replace",
            paramLabel = "NODE",
            description =
                    "Like 'weft replace NODE', but the machine that joins has only the role that this invite gives.")
    private @Nullable String replace;

    @Mixin
    private CutOptions cut;

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            split = ",",
            description =
                    "Those who join with it have this tag in the rules, from their first packet. Can be repeated.")
    private @Nullable List<String> tags;

    @Option(
            names = "--ephemeral",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "They leave when their agent is stopped, and are removed after this long an absence: 1m to 30d.")
    private @Nullable Duration ephemeral;

    // Scripts for version 0.8 may give it.
    @Option(names = "--force", hidden = true)
    private boolean force;

    @Option(
            names = "--no-coordinator",
            description =
                    "Do not name the coordinator that leads this machine: for agents that do not know such tokens.")
    private boolean noCoordinator;

    @Option(
            names = "--endpoint",
            paramLabel = "HOST[:PORT]",
            converter = EndpointConverter.class,
            description = "Where this machine is reached from outside its NAT, for this token. PORT leads to"
                    + " WireGuard, the next one to the agent (default: as inside).")
    private @Nullable PublicEndpoint endpoint;

    @Override
    protected void run() {
        String replaced = replace;
        if (replaced == null && cut.isGiven()) {
            throw new ParameterException(commandLine(), "--cut, --since and --restore are for --replace");
        }
        RevocationRequestJson revocation = cut.request(String.valueOf(replaced), this);
        Replacement replacement = replaced == null ? null : new Replacement(this, replaced, cut);
        InviteRequestJson request = new InviteRequestJson(
                valid.left().toSeconds(),
                uses,
                admin,
                noCoordinator ? Boolean.FALSE : null,
                owner ? Boolean.TRUE : null,
                replacement == null ? null : replacement.old().id(),
                force ? Boolean.TRUE : null,
                tags,
                ephemeral == null ? null : ephemeral.toSeconds(),
                revocation.cut(),
                revocation.since(),
                revocation.restore(),
                null,
                null);
        String machines = uses == 1 ? "one machine" : uses + " machines";
        Proposal<InviteJson> proposal = replacement == null
                ? propose("Invite " + machines + ".", Api.invite(request))
                : replacement.propose(request);
        InviteJson invite = proposal.sign().orElse(null);
        if (invite == null) {
            return;
        }
        if (endpoint != null) {
            invite = invite.withToken(TokenReach.through(invite.token(), endpoint, config().controlPort()));
        }
        if (json) {
            proposal.printJson(invite);
            TokenReach.warning(invite.token(), command()).ifPresent(err()::println);
            return;
        }
        printToken(this, invite, valid.text() + ", for " + machines);
        if (replacement != null) {
            replacement.printNextSteps(proposal);
        } else if (owner) {
            err().println(
                            "Keep this machine's agent running: it makes the other machine an owner once that has joined.");
        }
        TokenReach.warning(invite.token(), command()).ifPresent(err()::println);
    }

    static void printToken(WeftCommand command, InviteJson invite, String terms) {
        command.out().println(invite.token());
        command.out().flush();
        command.err()
                .println("Invite " + invite.name() + ": valid " + terms + ". There, run '"
                        + (command.needsSudo() ? "sudo " : "") + "weft join' and paste it.");
    }
}
