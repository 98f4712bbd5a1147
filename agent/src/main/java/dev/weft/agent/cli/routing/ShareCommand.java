package dev.weft.agent.cli.routing;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.command.ScreenOptions;
import dev.weft.agent.cli.text.DeadlineConverter;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.decision.json.GuestJson;
import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.decision.json.ShareJson;
import dev.weft.agent.http.client.Api;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Begins, lists and ends shares. */
@Command(
        name = "share",
        description = "Let a friend reach one port for a time, with the stock WireGuard app; or list the shares.",
        subcommands = ShareCommand.End.class,
        footer = {
            "",
            "Only an owner can share. The friend reaches that port and nothing else, whatever the network's rules say.",
            "The command shows a QR code once. A further share with the same friend needs no new one.",
            "",
            "Examples:",
            "  weft share home:8096 --with bob --until sunday",
            "  weft share nas:445 --with bob --until 2h --output bob.conf",
            "  weft share",
            "  weft share end bob"
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class ShareCommand extends ConfigurationCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "HOST:PORT",
            description = "A port of a member, an alias, or a host behind a router.")
    private @Nullable String target;

    @Option(
            names = "--with",
            paramLabel = "NAME",
            description = "A name for the friend's device: letters, digits and '-'.")
    private @Nullable String name;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = DeadlineConverter.class,
            description = "When it ends, such as sunday, 2h or 2027-01-31 (default: in 7 days).")
    private DeadlineConverter.@Nullable Deadline until;

    @Option(
            names = "--via",
            paramLabel = "GATEWAY",
            description = "The member that the friend connects to (default: one that is reached from outside).")
    private @Nullable String gateway;

    @Mixin
    private ScreenOptions output;

    @Override
    protected void run() {
        if (target == null && name == null && until == null) {
            list();
        } else if (target == null || name == null) {
            throw new ParameterException(
                    commandLine(), "say what to share and with whom, as in: weft share home:8096 --with bob");
        } else {
            ShareJson.Request request = new ShareJson.Request(
                    target, name, until == null ? null : until.left().toSeconds(), publicKey(), gateway, endpoint);
            configure(propose("Share " + target + " with " + name + ".", Api.share(request))
                    .confirmedAt(Api.enforcementOfAll()));
        }
    }

    private void list() {
        List<GuestJson> guests = ask(Api.guests()).guests().stream()
                .filter(guest -> !guest.shares().isEmpty())
                .toList();
        if (json) {
            printJson(Map.of("guests", guests));
        } else if (guests.isEmpty()) {
            out().println("Nothing is shared. An owner shares a port with: " + command()
                    + " share HOST:PORT --with NAME");
        } else {
            Table table = new Table("WITH", "SHARE", "ADDRESS", "UNTIL", "STATE", "CONNECTED").leavingOut("ADDRESS");
            guests.forEach(guest -> guest.shares()
                    .forEach(share -> table.add(
                            Table.Cell.of(guest.name()),
                            Table.Cell.of(share.target()),
                            Table.Cell.of(Objects.requireNonNullElse(share.address(), "-")),
                            Table.Cell.of(TimeText.local(share.until())),
                            Table.Cell.of(share.ended() || share.address() == null ? "ended" : guest.state()),
                            GuestCommand.connection(guest))));
            table.print(output.screen(this));
        }
    }

    @Override
    String headline(GuestJson guest) {
        ShareJson share = newest(guest);
        return "Shared " + share.target() + " with " + guest.name() + " until " + TimeText.local(share.until()) + ".";
    }

    private static ShareJson newest(GuestJson guest) {
        return guest.shares().getLast();
    }

    @Override
    void conclude(Proposal<?> signed, GuestJson guest) {
        err().println(signed.report().text());
        err().println("With the tunnel switched on, " + guest.name() + " is to open "
                + newest(guest).address());
    }

    @Command(
            name = "end",
            description = "End the shares with a friend, or one of them.",
            footer = {
                "",
                "With the last share, the friend's configuration stops working for good.",
                "",
                "Examples:",
                "  weft share end bob",
                "  weft share end bob nas:445"
            })
    static final class End extends DecidingCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "As 'weft share' lists it.")
        private String name;

        @Parameters(index = "1", arity = "0..1", paramLabel = "HOST:PORT", description = "Only this share.")
        private @Nullable String target;

        @Override
        protected void run() {
            String what = (target == null ? "everything" : target) + " with " + name + ".";
            Proposal<GuestsJson> proposal = propose(
                            "Stop sharing " + what,
                            Api.endShares(named(name, "friend")).with("target", target))
                    .urgent()
                    .confirmedAt(Api.enforcementOfAll());
            proposal.then(rest -> out().println(
                            "Stopped sharing " + what + " " + proposal.report().text()));
        }
    }
}
