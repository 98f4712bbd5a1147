package dev.weft.agent.cli;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.ScreenOptions;
import dev.weft.agent.cli.command.Slip;
import dev.weft.agent.cli.command.TableCommand;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.decision.json.DnsJson;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.http.client.Api;
import dev.weft.controlplane.naming.DomainName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists, adds and removes the network's DNS servers. */
@Command(
        name = "dns",
        description = "List, add or remove the DNS servers that members and guests ask, such as a Pi-hole.",
        subcommands = {
            DnsCommand.Add.class,
            DnsCommand.Remove.class,
            ConsentCommand.Accept.class,
            ConsentCommand.Decline.class
        },
        footer = {
            "",
            "Examples:",
            "  weft dns",
            "  weft dns add office.internal 192.168.1.1",
            "  weft dns add . pihole",
            "  weft dns accept"
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class DnsCommand extends TableCommand {
    private static final Set<String> EVERYTHING = Set.of("all", "any", "everything", "default", "global");

    @Override
    protected void run() {
        present(ask(Api.dns()), state -> print(state, output, this));
    }

    private static void print(DnsJson state, ScreenOptions output, WeftCommand command) {
        if (state.domains().isEmpty()) {
            command.out().println("The network has no DNS servers: " + command.command() + " dns add DOMAIN SERVER");
        } else {
            Table table = new Table("DOMAIN", "SERVERS", "ON THIS MACHINE", "ACCEPTED BY").leavingOut("ACCEPTED BY");
            for (DnsJson.ZoneJson zone : state.domains()) {
                table.add(
                        Table.Cell.of(zone.domain()),
                        Table.Cell.of(
                                zone.servers().stream().map(DnsCommand::text).collect(Collectors.joining(", "))),
                        use(zone),
                        Table.Cell.of(ConsentCommand.acceptedBy(zone.acceptedBy())));
            }
            table.print(output.screen(command));
            state.domains().stream()
                    .filter(DnsJson.ZoneJson::accepted)
                    .flatMap(zone -> Stream.ofNullable(zone.obstacle()))
                    .findFirst()
                    .ifPresent(obstacle -> command.out()
                            .println("Note: " + obstacle
                                    + ", so this machine's programs do not use these servers [dns-servers-unused]."));
            // Otherwise the line below says how to agree.
            boolean hasAgreed = state.domains().stream().allMatch(DnsJson.ZoneJson::accepted);
            command.printNotes(state.notes().stream()
                    .filter(note -> hasAgreed || !state.remarks().contains(note))
                    .toList());
            ConsentCommand.printHow(
                    state.domains().stream()
                            .filter(zone -> !zone.accepted())
                            .map(DnsJson.ZoneJson::domain)
                            .toList(),
                    command);
        }
    }

    private static Table.Cell use(DnsJson.ZoneJson zone) {
        if (!zone.accepted()) {
            return new Table.Cell("not accepted", Style.YELLOW);
        }
        return zone.obstacle() == null
                ? new Table.Cell("accepted", Style.GREEN)
                : new Table.Cell("not used", Style.YELLOW);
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
                "Only an owner can do that. Outside .internal, each member agrees with 'weft dns accept'.",
                "",
                "Examples:",
                "  weft dns add office.internal 192.168.1.1",
                "  weft dns add . node2",
            })
    static final class Add extends DecidingCommand {
        @Mixin
        private ScreenOptions output;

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
            if (EVERYTHING.contains(domain.toLowerCase(Locale.ROOT))) {
                domain = Slip.settle(this, domain, "is a domain of that name, and not every domain", ".");
            }
            DnsJson.Request request = new DnsJson.Request(domain, new ArrayList<>(servers));
            propose("Set the DNS servers for " + DomainName.inWords(domain) + ".", Api.addDns(request))
                    .then(state -> print(state, output, this));
            if (!dryRun) {
                DnsTrial.report(this, domain, json);
            }
        }
    }

    /** Removes them. */
    @Command(
            name = "remove",
            description = "Remove the servers of a domain.",
            footer = {"", "Only an owner can do that.", "", "Example:", "  weft dns remove office.internal"})
    static final class Remove extends DecidingCommand {
        @Mixin
        private ScreenOptions output;

        @Parameters(paramLabel = "DOMAIN", description = "As 'weft dns' lists it.")
        private String domain;

        @Override
        protected void run() {
            propose("Remove the DNS servers for " + DomainName.inWords(domain) + ".", Api.removeDns(domain))
                    .then(state -> {
                        if (!state.domains().isEmpty()) {
                            print(state, output, this);
                        }
                        out().println("Removed the DNS servers for " + DomainName.inWords(domain) + ".");
                    });
        }
    }
}
