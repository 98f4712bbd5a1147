package dev.weft.lab.command;

import dev.weft.lab.Lab;
import dev.weft.lab.network.LabState;
import dev.weft.lab.network.Uplink;
import dev.weft.program.command.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Changes how nodes are connected. */
@Command(
        name = "nat",
        description = "Put nodes behind a NAT, each behind its own, or block their UDP.",
        footer = {
            "",
            "Kinds:",
            "  public         no NAT, as after 'weft lab up'",
            "  one-to-one     a private address to which everything is forwarded, as in a cloud",
            "  port-forward   a home router that forwards UDP 51820 and 51821",
            "  easy           a home router: one outer port for all peers, and only replies get in",
            "  accepting      the same, but the router itself accepts packets that nobody asked for",
            "  symmetric      a new outer port for each peer",
            "  double         a home router behind a carrier's NAT",
            "  no-udp         a NAT that blocks UDP",
            "  ipv6-only      a public IPv6 address alone",
            "  dual-stack     public addresses of both families",
            "",
            "Examples:",
            "  weft lab nat symmetric node2 node3",
            "  weft lab nat public all",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class NatVerb extends NamedLabVerb {
    @Parameters(index = "0", paramLabel = "KIND", description = "One of the kinds below.")
    private String kind;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "NODE", description = "node1, node2, …, or all.")
    private List<String> nodes;

    @Override
    int run() {
        Uplink uplink = Uplink.parse(kind);
        Lab lab = lab();
        List<Integer> numbers = NodeNames.of(lab.state()).numbers(nodes);
        numbers.forEach(number -> lab.checkConnect(number, uplink));
        for (int number : numbers) {
            lab.connect(number, uplink);
            out().println(uplink.sentence(LabState.nameOf(number)));
        }
        return ExitCode.DONE;
    }
}
