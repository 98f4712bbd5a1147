package dev.weft.agent.cli;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.Proposal;
import dev.weft.agent.cli.command.ScreenOptions;
import dev.weft.agent.cli.command.TableCommand;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.decision.json.DomainJson;
import dev.weft.agent.http.client.Api;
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
final class DomainCommand extends TableCommand {

    @Override
    protected void run() {
        present(ask(Api.domain()), state -> print(state, this));
    }

    private static void print(DomainJson state, WeftCommand command) {
        if (state.domain() == null) {
            command.out()
                    .println("The network has no domain beside .weft: " + command.command() + " domain set DOMAIN");
            command.printNotes(state.notes());
        } else {
            command.out()
                    .println("The network's domain is " + state.domain() + ", beside .weft. This machine "
                            + (state.accepted() ? "accepts it." : "does not accept it."));
            if (state.acceptedBy() != null) {
                command.out().println("Accepted by " + ConsentCommand.acceptedBy(state.acceptedBy()) + ".");
            }
            command.printNotes(state.notes().stream()
                    .filter(note -> state.accepted() || !state.remarks().contains(note))
                    .toList());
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
    static final class SetDomain extends DecidingCommand {
        @Mixin
        ScreenOptions output;

        @Parameters(paramLabel = "DOMAIN", description = "A subdomain that nothing else uses.")
        private String domain;

        @Override
        protected void run() {
            propose("Set the domain " + domain + ".", Api.setDomain(new DomainJson.Request(domain)))
                    .then(state -> print(state, this));
        }
    }

    /** Removes it. */
    @Command(
            name = "remove",
            description = "Remove the network's domain; the names in .weft stay.",
            footer = {"", "Only an owner can do that.", "", "Example:", "  weft domain remove"})
    static final class Remove extends DecidingCommand {
        @Mixin
        ScreenOptions output;

        @Override
        protected void run() {
            Proposal<DomainJson> proposal = propose("Remove the network's domain.", Api.removeDomain());
            proposal.then(state -> out().println(
                            proposal.hasChanged()
                                    ? "Removed the domain. The names in .weft stay."
                                    : "The network has no domain beside .weft."));
        }
    }
}
