package dev.weft.agent.cli.routing;

import dev.weft.agent.cli.command.ScreenOptions;
import dev.weft.agent.cli.command.TableCommand;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.RoutesJson;
import dev.weft.controlplane.routing.Offer;
import dev.weft.program.command.Remedy;
import java.util.Arrays;
import java.util.List;

/** A command that ends by showing the routes or the exits. */
abstract class RoutesCommand extends TableCommand {
    static final String NODE = "Its name, its id or the first 8 characters of it.";

    /** @param onlyExits whether to leave out the routes to networks */
    final void show(RoutesJson answer, boolean onlyExits) {
        present(answer, routes -> print(routes, onlyExits, output, this));
    }

    static void print(RoutesJson answer, boolean onlyExits, ScreenOptions output, WeftCommand command) {
        List<RoutesJson.RouteJson> routes = answer.routes().stream()
                .filter(route -> !onlyExits || route.range().equals(Offer.EXIT_KEY))
                .toList();
        if (routes.isEmpty()) {
            command.out()
                    .println(
                            onlyExits
                                    ? "No member offers an exit. On the one that should: " + command.command()
                                            + " exit offer"
                                    : "No member offers a route. On a machine in that network: " + command.command()
                                            + " route add 192.168.1.0/24");
        } else {
            Table table = onlyExits
                    ? new Table("EXIT", "STATE", "APPROVED BY")
                    : new Table("RANGE", "ROUTER", "STATE", "APPROVED BY", "NOTE").leavingOut("APPROVED BY");
            routes.forEach(route -> add(table, route, onlyExits));
            table.print(output.screen(command));
        }
        routes.stream()
                .filter(route -> route.approvedBy() == null)
                .map(route -> Remedy.on(
                        "an owner",
                        "To approve it",
                        route.range().equals(Offer.EXIT_KEY)
                                ? "weft exit approve " + route.router().name()
                                : "weft route approve " + route.router().name() + " " + route.range()))
                .forEach(remedy -> command.lines(remedy).forEach(command.out()::println));
        if (!onlyExits && !answer.declined().isEmpty()) {
            command.out().println("This machine declines: " + String.join(", ", answer.declined()));
        }
        if (!onlyExits && !answer.preferred().isEmpty()) {
            command.out()
                    .println("This machine prefers the route to its local network for: "
                            + String.join(", ", answer.preferred()));
        }
        answer.notes().forEach(note -> command.out().println("Note: " + note));
    }

    private static void add(Table table, RoutesJson.RouteJson route, boolean isExit) {
        NamedNodeJson approver = route.approvedBy();
        Table.Cell[] cells = {
            Table.Cell.of(route.range()),
            Table.Cell.of(route.router().name()),
            switch (route.state()) {
                case RoutesJson.UNAPPROVED -> new Table.Cell("not approved", Style.YELLOW);
                case RoutesJson.CARRYING -> new Table.Cell("carrying", Style.GREEN);
                case RoutesJson.BLOCKED, RoutesJson.UNREACHABLE -> new Table.Cell(route.state(), Style.RED);
                case RoutesJson.OWN -> Table.Cell.of("this machine");
                case RoutesJson.LOCAL -> Table.Cell.of("unused: local network");
                default -> Table.Cell.of(route.state());
            },
            Table.Cell.of(approver == null ? "-" : approver.name()),
            Table.Cell.of(route.lan() != null ? "stands for " + route.lan() : route.masquerade() ? "-" : "site to site")
        };
        table.add(isExit ? Arrays.copyOfRange(cells, 1, 4) : cells);
    }
}
