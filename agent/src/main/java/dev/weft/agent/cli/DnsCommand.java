package dev.weft.agent.cli;

import dev.weft.agent.cli.command.OutputOptions;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.Query;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.http.json.DnsJson;
import dev.weft.agent.http.json.NamedNodeJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists, adds and removes the network's DNS servers. */
@Command(
        name = "dns",
        description = "List, add or remove the DNS servers that members and guests ask.",
        subcommands = {DnsCommand.Add.class, DnsCommand.Remove.class},
        footer = {"", "Examples:", "  weft dns", "  weft dns add office.internal 192.168.1.1"})
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class DnsCommand extends WeftCommand {
    private static final String PATH = "/v1/dns";

    @Mixin
    private OutputOptions output;

    @Override
    protected void run() {
        print(ask(agent -> agent.get(PATH, DnsJson.class)), output, this);
    }

    private static void print(DnsJson state, OutputOptions output, WeftCommand command) {
        if (output.isJson()) {
            command.printJson(state);
        } else if (state.domains().isEmpty()) {
            command.out().println("The network has no DNS servers: " + command.command() + " dns add DOMAIN SERVER");
        } else {
            Table table = new Table("DOMAIN", "SERVERS", "ON THIS MACHINE");
            for (DnsJson.ZoneJson zone : state.domains()) {
                table.add(
                        Table.Cell.of(zone.domain()),
                        Table.Cell.of(
                                zone.servers().stream().map(DnsCommand::text).collect(Collectors.joining(", "))),
                        zone.accepted()
                                ? new Table.Cell("accepted", Style.GREEN)
                                : new Table.Cell("not accepted", Style.YELLOW));
            }
            table.print(output.screen(command));
            FactChange.printNotes(state.notes(), command);
        }
    }

    private static String text(DnsJson.ServerJson server) {
        NamedNodeJson member = server.member();
        String address = Objects.requireNonNullElse(server.address(), "gone");
        return member == null ? address : member.name() + " (" + address + ")";
    }

    /** Names the servers of a domain. */
    @Command(
            name = "add",
            description = "Send the queries for a domain to these servers, in place of any earlier ones.",
            footer = {
                "",
                "Only an owner can do that. Outside .internal, each member needs the setting acceptDomains.",
                "",
                "Examples:",
                "  weft dns add office.internal 192.168.1.1",
                "  weft dns add . node2",
            })
    static final class Add extends FactChange {
        @Parameters(index = "0", paramLabel = "DOMAIN", description = "With all names below it; '.' is everything.")
        private String domain;

        @Parameters(
                index = "1..*",
                arity = "1..*",
                split = ",",
                paramLabel = "SERVER",
                description = "Up to 4 members or addresses, in the order in which they are tried.")
        private List<String> servers;

        @Override
        protected void run() {
            DnsJson.Request request = new DnsJson.Request(domain, new ArrayList<>(servers));
            decide("Set the DNS servers for '" + domain + "'?", PATH, request, DnsJson.class)
                    .ifPresent(state -> {
                        print(state, output, this);
                        DnsTrial.report(this, domain, output.isJson());
                    });
        }
    }

    /** Removes them. */
    @Command(
            name = "remove",
            description = "Remove the servers of a domain.",
            footer = {"", "Only an owner can do that.", "", "Example:", "  weft dns remove office.internal"})
    static final class Remove extends FactChange {
        @Parameters(paramLabel = "DOMAIN", description = "As 'weft dns' lists it.")
        private String domain;

        @Override
        protected void run() {
            String path = new Query(PATH).with("domain", domain).toString();
            decide("Remove the DNS servers for '" + domain + "'?", path, null, DnsJson.class)
                    .ifPresent(state -> print(state, output, this));
        }
    }
}
