package dev.weft.agent.cli;

import dev.weft.agent.cli.text.FieldPrinter;
import dev.weft.agent.cli.text.NaturalOrder;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.finding.Code;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.http.json.TunnelJson;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The status for a person: whether this machine is connected, to whom, and whether something is to do. */
final class StatusSummary {
    private static final int MAX_NAMED = 12;

    /** What a healthy machine has too, and what the lines about the members say already. */
    private static final Set<Code> DETAILS =
            Set.of(Code.BEHIND_NAT, Code.RELAYS_BY_DEFAULT, Code.RANGE_SHARED, Code.MEMBERS_DEAD, Code.IPV4_ONLY);

    private final StatusJson status;
    private final Map<Link, List<String>> others = new EnumMap<>(Link.class);
    private final FieldPrinter facts;
    private final StatusDetails details;
    private final boolean withSudo;

    private enum Link {
        CONNECTED("connected", Style.GREEN),
        /** Its agent answers, and its tunnel has not been needed or tried yet. */
        ONLINE("online", Style.PLAIN),
        BROKEN("no tunnel", Style.RED),
        OFFLINE("offline", Style.YELLOW);

        private final String label;
        private final Style style;

        Link(String label, Style style) {
            this.label = label;
            this.style = style;
        }
    }

    StatusSummary(StatusJson status, MembersJson members, Screen screen, boolean withSudo) {
        this.status = status;
        this.facts = new FieldPrinter(screen);
        this.details = new StatusDetails(screen, withSudo);
        this.withSudo = withSudo;
        members.members().stream()
                .filter(member -> !member.self() && !Set.of("left", "revoked").contains(member.status()))
                .forEach(this::add);
    }

    private void add(MemberJson member) {
        TunnelJson tunnel = Objects.requireNonNullElse(member.tunnel(), TunnelJson.NONE);
        Link link = tunnel.works()
                ? Link.CONNECTED
                : member.status().equals("dead")
                        ? Link.OFFLINE
                        : tunnel.state().equals(TunnelJson.DOWN) ? Link.BROKEN : Link.ONLINE;
        NamedNodeJson relay = tunnel.relay();
        others.computeIfAbsent(link, same -> new ArrayList<>())
                .add(member.name()
                        + (link == Link.CONNECTED && relay != null ? " (through " + relay.name() + ")" : ""));
    }

    void print() {
        StatusJson.NodeJson node = status.node();
        String network = status.network().name().isEmpty()
                ? "a network"
                : "the network " + status.network().name();
        if (node.standing().equals("member")) {
            facts.print(
                    "machine",
                    Style.PLAIN,
                    node.name() + ", " + Objects.requireNonNullElse(node.meshIp4(), String.valueOf(node.meshIp6()))
                            + ", in " + network);
            printOthers();
        } else {
            facts.print(
                    "machine",
                    Style.RED,
                    "not connected: it "
                            + (node.standing().equals("joining") ? "is still joining " : "is no member of ") + network);
        }
        boolean hasTrouble = others.containsKey(Link.BROKEN);
        List<FindingJson> shown = status.findings().stream()
                .filter(finding ->
                        DETAILS.stream().noneMatch(finding::has) || (hasTrouble && finding.has(Code.BEHIND_NAT)))
                .toList();
        if (shown.isEmpty()) {
            facts.print("to do", Style.GREEN, "nothing");
        }
        for (FindingJson finding : shown) {
            details.print(finding);
            if (finding.needsAction() && finding.commands().isEmpty()) {
                facts.print("to do", Style.PLAIN, finding.remedy());
            }
        }
        facts.print("details", Style.PLAIN, (withSudo ? "sudo " : "") + "weft status --wide");
    }

    private void printOthers() {
        if (others.isEmpty()) {
            facts.print(
                    Link.CONNECTED.label,
                    Style.PLAIN,
                    "to nobody, since it is the only member; 'weft invite' lets another in");
        } else if (!others.containsKey(Link.CONNECTED) && !others.containsKey(Link.ONLINE)) {
            facts.print(Link.CONNECTED.label, Style.RED, "to nobody");
        }
        others.forEach((link, names) -> {
            List<Table.Cell> cells = new ArrayList<>();
            names.stream()
                    .sorted(NaturalOrder.INSTANCE)
                    .limit(MAX_NAMED)
                    .forEach(name -> cells.add(new Table.Cell(name, link.style)));
            if (names.size() > MAX_NAMED) {
                cells.add(Table.Cell.of("and " + (names.size() - MAX_NAMED) + " more"));
            }
            facts.print(link.label, cells);
        });
    }
}
