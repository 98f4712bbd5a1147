package dev.weft.agent.cli.routing;

import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.daemon.AgentLauncher;
import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.http.client.AgentNotRunningException;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.routing.ExitChoice;
import dev.weft.controlplane.routing.Offer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists, offers and uses exits. */
@Command(
        name = "exit",
        description = "List, use, offer, approve or remove exits: members that carry internet traffic.",
        subcommands = {
            ExitCommand.Use.class,
            ExitCommand.Off.class,
            ExitCommand.Offering.class,
            ExitCommand.Approve.class,
            ExitCommand.Remove.class
        },
        footer = {
            "",
            "An approved exit is available until this machine uses it.",
            "",
            "Examples:",
            "  weft exit",
            "  weft exit use node2",
            "  weft exit off"
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class ExitCommand extends RoutesCommand {

    @Override
    protected void run() {
        show(ask(Api.routes()), true);
    }

    private static RoutesJson.Request of(@Nullable String node) {
        return new RoutesJson.Request(Offer.EXIT_KEY, node, null, null);
    }

    @Command(
            name = "use",
            description = "Send all traffic for the internet through a member, DNS included.",
            footer = {
                "",
                "The local network and incoming connections go on working. If the exit fails, the next one that you",
                "have named takes over until it is back. If all fail, nothing gets out until 'weft exit off'. An exit",
                "can read whatever is not encrypted.",
                "",
                "Examples:",
                "  weft exit use node2",
                "  weft exit use home cloud",
            })
    static final class Use extends RoutesCommand {
        @Parameters(arity = "1..*", paramLabel = "NODE", description = NODE)
        private List<String> nodes;

        @Override
        protected void run() {
            List<String> fallbacks = nodes.subList(1, nodes.size());
            show(ask(Api.useExit(new RoutesJson.Request(Offer.EXIT_KEY, nodes.get(0), null, null, fallbacks))), true);
        }
    }

    @Command(
            name = "off",
            description = "Return to this machine's own connection.",
            footer = {
                "",
                "If the agent is not running, this takes the interface away too.",
                "",
                "Example:",
                "  weft exit off"
            })
    static final class Off extends RoutesCommand {
        @Override
        protected void run() {
            try {
                show(ask(Api.useExit(of(null))), true);
            } catch (AgentNotRunningException e) {
                // Whoever is cut off from the internet needs a way out that does not depend on the agent.
                ExitChoice choice = new ExitChoice(paths().stateFolder());
                if (!choice.isMade()) {
                    throw e;
                }
                choice.set(List.of());
                AgentLauncher.takeDown(paths(), config());
                out().println("No exit is in use any more. The agent is not running, so " + config().interfaceName()
                        + " is gone too.");
                lines(NextStep.start(paths())).forEach(out()::println);
            }
        }
    }

    @Command(
            name = "offer",
            description = "Offer the members this machine's connection to the internet.",
            footer = {
                "",
                "It counts once an owner has approved it. It opens neither this machine's own networks nor link-local",
                "addresses.",
                "",
                "Example:",
                "  weft exit offer",
            })
    static final class Offering extends RouteDecisionCommand {
        @Override
        protected void run() {
            offer(of(null));
        }
    }

    @Command(
            name = "approve",
            description = "Let a member be the exit that it offers to be.",
            footer = {"", "Only an owner can do that.", "", "Example:", "  weft exit approve node2"})
    static final class Approve extends RouteDecisionCommand {
        @Parameters(paramLabel = "NODE", description = NODE)
        private String node;

        @Override
        protected void run() {
            approve(of(node));
        }
    }

    @Command(
            name = "remove",
            description = "Withdraw this machine's offer or, as an owner, the approval of another's.",
            footer = {
                "",
                "Machines that use only this exit stay cut off until they run 'weft exit off'.",
                "",
                "Examples:",
                "  weft exit remove",
                "  weft exit remove node2"
            })
    static final class Remove extends RouteDecisionCommand {
        @Parameters(arity = "0..1", paramLabel = "NODE", description = "The exit, unless it is this machine.")
        private @Nullable String node;

        @Override
        protected void run() {
            remove(of(node));
        }
    }
}
