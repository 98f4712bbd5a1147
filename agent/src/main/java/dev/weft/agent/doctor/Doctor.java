package dev.weft.agent.doctor;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.finding.Code;
import dev.weft.agent.firewall.Duties;
import dev.weft.agent.firewall.Firewalls;
import dev.weft.agent.firewall.Needs;
import dev.weft.agent.hosts.HostsException;
import dev.weft.agent.hosts.WantedNames;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.RouteOverlap;
import dev.weft.agent.os.network.RouterAdvertisements;
import dev.weft.agent.os.network.UnderlayRoutes;
import dev.weft.controlplane.feed.DiskReserve;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.program.command.Remedy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks this machine from an agent's point of view, and reports what is fine, what is not, and what to do. */
public final class Doctor {
    /** The topic of a finding that no check covers. It says by itself that something is wrong. */
    public static final String WARNING = "warning";

    private static final int BYTES_PER_MEGABYTE = 1_000_000;

    /** The faults that both the agent and a check from outside can find, with the topic of that check. */
    private static final Map<Code, String> SHARED =
            Map.of(Code.ROUTE_CONFLICT, "routes", Code.HOSTS_FILE_FAILED, "names", Code.DISK_FULL, "disk");

    /** The faults that both can find, and for which the check from outside also knows the repair. */
    public static final Set<Code> PREFER_OWN_CHECK =
            Set.of(Code.FORWARDING_BLOCKED, Code.IPV6_NOT_FORWARDED, Code.IPV4_ONLY, Code.ADVERTISEMENTS_IGNORED);

    private final AgentConfig config;
    private final Path stateFolder;
    private final CommandRunner runner;
    private final Machine machine;
    private final Instant now;
    private final List<Check> checks = new ArrayList<>();

    /**
     * Runs no checks yet.
     *
     * @param now the time on this machine's clock
     */
    public Doctor(AgentConfig config, Path stateFolder, CommandRunner runner, Instant now) {
        this.config = config;
        this.stateFolder = stateFolder;
        this.runner = runner;
        this.machine = Machine.local(runner);
        this.now = now;
    }

    /** The checks for a running agent, which supplies most of the information. */
    public List<Check> ofRunning(
            StatusJson status, List<KnownMember> others, Duties duties, String version, Remedy ifOutdated) {
        Programs programs = new Programs(runner, machine);
        checks.add(programs.java());
        checks.add(agent(status, version, ifOutdated));
        checks.add(programs.wireguard());
        checks.add(interfaceOf(status));
        checks.add(new Ports(runner, config).ofRunning());
        List<String> ranges =
                List.of(status.network().ipv4Range(), status.network().ipv6Range());
        addCommonChecks(others, ranges, duties);
        ranges(ranges);
        checks.add(names(NetworkId.parse(status.network().id())));
        checks.add(members(status));
        FindingJson.byCause(status.findings()).forEach(this::addFinding);
        return List.copyOf(checks);
    }

    /** The agent knows more than a check from outside does, so its finding replaces the check of the same topic. */
    private void addFinding(FindingJson finding) {
        if (finding.has(Code.NOT_A_MEMBER)
                || finding.has(Code.INTERFACE_BROKEN)
                || ((finding.has(Code.CLOCK_WRONG) || PREFER_OWN_CHECK.stream().anyMatch(finding::has))
                        && checks.stream().anyMatch(check -> finding.code().equals(check.code())))) {
            // These have their lines already.
            return;
        }
        if (finding.has(Code.FORWARDING_BLOCKED)
                && checks.removeIf(check -> check.topic().equals(FirewallChecks.FORWARDING))) {
            checks.add(Check.found(
                            FirewallChecks.FORWARDING,
                            Code.FORWARDING_BLOCKED,
                            finding.evidence()
                                    + ", by a rule that this command cannot make out; look for rising counters in 'nft list ruleset' and"
                                    + " 'iptables-legacy-save -c'. The next packet that passes ends this finding")
                    .mendedBy(Remedy.PERSON));
            return;
        }
        Optional<String> shared = Code.of(finding.code()).map(SHARED::get);
        shared.ifPresent(topic -> checks.removeIf(check -> check.topic().equals(topic)));
        checks.add(Check.of(shared.orElse(finding.needsAction() ? WARNING : "network"), finding));
    }

    /**
     * The same checks, made directly because no agent is running.
     *
     * @param network null when this machine is in none, or this user may not see it
     * @param ranges the mesh's address ranges
     */
    public List<Check> ofStopped(
            @Nullable NetworkId network, List<String> ranges, List<KnownMember> others, Duties duties) {
        Programs programs = new Programs(runner, machine);
        checks.add(programs.java());
        checks.add(programs.tools());
        checks.add(programs.wireguard());
        checks.addAll(new Ports(runner, config).ofStopped());
        addCommonChecks(others, ranges, duties);
        ranges(ranges);
        if (network != null) {
            checks.add(names(network));
            checks.add(Reachability.byPing().check(others));
        }
        return List.copyOf(checks);
    }

    private void addCommonChecks(List<KnownMember> others, List<String> ranges, Duties duties) {
        List<Route> routes = machine.routes();
        boolean forwardsIpv6 = machine.passesIpv6();
        boolean hasIpv6 = machine.carriesIpv6(config.interfaceName());
        List<IpPrefix> mesh = ranges.stream()
                .map(IpPrefix::parse)
                .filter(range -> hasIpv6 || range.isIpv4())
                .toList();
        checks.addAll(FirewallChecks.of(
                Firewalls.read(runner, Surroundings.current().file(Path.of("/"))),
                new Needs(config, mesh, routes, forwardsIpv6),
                duties));
        if (hasIpv6) {
            Set<String> uplinks = UnderlayRoutes.devicesTo(
                    Ranges.EVERYTHING.get(1), UnderlayRoutes.without(config.interfaceName(), routes));
            Ipv6Check.of(duties, forwardsIpv6, RouterAdvertisements.local(), uplinks)
                    .ifPresent(checks::add);
        }
        checks.add(new ClockCheck(runner, now).check(others));
        checks.add(disk());
    }

    private static Check agent(StatusJson status, String version, Remedy ifOutdated) {
        String text = "runs, version " + status.version() + ", " + status.node().standing() + " of "
                + status.network().name();
        String note = status.controlPlane().note();
        if (!note.isEmpty()) {
            return Check.found("agent", Code.NOT_A_MEMBER, text + ": " + note)
                    .mendedBy(status.remedy(Code.NOT_A_MEMBER));
        }
        return status.version().equals(version)
                ? Check.fine("agent", text)
                : Check.found(
                                "agent",
                                Code.AGENT_OUTDATED,
                                text + "; this command has version " + version
                                        + ", which the agent gets when it is stopped and started")
                        .mendedBy(ifOutdated);
    }

    private static Check interfaceOf(StatusJson status) {
        return status.interfaceProblem().isEmpty()
                ? Check.fine("interface", status.interfaceName() + " matches the membership")
                : Check.found(
                        "interface", Code.INTERFACE_BROKEN, status.interfaceName() + ": " + status.interfaceProblem());
    }

    private static Check members(StatusJson status) {
        List<String> counts = new ArrayList<>();
        status.members().forEach((state, count) -> {
            if (count > 0) {
                counts.add(count + " " + state);
            }
        });
        return Check.fine("members", String.join(", ", counts) + "; 'weft members' shows each");
    }

    /** Requires as much free space as the agent does before it sets aside its disk reserve. */
    private Check disk() {
        Path there = stateFolder.toAbsolutePath();
        while (!Files.isDirectory(there) && there.getParent() != null) {
            there = there.getParent();
        }
        long usable = there.toFile().getUsableSpace();
        String text = usable / BYTES_PER_MEGABYTE + " MB are free at " + stateFolder;
        return usable < 2L * DiskReserve.BYTES
                ? Check.found("disk", Code.DISK_FULL, text + ": make room, or the agent cannot store what it hears")
                : Check.fine("disk", text);
    }

    private void ranges(List<String> ranges) {
        if (ranges.isEmpty()) {
            return;
        }
        try {
            List<IpPrefix> all = ranges.stream().map(IpPrefix::parse).toList();
            List<Route> routes = machine.routes();
            RouteOverlap.check(all.stream().filter(range -> !range.isIpv4()).toList(), routes, config.interfaceName());
            checks.add(RouteOverlap.inside(all.get(0), routes, config.interfaceName())
                    .map(route -> Check.found(
                            "routes",
                            Code.RANGE_SHARED,
                            "the mesh shares its range " + all.get(0) + " with the route " + route))
                    .orElseGet(() -> Check.fine(
                            "routes",
                            "no other route lies in "
                                    + all.stream().map(Ranges::text).collect(Collectors.joining(" or ")))));
        } catch (MachineException e) {
            checks.add(Check.found("routes", Code.ROUTE_CONFLICT, String.valueOf(e.getMessage())));
        }
    }

    private Check names(NetworkId network) {
        Path hosts = config.hostsFile();
        if (hosts == null) {
            return Check.fine("names", "switched off in the settings (hostsFile)");
        }
        try {
            int lines = WantedNames.inFile(hosts, network).size();
            return lines == 0
                    ? Check.found(
                            "names",
                            Code.HOSTS_FILE_EMPTY,
                            "none of this network are in " + hosts + ": a running agent puts them there")
                    : Check.fine("names", lines + " lines of this network are in " + hosts);
        } catch (HostsException e) {
            return Check.found("names", Code.HOSTS_FILE_FAILED, String.valueOf(e.getMessage()));
        }
    }
}
