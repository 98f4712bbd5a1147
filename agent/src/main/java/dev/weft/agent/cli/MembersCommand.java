package dev.weft.agent.cli;

import dev.weft.agent.cli.command.PageCommand;
import dev.weft.agent.cli.routing.GuestCommand;
import dev.weft.agent.cli.text.NaturalOrder;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.decision.json.GuestJson;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.Call;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.link.Cause;
import dev.weft.controlplane.Service;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** Lists the members. */
@Command(
        name = "members",
        description = "List the members and guests, with their status, tunnel, addresses and tags.",
        footer = {
            "",
            "STATUS is the membership (alive, suspect, dead, left, revoked); TUNNEL is the link from this machine",
            "(up, down, unknown, relayed and through whom, or - where this machine has no peer for the member), RTT the",
            "round-trip time inside it. Membership and tunnel are two different facts; 'weft status' says what may be",
            "wrong with a tunnel that is down. A forked member's state was used twice; 'weft status' says what to do.",
            "After a planned stop, STATUS is stopped or restarting; --json has dead, with that reason.",
            "A terminal gets the columns that fit; --wide, a pipe and a file get all of them.",
            "",
            "Examples:",
            "  weft members",
            "  weft members --wide",
            "  weft members --watch",
            "  weft members --json",
        })
final class MembersCommand extends PageCommand<MembersJson> {
    private static final int SHORT_ID_LENGTH = 8;
    private static final Comparator<MemberJson> BY_NAME =
            Comparator.comparing(MemberJson::name, NaturalOrder.INSTANCE).thenComparing(MemberJson::id);

    @Override
    protected Call<MembersJson> source() {
        return Api.members();
    }

    @Override
    protected void show(MembersJson answer, Screen screen) {
        print(answer.members(), true, screen);
        List<GuestJson> guests = answer.guests();
        if (guests != null) {
            screen.out().println();
            GuestCommand.print(guests, screen);
        }
    }

    /** Prints one line per member; tunnel state is known only for the present. */
    static void print(List<MemberJson> members, boolean withTunnels, Screen screen) {
        Table table = new Table(
                        "NAME",
                        "STATUS",
                        "TUNNEL",
                        "RTT",
                        "MESH IPV4",
                        "MESH IPV6",
                        "ENDPOINT",
                        "ROLE",
                        "VERSION",
                        "ID",
                        "TAGS")
                .leavingOut("MESH IPV6", "VERSION", "ENDPOINT", "ID", "TAGS", "ROLE", "RTT", "MESH IPV4");
        members.stream().sorted(BY_NAME).forEach(member -> add(table, member, withTunnels));
        table.print(screen);
    }

    private static void add(Table table, MemberJson member, boolean withTunnels) {
        TunnelJson tunnel = member.tunnel();
        String live = member.self() ? "(self)" : tunnel == null ? "-" : word(tunnel);
        String remark = tunnel != null && (tunnel.has(Cause.AGENT_DOWN) || tunnel.has(Cause.COORDINATOR_LOST))
                ? " (" + tunnel.summary() + ")"
                : "";
        String tunnelState = withTunnels || member.self() ? live : "-";
        boolean hasAddresses = member.replacedBy() == null;
        String meshIp4 = hasAddresses ? member.meshIp4() : null;
        table.add(
                Table.Cell.of(member.name()),
                new Table.Cell(
                        member.statusText() + (member.forked() ? " (forked)" : ""),
                        Style.ofStatus(member.statusText())),
                new Table.Cell(tunnelState + remark, Style.ofStatus(tunnelState)),
                Table.Cell.of(withTunnels ? roundTrip(tunnel) : "-"),
                Table.Cell.of(meshIp4 == null ? "-" : meshIp4),
                Table.Cell.of(hasAddresses ? member.meshIp6() : "-"),
                Table.Cell.of(
                        member.endpoints().isEmpty() ? "-" : member.endpoints().get(0)),
                Table.Cell.of(member.isCurrent() ? member.role() : "-"),
                Table.Cell.of(version(member)),
                Table.Cell.of(member.id().substring(0, SHORT_ID_LENGTH)),
                Table.Cell.of(member.tags().isEmpty() ? "-" : String.join(",", member.tags())));
    }

    private static String version(MemberJson member) {
        return member.services().stream()
                .filter(service -> service.name().equals(Service.MESH))
                .flatMap(service -> Stream.ofNullable(service.attributes().get(Service.MESH_VERSION)))
                .filter(Service::isVersion)
                .findFirst()
                .orElse("-");
    }

    private static String word(TunnelJson tunnel) {
        if (tunnel.state().equals(TunnelJson.NONE.state())) {
            return "-";
        }
        NamedNodeJson relay = tunnel.relay();
        if (relay == null) {
            return tunnel.state() + (tunnel.overTcp() ? " (over TCP)" : "");
        }
        return tunnel.state() + " (" + relay.name() + (tunnel.overTcp() ? ", over TCP)" : ")");
    }

    private static String roundTrip(@Nullable TunnelJson tunnel) {
        return tunnel == null || tunnel.roundTripMillis() == null ? "-" : tunnel.roundTripMillis() + " ms";
    }
}
