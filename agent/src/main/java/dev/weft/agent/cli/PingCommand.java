package dev.weft.agent.cli;

import dev.weft.agent.cli.command.TableCommand;
import dev.weft.agent.cli.text.FieldPrinter;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.LookupJson;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.link.Cause;
import dev.weft.agent.os.Host;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import dev.weft.program.command.CliException;
import dev.weft.program.command.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Tests the path to a member, a guest or a named host, and describes it. */
@Command(
        name = "ping",
        description = "Test whether a member, a guest or a named host answers, and show how it is reached.",
        footer = {
            "",
            "Sends three requests through the tunnel: ICMP echoes as root, and otherwise attempts to connect to TCP",
            "port 7, where a refusal is an answer too. The member's agent need not be running. Then shows the path,",
            "the largest packet that the agent has seen to get through, and the endpoints that were tried in vain.",
            "For a guest or a host, it shows the gateway or the router that this machine has chosen.",
            "The exit code is 1 if nothing was answered.",
            "",
            "Examples:",
            "  weft ping node3",
            "  weft ping nas",
            "  weft ping node3 --json",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class PingCommand extends TableCommand {
    private static final int REQUESTS = 3;

    @Parameters(
            paramLabel = "NODE",
            description = "A member, a guest or a given name; or a member's id, or its first 8 characters.")
    private String node;

    /**
     * What the command found.
     *
     * @param roundTripsMillis one for each request that was answered
     * @param triedInVain the member's endpoints, if none of them leads to it
     */
    record Result(
            NamedNodeJson member,
            String address,
            int requests,
            List<Double> roundTripsMillis,
            TunnelJson tunnel,
            List<String> triedInVain) {}

    /** The same for a guest or a named host, whose path beyond its gateway or router cannot be seen from here. */
    record NamedResult(
            String kind,
            String name,
            LookupJson.PathJson path,
            String address,
            int requests,
            List<Double> roundTripsMillis) {}

    @Override
    protected void run() {
        NamedThing.dispatch(this, node, this::ping, this::pingMember);
    }

    private void ping(LookupJson target) {
        LookupJson.PathJson before = target.paths().stream()
                .filter(LookupJson.PathJson::usable)
                .findFirst()
                .orElseThrow(() -> new CliException("Weft has no path to " + target.name() + ": "
                        + target.paths().get(0).text()));
        String address = before.address();
        List<Double> roundTrips = roundTripsMillis(address);
        // The requests may have woken the tunnel.
        LookupJson.PathJson path = NamedThing.find(this, node).stream()
                .flatMap(after -> after.paths().stream())
                .filter(after -> after.address().equals(address))
                .findFirst()
                .orElse(before);
        if (output.isJson()) {
            printJson(new NamedResult(target.kind(), target.name(), path, address, REQUESTS, roundTrips));
        } else {
            FieldPrinter fields = new FieldPrinter(output.screen(this));
            fields.print(target.kind(), target.name(), address);
            fields.print("path", Style.PLAIN, path.text());
            printAnswers(
                    fields,
                    roundTrips,
                    "it may be switched off or ignore such requests, or access rules may refuse them");
        }
        if (roundTrips.isEmpty()) {
            endWith(ExitCode.FAILED);
        }
    }

    private void pingMember(String idOrName) {
        MemberJson member = member(named(idOrName, "member"));
        if (member.self()) {
            throw new CliException(member.name() + " is this machine; name another member");
        }
        if (tunnelOf(member).state().equals(TunnelJson.NONE.state())) {
            throw new CliException("this machine has no tunnel to " + member.name() + " (" + member.status() + "); '"
                    + command() + " status' and '" + command() + " explain " + member.name() + "' say why");
        }
        String address = member.meshAddress();
        List<Double> roundTrips = roundTripsMillis(address);
        // The requests may have woken the tunnel.
        MemberJson after = member(member.id());
        TunnelJson tunnel = tunnelOf(after);
        boolean isDirect = tunnel.state().equals(TunnelJson.UP)
                || tunnel.state().equals(TunnelJson.UNKNOWN)
                || (tunnel.relay() == null && !roundTrips.isEmpty());
        Result result = new Result(
                new NamedNodeJson(member.id(), member.name()),
                address,
                REQUESTS,
                roundTrips,
                tunnel,
                isDirect && !tunnel.overTcp() ? List.of() : after.endpoints());
        if (output.isJson()) {
            printJson(result);
        } else {
            print(result);
            if (roundTrips.isEmpty()
                    && tunnel.needs().isEmpty()
                    && after.statusText().equals(MemberStatus.DEAD.word())) {
                out().println("If it is running at a new address: " + command() + " locate " + node + " HOST");
            }
        }
        if (roundTrips.isEmpty()) {
            endWith(ExitCode.FAILED);
        }
    }

    private MemberJson member(String name) {
        return ask(Api.member(name));
    }

    private static TunnelJson tunnelOf(MemberJson member) {
        return Objects.requireNonNullElse(member.tunnel(), TunnelJson.NONE);
    }

    private static List<Double> roundTripsMillis(String address) {
        List<Double> roundTrips = new ArrayList<>();
        for (int request = 0; request < REQUESTS; request++) {
            Host.current()
                    .ping(Endpoint.parseAddress(address))
                    .ifPresent(took -> roundTrips.add(Math.round(took.toNanos() / 1e5) / 10.0));
        }
        return roundTrips;
    }

    private void print(Result result) {
        FieldPrinter fields = new FieldPrinter(output.screen(this));
        fields.print("member", result.member().name(), result.address());
        fields.print("path", Style.PLAIN, path(result));
        printAnswers(
                fields,
                result.roundTripsMillis(),
                result.tunnel().works() || result.tunnel().detail().isEmpty()
                        ? "the tunnel may have only just failed, or access rules or a firewall may refuse the requests"
                        : result.tunnel().detail());
        if (result.tunnel().works() && result.tunnel().level().equals(Cause.Level.DOUBT.word())) {
            fields.print("note", Style.YELLOW, result.tunnel().detail());
        }
        Integer bytes = result.tunnel().packetBytes();
        fields.print("packets", Style.PLAIN, bytes == null ? "size not measured" : bytes + " bytes get through");
        if (!result.triedInVain().isEmpty()) {
            fields.print(
                    "in vain", result.triedInVain().stream().map(Table.Cell::of).toList());
        }
        result.tunnel().account().forEach(out()::println);
    }

    private static void printAnswers(FieldPrinter fields, List<Double> times, String ifNone) {
        String count = times.size() + " of " + REQUESTS;
        if (times.isEmpty()) {
            fields.print("answers", Style.RED, count + "; " + ifNone);
        } else {
            fields.print(
                    "answers",
                    Style.PLAIN,
                    count + ", after "
                            + times.stream().map(millis -> millis + " ms").collect(Collectors.joining(", ")));
        }
    }

    private static String path(Result result) {
        TunnelJson tunnel = result.tunnel();
        NamedNodeJson relay = tunnel.relay();
        if (relay != null) {
            return "relayed by " + relay.name() + ", which cannot read the traffic"
                    + (tunnel.overTcp() ? " and is reached over TCP" : "");
        }
        boolean works = tunnel.state().equals(TunnelJson.UP)
                || !result.roundTripsMillis().isEmpty();
        if (works && tunnel.overTcp()) {
            return "direct, over TCP";
        }
        return !works ? "none that works" : tunnel.endpoint() == null ? "direct" : "direct, to " + tunnel.endpoint();
    }
}
