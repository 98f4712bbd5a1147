package dev.weft.agent.cli;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.ScreenOptions;
import dev.weft.agent.cli.command.TableCommand;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.NamesJson;
import dev.weft.agent.hosts.HostNames;
import dev.weft.agent.http.client.Api;
import dev.weft.controlplane.identity.NodeName;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Lists, gives and removes the names of hosts that run no agent, and the aliases of members. */
@Command(
        name = "name",
        description = "List, give or remove names for hosts behind routers, and aliases of members.",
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
final class NameCommand extends TableCommand {

    @Override
    protected void run() {
        present(ask(Api.names()), state -> print(state, output, this));
    }

    private static void print(NamesJson names, ScreenOptions output, WeftCommand command) {
        if (names.names().isEmpty()) {
            command.out().println("No host has been given a name: " + command.command() + " name add NAME ADDRESS");
            return;
        }
        Table table = new Table("NAME", "ADDRESSES", "GIVEN BY", "STATE").leavingOut("GIVEN BY");
        for (NamesJson.NameJson name : names.names()) {
            NamedNodeJson member = name.member();
            table.add(
                    Table.Cell.of(name.name() + "." + HostNames.DOMAIN),
                    Table.Cell.of(member == null ? String.join(" ", name.addresses()) : "those of " + member.name()),
                    Table.Cell.of(name.givenBy().name()),
                    name.addresses().isEmpty()
                            ? new Table.Cell(
                                    member == null ? "on hold: add it again, or remove it" : "its member is gone",
                                    Style.RED)
                            : new Table.Cell("in use", Style.GREEN));
        }
        table.print(output.screen(command));
    }

    /** Gives a name. */
    @Command(
            name = "add",
            description = "Give a name to a host or an alias to a member, or move that name.",
            footer = {
                "",
                "Only an owner can do that. A name opens nothing: members need a route to the address.",
                "",
                "Examples:",
                "  weft name add nas 192.168.1.20",
                "  weft name add printer 192.168.1.30 fd00:1::30",
                "  weft name add photos --to node2",
            })
    static final class Add extends DecidingCommand {
        @Mixin
        private ScreenOptions output;

        @Parameters(index = "0", paramLabel = "NAME", description = "Letters, digits and '-'.")
        private String name;

        @Parameters(
                index = "1..*",
                arity = "0..*",
                paramLabel = "ADDRESS",
                description = "Up to 4 IPv4 or IPv6 addresses, as the members reach the host.")
        private List<String> addresses = new ArrayList<>();

        @Option(
                names = "--to",
                paramLabel = "MEMBER",
                description = "Instead of addresses: a member, and any machine that replaces it.")
        private @Nullable String member;

        @Override
        protected void run() {
            if (addresses.isEmpty() == (member == null) || addresses.stream().anyMatch(NodeName::isValid)) {
                throw new ParameterException(commandLine(), "give either the IP ADDRESS of a host, or --to MEMBER");
            }
            NamesJson.Request request = new NamesJson.Request(name, new ArrayList<>(addresses), member);
            propose("Give the name " + name + ".", Api.addName(request)).then(names -> print(names, output, this));
        }
    }

    /** Removes a name. */
    @Command(
            name = "remove",
            description = "Remove a name that an owner has given, or free that of a former member.",
            footer = {"", "Only an owner can do that.", "", "Example:", "  weft name remove nas"})
    static final class Remove extends DecidingCommand {
        @Mixin
        private ScreenOptions output;

        @Parameters(paramLabel = "NAME", description = "As 'weft name' lists it, or as the former member was called.")
        private String name;

        @Override
        protected void run() {
            propose("Remove the name " + name + ".", Api.removeName(named(name, "name")))
                    .then(names -> {
                        if (!names.names().isEmpty()) {
                            print(names, output, this);
                        }
                        out().println("Removed the name " + name + ".");
                    });
        }
    }
}
