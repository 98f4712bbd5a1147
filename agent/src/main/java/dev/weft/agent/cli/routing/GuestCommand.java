package dev.weft.agent.cli.routing;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.EnforcementReport;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.command.ScreenOptions;
import dev.weft.agent.cli.command.TableCommand;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.DeadlineConverter;
import dev.weft.agent.cli.text.DeadlineConverter.Deadline;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.decision.json.GuestJson;
import dev.weft.agent.decision.json.GuestsJson;
import dev.weft.agent.http.client.Api;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.controlplane.rules.MemberFinder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Lists, changes and removes guests. */
@Command(
        name = "guest",
        description = "List, add, renew, change or remove phones and other devices with the stock WireGuard app.",
        subcommands = {
            GuestConfigurationCommand.Add.class,
            GuestConfigurationCommand.Renew.class,
            GuestCommand.Change.class,
            GuestCommand.Remove.class
        },
        footer = {
            "",
            "A guest counts as connected for three minutes after a handshake. Its gateway tells only the owners.",
            "",
            "Examples:",
            "  weft guest",
            "  weft guest add phone --via node1"
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class GuestCommand extends TableCommand {

    @Override
    protected void run() {
        GuestsJson answer = ask(Api.guests());
        if (output.isJson()) {
            printJson(answer);
            return;
        }
        show(answer, output, this);
        out().println("Guests get their addresses from " + String.join(" and ", answer.ranges()) + ".");
    }

    private static void show(GuestsJson answer, ScreenOptions output, WeftCommand command) {
        if (answer.guests().isEmpty()) {
            command.out()
                    .println("There are no guests. An owner adds one with: " + command.command()
                            + " guest add NAME --via GATEWAY");
        } else {
            print(answer.guests(), output.screen(command));
            answer.notes().forEach(note -> command.out().println("Note: " + note));
        }
    }

    /** Prints one line for each guest. */
    public static void print(List<GuestJson> guests, Screen screen) {
        Table table = new Table(
                        "GUEST", "STATE", "ADDRESS", "GATEWAY", "LAST HANDSHAKE", "EXPIRES", "TAGS", "CONNECTED")
                .leavingOut("TAGS", "EXPIRES", "ADDRESS");
        for (GuestJson guest : guests) {
            String handshake = guest.latestHandshake();
            String expires = guest.expires();
            boolean isValid = guest.state().equals("valid");
            table.add(
                    Table.Cell.of(guest.name()),
                    new Table.Cell(GuestState.text(guest.state()), isValid ? Style.GREEN : Style.YELLOW),
                    Table.Cell.of(guest.addresses().get(0)),
                    Table.Cell.of(guest.gateway().name()
                            + (guest.exitWithdrawn() ? " (exit withdrawn)" : guest.exit() ? " (exit)" : "")),
                    Table.Cell.of(
                            handshake == null
                                    ? (isValid ? "unknown" : "-")
                                    : handshake.equals("never") ? handshake : TimeText.local(handshake)),
                    Table.Cell.of(expires == null ? "never" : TimeText.local(expires)),
                    Table.Cell.of(
                            !guest.shares().isEmpty()
                                    ? "(only shares)"
                                    : guest.tags().isEmpty() ? "-" : String.join(",", guest.tags())),
                    connection(guest));
        }
        table.print(screen);
    }

    static Table.Cell connection(GuestJson guest) {
        Boolean isConnected = guest.connected();
        if (isConnected == null) {
            return Table.Cell.of(guest.state().equals("valid") ? "unknown" : "-");
        }
        return isConnected ? new Table.Cell("yes", Style.GREEN) : Table.Cell.of("no");
    }

    /** Makes a change, and says where it is in force. */
    private static void change(
            String typed, String verb, Proposal<GuestsJson> proposal, ScreenOptions output, WeftCommand command) {
        String name = MemberFinder.withoutDomain(typed.toLowerCase(Locale.ROOT));
        Optional<GuestJson> before = command.ask(Api.guests()).guests().stream()
                .filter(guest -> guest.name().equals(name))
                .findFirst();
        proposal.confirmedAt(Api.enforcementOfAll()).then(answer -> {
            EnforcementReport report = proposal.report();
            command.out()
                    .println((proposal.hasChanged() ? verb : "Nothing changes for") + " " + name + ". "
                            + before.map(report::textFor).orElseGet(report::text));
            if (!answer.guests().isEmpty()) {
                show(answer, output, command);
            }
        });
    }

    @Command(
            name = "set",
            description = "Change a guest's tags or its expiry; its configuration stays valid.",
            footer = {
                "",
                "Only an owner can do that.",
                "",
                "Examples:",
                "  weft guest set anna --expires 30d",
                "  weft guest set anna --tag family"
            })
    static final class Change extends DecidingCommand {
        @Parameters(paramLabel = "NAME", description = "As 'weft guest' lists it.")
        private String name;

        @Option(
                names = "--expires",
                paramLabel = "TIME",
                converter = DeadlineConverter.class,
                description = "When it stops working, such as 30d or 2027-01-31.")
        private @Nullable Deadline expires;

        @Option(names = "--no-expiry", description = "Let it work for good.")
        private boolean noExpiry;

        @Option(
                names = "--tag",
                paramLabel = "TAG",
                split = ",",
                description = "Its tags, in place of the present ones; may be repeated.")
        private @Nullable List<String> tags;

        @Option(names = "--no-tags", description = "Take all its tags away.")
        private boolean noTags;

        @Mixin
        private ScreenOptions output;

        @Override
        protected void run() {
            if ((noExpiry && expires != null)
                    || (noTags && tags != null)
                    || (!noExpiry && !noTags && expires == null && tags == null)) {
                throw new ParameterException(
                        commandLine(),
                        "say what to change: either --expires or --no-expiry, and either --tag or --no-tags");
            }
            // To the agent, 0 means never.
            Long seconds = expires != null
                    ? Long.valueOf(Math.max(1, expires.left().toSeconds()))
                    : noExpiry ? Long.valueOf(0) : null;
            GuestsJson.Change request = new GuestsJson.Change(seconds, noTags ? List.of() : tags);
            change(
                    name,
                    "Changed",
                    propose("Change the guest " + name + ".", Api.setGuest(named(name, "guest"), request)),
                    output,
                    this);
        }
    }

    @Command(
            name = "remove",
            description = "Remove a guest; its configuration stops working.",
            footer = {"", "Only an owner can do that.", "", "Example:", "  weft guest remove phone"})
    static final class Remove extends DecidingCommand {
        @Parameters(paramLabel = "NAME", description = "As 'weft guest' lists it.")
        private String name;

        @Mixin
        private ScreenOptions output;

        @Override
        protected void run() {
            change(
                    name,
                    "Removed",
                    propose("Remove the guest " + name + ".", Api.removeGuest(named(name, "guest")))
                            .urgent(),
                    output,
                    this);
        }
    }
}
