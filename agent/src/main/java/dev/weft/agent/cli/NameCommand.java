package dev.weft.agent.cli;

import dev.weft.agent.cli.command.DryRunOptions;
import dev.weft.agent.cli.command.OutputOptions;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.hosts.HostNames;
import dev.weft.agent.http.json.NamesJson;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists, gives and removes the names of hosts that run no agent. */
@Command(
        name = "name",
        description = "List, give or remove the network's names for hosts behind routers.",
        subcommands = {NameCommand.Add.class, NameCommand.Remove.class},
        footer = {
            "",
            "Members and guests have their names without this; 'weft hosts' shows all of them.",
            "",
            "Examples:",
            "  weft name",
            "  weft name add nas 192.168.1.20",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class NameCommand extends WeftCommand {
    private static final String PATH = "/v1/names";

    @Mixin
    private OutputOptions output;

    @Override
    protected void run() {
        print(ask(agent -> agent.get(PATH, NamesJson.class)), output, this);
    }

    private static void print(NamesJson names, OutputOptions output, WeftCommand command) {
        if (output.isJson()) {
            command.printJson(names);
            return;
        }
        if (names.names().isEmpty()) {
            command.out().println("No host has been given a name: " + command.command() + " name add NAME ADDRESS");
            return;
        }
        Table table = new Table("NAME", "ADDRESSES", "GIVEN BY", "STATE").leavingOut("GIVEN BY");
        for (NamesJson.NameJson name : names.names()) {
            table.add(
                    Table.Cell.of(name.name() + "." + HostNames.DOMAIN),
                    Table.Cell.of(String.join(" ", name.addresses())),
                    Table.Cell.of(name.givenBy().name()),
                    name.hidden()
                            ? new Table.Cell("taken by a member or guest", Style.YELLOW)
                            : new Table.Cell("in use", Style.GREEN));
        }
        table.print(output.screen(command));
        if (names.tooOld() != null) {
            command.out().println("These members are too old to know these names: " + names.tooOld());
        }
    }

    /** Gives a name. */
    @Command(
            name = "add",
            description = "Give a host a name in .weft, or give that name other addresses.",
            footer = {
                "",
                "Only an owner can do that. A name opens nothing: members need a route to the address.",
                "",
                "Examples:",
                "  weft name add nas 192.168.1.20",
                "  weft name add printer 192.168.1.30 fd00:1::30",
            })
    static final class Add extends WeftCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "Letters, digits and '-'.")
        private String name;

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "ADDRESS",
                description = "Up to 4 IPv4 or IPv6 addresses, as the members reach the host.")
        private List<String> addresses;

        @Mixin
        private OutputOptions output;

        @Mixin
        private DryRunOptions dryRun;

        @Override
        protected void run() {
            NamesJson.Request request = new NamesJson.Request(name, new ArrayList<>(addresses));
            if (dryRun.isGiven()) {
                dryRun.show(this, "Give the name " + name + "?", output.isJson(), PATH, request);
            } else {
                print(ask(agent -> agent.post(PATH, request, NamesJson.class)), output, this);
            }
        }
    }

    /** Removes a name. */
    @Command(
            name = "remove",
            description = "Remove a name that an owner has given.",
            footer = {"", "Only an owner can do that.", "", "Example:", "  weft name remove nas"})
    static final class Remove extends WeftCommand {
        @Parameters(paramLabel = "NAME", description = "As 'weft name' lists it.")
        private String name;

        @Mixin
        private OutputOptions output;

        @Mixin
        private DryRunOptions dryRun;

        @Override
        protected void run() {
            String path = PATH + "/" + piece(name, "name");
            if (dryRun.isGiven()) {
                dryRun.show(this, "Remove the name " + name + "?", output.isJson(), path, null);
            } else {
                print(ask(agent -> agent.delete(path, NamesJson.class)), output, this);
            }
        }
    }
}
