package dev.weft.agent.cli;

import dev.weft.agent.cli.command.OutputOptions;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.http.json.DomainJson;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows, sets and removes the network's own domain. */
@Command(
        name = "domain",
        description = "Show, set or remove a domain of your own beside .weft.",
        subcommands = {DomainCommand.SetDomain.class, DomainCommand.Remove.class},
        footer = {"", "Examples:", "  weft domain", "  weft domain set home.example.org"})
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class DomainCommand extends WeftCommand {
    private static final String PATH = "/v1/domain";

    @Mixin
    private OutputOptions output;

    @Override
    protected void run() {
        print(ask(agent -> agent.get(PATH, DomainJson.class)), output, this);
    }

    private static void print(DomainJson state, OutputOptions output, WeftCommand command) {
        if (output.isJson()) {
            command.printJson(state);
        } else if (state.domain() == null) {
            command.out()
                    .println("The network has no domain beside .weft: " + command.command() + " domain set DOMAIN");
            FactChange.printNotes(state.notes(), command);
        } else {
            command.out()
                    .println("The network's domain is " + state.domain() + ", beside .weft. This machine "
                            + (state.accepted() ? "accepts it." : "does not accept it."));
            if (state.acceptedBy() != null) {
                command.out().println("Accepted by " + ConsentCommand.acceptedBy(state.acceptedBy()) + ".");
            }
            FactChange.printNotes(state.notes(), command);
            ConsentCommand.printHow(state.accepted() ? List.of() : List.of(state.domain()), command);
        }
    }

    /** Sets it. */
    @Command(
            name = "set",
            description = "Let every NAME.weft also be NAME.DOMAIN, in place of any earlier domain.",
            footer = {
                "",
                "Only an owner can do that. Outside .internal, each member agrees with 'weft dns accept'.",
                "",
                "Examples:",
                "  weft domain set home.example.org",
                "  weft domain set home.internal --dry-run",
            })
    static final class SetDomain extends FactChange {
        @Parameters(paramLabel = "DOMAIN", description = "A subdomain that nothing else uses.")
        private String domain;

        @Override
        protected void run() {
            decide("Set the domain " + domain + "?", PATH, new DomainJson.Request(domain), DomainJson.class)
                    .ifPresent(state -> print(state, output, this));
        }
    }

    /** Removes it. */
    @Command(
            name = "remove",
            description = "Remove the network's domain; the names in .weft stay.",
            footer = {"", "Only an owner can do that.", "", "Example:", "  weft domain remove"})
    static final class Remove extends FactChange {
        @Override
        protected void run() {
            decide("Remove the domain?", PATH, null, DomainJson.class).ifPresent(state -> print(state, output, this));
        }
    }
}
