package dev.weft.agent.cli.routing;

import dev.weft.agent.cli.command.OutputOptions;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.json.GuestJson;
import dev.weft.agent.http.json.GuestsJson;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists and removes guests. */
@Command(
        name = "guest",
        description = "List, add or remove phones and other devices with the stock WireGuard app.",
        subcommands = {GuestAddCommand.class, GuestCommand.Remove.class},
        footer = {
            "",
            "Only a guest's gateway knows its last handshake.",
            "",
            "Examples:",
            "  weft guest",
            "  weft guest add phone --via node1"
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class GuestCommand extends WeftCommand {
    static final String PATH = "/v1/guests";

    @Mixin
    private OutputOptions output;

    @Override
    protected void run() {
        show(ask(agent -> agent.get(PATH, GuestsJson.class)), output, this);
    }

    private static void show(GuestsJson answer, OutputOptions output, WeftCommand command) {
        if (output.isJson()) {
            command.printJson(answer);
        } else if (answer.guests().isEmpty()) {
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
        Table table = new Table("GUEST", "STATE", "ADDRESS", "GATEWAY", "LAST HANDSHAKE", "EXPIRES", "TAGS")
                .leavingOut("TAGS", "EXPIRES");
        for (GuestJson guest : guests) {
            String handshake = guest.latestHandshake();
            String expires = guest.expires();
            boolean isValid = guest.state().equals("valid");
            table.add(
                    Table.Cell.of(guest.name()),
                    new Table.Cell(guest.state(), isValid ? Style.GREEN : Style.YELLOW),
                    Table.Cell.of(guest.addresses().get(0)),
                    Table.Cell.of(guest.gateway().name() + (guest.exit() ? " (exit)" : "")),
                    Table.Cell.of(
                            handshake == null
                                    ? (isValid ? "ask the gateway" : "-")
                                    : handshake.equals("never") ? handshake : TimeText.local(handshake)),
                    Table.Cell.of(expires == null ? "never" : TimeText.local(expires)),
                    Table.Cell.of(guest.tags().isEmpty() ? "-" : String.join(",", guest.tags())));
        }
        table.print(screen);
    }

    @Command(
            name = "remove",
            description = "Remove a guest; its configuration stops working.",
            footer = {"", "Only an owner can do that.", "", "Example:", "  weft guest remove phone"})
    static final class Remove extends WeftCommand {
        @Parameters(paramLabel = "NAME", description = "As 'weft guest' lists it.")
        private String name;

        @Mixin
        private OutputOptions output;

        @Override
        protected void run() {
            show(ask(agent -> agent.delete(PATH + "/" + piece(name, "guest"), GuestsJson.class)), output, this);
        }
    }
}
