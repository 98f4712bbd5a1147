package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.DecidingCommand;
import dev.weft.agent.cli.command.TableCommand;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.RendezvousJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the rendezvous, and switches it on and off. */
@Command(
        name = "rendezvous",
        description = "Let members behind NATs find each other through BitTorrent's DHT.",
        subcommands = {RendezvousCommand.On.class, RendezvousCommand.Off.class},
        footer = {
            "",
            "It is off until an owner switches it on. By itself, the command shows whom this machine is looking for.",
            "",
            "Examples:",
            "  weft rendezvous",
            "  weft rendezvous on",
        })
public final class RendezvousCommand extends TableCommand {

    @Override
    protected void run() {
        RendezvousJson state = ask(Api.rendezvous());
        if (output.isJson()) {
            printJson(state);
            return;
        }
        if (state.on() || state.searches().isEmpty()) {
            out().println(decision(state));
        }
        if (!state.searches().isEmpty()) {
            Table table = new Table("LOOKING FOR", "OWN RECORD", "FOUND AT", "NEXT LOOKUP");
            state.searches()
                    .forEach(search -> table.add(
                            Table.Cell.of(search.subject()),
                            Table.Cell.of(search.published() ? "published" : "not published"),
                            Table.Cell.of(Objects.requireNonNullElse(search.found(), "-")),
                            Table.Cell.of("in " + search.nextLookupSeconds() + " s")));
            table.print(output.screen(this));
        } else if (state.on()) {
            out().println("This machine is not looking for anybody.");
        }
    }

    private static String decision(RendezvousJson state) {
        if (!state.on()) {
            return "The rendezvous is off.";
        }
        return "The rendezvous is on. Anchors: "
                + state.anchors().stream().map(NamedNodeJson::name).sorted().collect(Collectors.joining(", "))
                + ". Bootstrap nodes: " + String.join(", ", state.bootstrap()) + ".";
    }

    /** What switching on and off have in common. */
    abstract static class Switch extends DecidingCommand {

        final void decide(String question, Call<RendezvousJson> call) {
            propose(question, call).asking().then(state -> {
                out().println(decision(state));
                out().println("Members that are out of reach follow once they have been in contact again.");
            });
        }
    }

    /** Switches it on. */
    @Command(
            name = "on",
            description = "Switch the rendezvous on, or change its anchors or bootstrap nodes.",
            footer = {
                "",
                "Only an owner can do that. A member looks only for the anchors, and learns of the others from them.",
                "The DHT's nodes are strangers, and see the public addresses of the machines that search.",
                "",
                "Examples:",
                "  weft rendezvous on",
                "  weft rendezvous on node1 node2 --dry-run",
                "  weft rendezvous on --bootstrap dht.example.org:6881",
            })
    static final class On extends Switch {
        @Parameters(
                paramLabel = "MEMBER",
                split = ",",
                description =
                        "The anchors: up to 3 members that are usually on (default: the present ones, else this machine).")
        private List<String> anchors = new ArrayList<>();

        @Option(
                names = "--bootstrap",
                paramLabel = "HOST:PORT",
                split = ",",
                description =
                        "Up to 4 nodes that lead into the DHT, or 'public' (default: the present ones, else public).")
        private @Nullable List<String> bootstrap;

        @Override
        protected void run() {
            RendezvousJson.Request request = new RendezvousJson.Request(
                    new ArrayList<>(anchors), bootstrap == null ? null : new ArrayList<>(bootstrap));
            decide("Let the members look for each other in BitTorrent's DHT.", Api.startRendezvous(request));
        }
    }

    /** Switches it off. */
    @Command(
            name = "off",
            description = "Switch the rendezvous off.",
            footer = {
                "",
                "Only an owner can do that. Tunnels stay as they are.",
                "",
                "Example:",
                "  weft rendezvous off"
            })
    static final class Off extends Switch {
        @Override
        protected void run() {
            decide("Stop the members from looking for each other in the DHT.", Api.stopRendezvous());
        }
    }
}
