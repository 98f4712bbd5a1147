package dev.weft.agent.cli;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.finding.Code;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.LookupJson;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.program.command.CliException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints an address. */
@Command(
        name = "ip",
        description = "Print the mesh address of this machine, or of a member, a guest or a named host.",
        footer = {
            "",
            "It prints one address: the IPv4 one, unless this machine reaches that member only by IPv6.",
            "",
            "Examples:",
            "  weft ip",
            "  weft ip node2",
            "  weft ip -6 node2"
        })
final class IpCommand extends WeftCommand {
    @Parameters(paramLabel = "NAME", arity = "0..1", description = "Default: this machine.")
    private @Nullable String name;

    @Option(names = "-4", description = "Its IPv4 address.")
    private boolean ipv4;

    @Option(names = "-6", description = "Its IPv6 address.")
    private boolean ipv6;

    @Option(names = "--json", description = "Print JSON, with all its addresses.")
    private boolean json;

    /** The output of {@code --json}. */
    record Page(String name, List<String> addresses) {}

    @Override
    protected void run() {
        if (name != null) {
            NamedThing.dispatch(
                    this,
                    name,
                    other -> print(other.name(), other.paths().stream().map(LookupJson.PathJson::address)),
                    this::printMember);
            return;
        }
        StatusJson status = ask(Api.status());
        if (!status.node().standing().equals("member")) {
            throw new CliException(
                    "this machine has no mesh address: " + status.controlPlane().note(),
                    status.remedy(Code.NOT_A_MEMBER));
        }
        printMember(status.node().id());
    }

    private void printMember(String id) {
        MemberJson member = ask(Api.member(named(id, "member")));
        if (!member.isCurrent()) {
            throw new CliException(member.name() + " is no longer a member");
        }
        print(
                member.name(),
                Stream.of(member.meshAddress(), member.meshIp4(), member.meshIp6())
                        .filter(Objects::nonNull));
    }

    private void print(String whose, Stream<String> all) {
        List<String> addresses = all.distinct()
                .filter(address -> ipv4 == ipv6 || address.contains(":") == ipv6)
                .toList();
        if (addresses.isEmpty()) {
            throw new CliException(whose + " has no " + (ipv4 == ipv6 ? "" : ipv6 ? "IPv6 " : "IPv4 ") + "address");
        } else if (json) {
            printJson(new Page(whose, addresses));
        } else {
            addresses.stream().limit(ipv4 && ipv6 ? addresses.size() : 1).forEach(out()::println);
        }
    }
}
