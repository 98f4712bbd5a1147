package dev.weft.lab.command;

import dev.weft.lab.Lab;
import dev.weft.lab.LabReport;
import dev.weft.lab.network.Uplink;
import dev.weft.program.command.ExitCode;
import dev.weft.program.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows a lab. */
@Command(
        name = "status",
        description = "Show the lab's nodes, their views of the network, and the injected faults.",
        footer = {"", "Examples:", "  weft lab status", "  weft lab status --json"})
final class StatusVerb extends NamedLabVerb {
    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    int run() {
        Lab lab = lab();
        LabReport report = LabReport.of(lab);
        if (json) {
            out().println(Json.pretty(report));
            return ExitCode.DONE;
        }
        out().println("lab     %s, %d nodes (%s)"
                .formatted(report.name(), lab.state().nodes().size(), report.folder()));
        out().println("faults  " + report.faults());
        report.nodes().stream()
                .filter(node -> node.uplink() != Uplink.PUBLIC)
                .forEach(node -> out().println("uplink  " + node.uplink().sentence(node.name())));
        out().println();
        String row = "%-11s  %-13s  %-9s  %-9s  %-7s  %-15s  %s";
        out().println(row.formatted("NODE", "UNDERLAY", "AGENT", "CHAT", "ALIVE", "MESH IPV4", "MESH IPV6"));
        for (LabReport.NodeReport node : report.nodes()) {
            out().println(row.formatted(
                    node.name(),
                    node.address(),
                    node.agent(),
                    node.chat() == null ? "-" : node.chat(),
                    node.members() == 0 ? "-" : node.alive() + "/" + node.members(),
                    node.meshIp4() == null ? "-" : node.meshIp4(),
                    node.meshIp6() == null ? "-" : node.meshIp6()));
        }
        return ExitCode.DONE;
    }
}
