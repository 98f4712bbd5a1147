package dev.weft.agent.cli;

import dev.weft.agent.cli.text.FieldPrinter;
import dev.weft.agent.cli.text.NaturalOrder;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.finding.Code;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.link.Cause;
import dev.weft.agent.link.Link;
import dev.weft.program.command.Remedy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The status for a person: whether this machine is connected, to whom, and whether something is to do. */
final class StatusSummary {
    private static final int MAX_NAMED = 12;

    /** What a healthy machine has too, and what the lines about the members say already. */
    private static final Set<Code> DETAILS =
            Set.of(Code.BEHIND_NAT, Code.RELAYS_BY_DEFAULT, Code.RANGE_SHARED, Code.MEMBERS_DEAD, Code.IPV4_ONLY);

    private final StatusJson status;
    private final List<MemberJson> others;
    private final FieldPrinter facts;
    private final StatusDetails details;
    private final boolean withSudo;

    StatusSummary(StatusJson status, MembersJson members, Screen screen, boolean withSudo) {
        this.status = status;
        this.facts = new FieldPrinter(screen);
        this.details = new StatusDetails(screen, withSudo);
        this.withSudo = withSudo;
        others = members.members().stream()
                .filter(member -> !member.self() && member.isCurrent())
                .sorted(Comparator.comparing(MemberJson::name, NaturalOrder.INSTANCE))
                .toList();
    }

    private static TunnelJson tunnel(MemberJson member) {
        return Objects.requireNonNullElse(member.tunnel(), TunnelJson.NONE);
    }

    private static Cause cause(MemberJson member) {
        return Cause.of(tunnel(member).cause()).orElse(Cause.UNCHECKED);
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
        boolean hasTrouble = others.stream().anyMatch(member -> cause(member) == Cause.NO_HANDSHAKE);
        List<FindingJson> shown = FindingJson.byCause(status.findings()).stream()
                // Its cause says what follows, so only a way around it is news.
                .filter(finding ->
                        finding.follows() == null || !finding.commands().isEmpty())
                .filter(finding ->
                        DETAILS.stream().noneMatch(finding::has) || (hasTrouble && finding.has(Code.BEHIND_NAT)))
                .toList();

        Map<String, FindingJson> lastOfKind = shown.stream()
                .filter(FindingJson::lacksAdvice)
                .collect(Collectors.toMap(FindingJson::code, finding -> finding, (earlier, later) -> later));
        for (FindingJson finding : shown) {
            details.print(finding);
            if (lastOfKind.remove(finding.code(), finding)) {
                facts.print("to do", Style.PLAIN, finding.remedy());
            }
        }
        if (shown.stream().noneMatch(FindingJson::needsAction)) {
            printOutlook(shown.isEmpty());
        }
        facts.print("details", Style.PLAIN, (withSudo ? "sudo " : "") + "weft status --wide");
    }

    /** "Nothing" is a promise, so it waits until each doubt has become a finding or has passed. */
    private void printOutlook(boolean hasNoFinding) {
        Optional<MemberJson> doubted =
                others.stream().filter(StatusSummary::isInDoubt).findFirst();
        List<Remedy.Step> waysBack = status.remedy(Code.MEMBERS_DEAD).steps();
        if (doubted.isPresent()) {
            String name = doubted.get().name();
            facts.print(
                    "to do",
                    Style.YELLOW,
                    "not known yet: '" + (withSudo ? "sudo " : "") + "weft ping " + name + "' tests the tunnel to "
                            + name);
        } else if (!waysBack.isEmpty()) {
            facts.print(
                    "to do",
                    Style.PLAIN,
                    (hasNoFinding ? "nothing, unless" : "if")
                            + " you need a machine that is away: then switch it on, or check its connection");
            // The milder ways are for rarer cases, and stand in the details.
            facts.printWhole(List.of(waysBack.getLast().text(withSudo)));
        } else if (hasNoFinding) {
            facts.print("to do", Style.GREEN, "nothing");
        }
    }

    private static boolean isInDoubt(MemberJson member) {
        return switch (cause(member)) {
            case CONNECTING, UNSTEADY, NO_ANSWER, NO_RELAY -> true;
            case UNTESTED, UNREPORTED -> tunnel(member).state().equals(Link.State.UNKNOWN.word());
            case STOPPED, RESTARTING -> tunnel(member).state().equals(Link.State.DOWN.word());
            default -> member.statusText().equals("suspect");
        };
    }

    private void printOthers() {
        if (others.isEmpty()) {
            facts.print(
                    Cause.WORKS.summary(),
                    Style.PLAIN,
                    "to nobody, since it is the only member; '" + (withSudo ? "sudo " : "")
                            + "weft invite' lets another in");
        } else if (others.stream()
                .noneMatch(member -> tunnel(member).works() || cause(member).level() == Cause.Level.FINE)) {
            facts.print(Cause.WORKS.summary(), Style.RED, "to nobody");
        }
        Map<String, List<MemberJson>> groups = others.stream()
                .collect(Collectors.groupingBy(member -> cause(member).summary()));
        Arrays.stream(Cause.values())
                .map(Cause::summary)
                .distinct()
                .forEach(summary -> printGroup(summary, groups.getOrDefault(summary, List.of())));
    }

    private void printGroup(String summary, List<MemberJson> members) {
        List<Table.Cell> cells = new ArrayList<>();
        members.stream().limit(MAX_NAMED).forEach(member -> cells.add(new Table.Cell(name(member), style(member))));
        if (members.size() > MAX_NAMED) {
            cells.add(Table.Cell.of("and " + (members.size() - MAX_NAMED) + " more"));
        }
        if (members.size() == 1 && !members.get(0).detail().isEmpty()) {
            MemberJson only = members.get(0);
            facts.print(summary, style(only), name(only) + ": " + only.detail());
        } else if (!members.isEmpty()) {
            facts.print(summary, cells);
        }
    }

    private static String name(MemberJson member) {
        NamedNodeJson relay = tunnel(member).relay();
        return member.name()
                + (relay != null && tunnel(member).works() ? " (through " + relay.name() + ")" : "")
                + (member.statusText().equals("suspect") ? " (suspect)" : "");
    }

    private static Style style(MemberJson member) {
        return switch (cause(member).level()) {
            case FINE -> cause(member) == Cause.WORKS ? Style.GREEN : Style.PLAIN;
            case DOUBT -> Style.YELLOW;
            case BAD -> Style.RED;
        };
    }
}
