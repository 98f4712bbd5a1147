package dev.weft.agent.cli.routing;

import dev.weft.agent.cli.command.Slip;
import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.agent.http.client.Api;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, offers, approves and removes routes. */
@Command(
        name = "route",
        description = "List, offer, approve or remove routes to the networks behind members.",
        subcommands = {
            RouteCommand.Add.class,
            RouteCommand.Approve.class,
            RouteCommand.Remove.class,
            RouteChoiceCommand.Decline.class,
            RouteChoiceCommand.Prefer.class,
            RouteChoiceCommand.Reset.class
        },
        footer = {
            "",
            "If several members offer a range, one carries it and the others stand by. A machine's own networks win",
            "over a route, except for the hosts that it prefers. A route is pending until this machine has set it up.",
            "",
            "Examples:",
            "  weft route",
            "  weft route add 192.168.1.0/24",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class RouteCommand extends RoutesCommand {
    private static final String RANGE = "Such as 192.168.1.0/24 or fd00:1::/64, or a single address.";

    @Override
    protected void run() {
        show(ask(Api.routes()), false);
    }

    @Command(
            name = "add",
            description = "Offer the members a network behind this machine.",
            footer = {
                "",
                "It counts once an owner has approved it; an owner's own offer counts at once.",
                "",
                "Examples:",
                "  weft route add 192.168.1.0/24",
                "  weft route add 192.168.1.0/24 --as 10.201.1.0/24",
            })
    static final class Add extends RouteDecisionCommand {
        @Parameters(paramLabel = "RANGE", description = RANGE)
        private String range;

        @Option(
                names = "--as",
                paramLabel = "RANGE",
                description =
                        "Let the members reach it under this range of the same size, if another site has the same one.")
        private @Nullable String as;

        @Option(
                names = "--site-to-site",
                description =
                        "Keep the senders' addresses, and let the network's hosts begin connections. They need a route back.")
        private boolean siteToSite;

        @Override
        protected void run() {
            // A host's address seldom ends like that of a network.
            if (range.matches("([0-9]+\\.){3}0|.*::")) {
                range = Slip.settle(
                        this, range, "is one host, and not its network", range + (range.contains(":") ? "/64" : "/24"));
            }
            offer(new RoutesJson.Request(range, null, as, !siteToSite));
        }
    }

    @Command(
            name = "approve",
            description = "Let a member route the network that it offers.",
            footer = {
                "",
                "Only an owner can do that. The router can read the traffic.",
                "",
                "Example:",
                "  weft route approve node2 192.168.1.0/24"
            })
    static final class Approve extends RouteDecisionCommand {
        @Parameters(index = "0", paramLabel = "NODE", description = NODE)
        private String node;

        @Parameters(index = "1", paramLabel = "RANGE", description = RANGE)
        private String range;

        @Override
        protected void run() {
            approve(new RoutesJson.Request(range, node, null, null));
        }
    }

    @Command(
            name = "remove",
            description = "Withdraw an offer of this machine or, as an owner, the approval of another's.",
            footer = {"", "Examples:", "  weft route remove 192.168.1.0/24", "  weft route remove node2 192.168.1.0/24"
            })
    static final class Remove extends RouteDecisionCommand {
        @Parameters(
                arity = "1..2",
                paramLabel = "[NODE] RANGE",
                hideParamSyntax = true,
                description = "The router, unless it is this machine, and the range.")
        private List<String> words;

        @Override
        protected void run() {
            String node = words.size() > 1 ? words.get(0) : null;
            remove(new RoutesJson.Request(words.getLast(), node, null, null));
        }
    }
}
