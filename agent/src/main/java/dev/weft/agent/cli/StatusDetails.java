package dev.weft.agent.cli;

import dev.weft.agent.cli.text.FieldPrinter;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Severity;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.program.command.Remedy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The status with everything in it. Scripts read these lines. */
final class StatusDetails {
    /** The label of a finding that stands beneath its cause. */
    static final String CONSEQUENCE = "so";

    private final FieldPrinter facts;
    private final boolean withSudo;

    StatusDetails(Screen screen, boolean withSudo) {
        this.facts = new FieldPrinter(screen);
        this.withSudo = withSudo;
    }

    void print(StatusJson status) {
        status.findings().stream()
                .filter(finding -> finding.has(Severity.ERROR))
                .forEach(this::print);
        StatusJson.NodeJson node = status.node();
        facts.print("node", orDash(node.name()), "(" + node.id() + ")");
        facts.print(
                "network",
                orDash(status.network().name()),
                "(" + status.network().id() + ")");
        facts.print("standing", Style.ofStatus(node.standing()), node.standing());
        facts.print("mesh", orDash(node.meshIp4()), "", orDash(node.meshIp6()));
        if (!node.observedEndpoints().isEmpty()) {
            facts.print("seen at", String.join(", ", node.observedEndpoints()), "(behind a NAT)");
        }
        facts.print("interface", status.interfaceName());
        facts.print("members", counts(status.members(), "none known yet"));
        facts.print("tunnels", tunnels(status.tunnels()));
        facts.print(
                "ledger",
                status.ledger().entries() + " entries,",
                "digest " + status.ledger().digest());
        facts.print(
                "agent",
                status.version() + ",",
                "control plane " + status.controlPlane().kind().replace("nodeplane", "gossip"));
        FindingJson.byCause(status.findings()).stream()
                .filter(finding -> !finding.has(Severity.ERROR))
                .forEach(this::print);
        if (!status.findings().isEmpty()) {
            facts.print("help", Style.PLAIN, DoctorCommand.CODES_HELP);
        }
        DoctorCommand.printManual(facts);
    }

    void print(FindingJson finding) {
        String label = finding.follows() == null ? finding.severity() : CONSEQUENCE;
        String evidence = finding.evidence();
        if (finding.has(Code.INTERFACE_BROKEN)) {
            label = "problem";
        } else if (finding.has(Code.NOT_A_MEMBER)) {
            label = "note";
        } else if (finding.has(Code.FORK)) {
            label = "fork";
            evidence = TimeText.local(evidence);
        }
        boolean isGrave = finding.has(Severity.ERROR) || finding.has(Code.INTERFACE_BROKEN);
        facts.print(label, isGrave ? Style.RED : Style.YELLOW, evidence + " [" + finding.code() + "]");
        facts.printWhole(new Remedy(finding.commands()).lines(withSudo));
    }

    /** Members without a peer are mentioned only if there are tunnels to list as well. */
    private static List<Table.Cell> tunnels(Map<String, Long> counts) {
        Map<String, Long> there = new LinkedHashMap<>(counts);
        Long without = there.remove(TunnelJson.NONE.state());
        List<Table.Cell> pieces = counts(there, "none");
        if (without != null && without > 0 && there.values().stream().anyMatch(count -> count > 0)) {
            pieces.add(Table.Cell.of(without + " without"));
        }
        return pieces;
    }

    private static List<Table.Cell> counts(Map<String, Long> counts, String none) {
        List<Table.Cell> pieces = new ArrayList<>();
        counts.forEach((status, count) -> {
            if (count > 0) {
                pieces.add(new Table.Cell(count + " " + status, Style.ofStatus(status)));
            }
        });
        if (pieces.isEmpty()) {
            pieces.add(Table.Cell.of(none));
        }
        return pieces;
    }

    private static String orDash(@Nullable String text) {
        return text == null || text.isEmpty() ? "-" : text;
    }
}
