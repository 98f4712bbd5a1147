package dev.weft.agent.doctor;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.hosts.HostsException;
import dev.weft.agent.hosts.WantedNames;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.RouteOverlap;
import dev.weft.controlplane.feed.DiskReserve;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NetworkId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks this machine from an agent's point of view, and reports what is fine, what is not, and what to do. */
public final class Doctor {
    private static final int BYTES_PER_MEGABYTE = 1_000_000;

    private final AgentConfig config;
    private final Path stateFolder;
    private final CommandRunner runner;
    private final Machine machine;
    private final Instant now;
    private final List<Finding> findings = new ArrayList<>();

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
    public List<Finding> ofRunning(StatusJson status, List<KnownMember> others, String version) {
        Programs programs = new Programs(runner, machine);
        findings.add(programs.java());
        findings.add(agent(status, version));
        findings.add(programs.wireguard());
        findings.add(interfaceOf(status));
        findings.add(new Ports(runner, config).ofRunning());
        beside(others);
        ranges(List.of(status.network().ipv4Range(), status.network().ipv6Range()));
        findings.add(names(NetworkId.parse(status.network().id())));
        findings.add(members(status));
        status.warnings().forEach(warning -> findings.add(Finding.trouble("warning", warning.text())));
        return List.copyOf(findings);
    }

    /**
     * The same checks, made directly because no agent is running.
     *
     * @param network null when this machine is in none, or this user may not see it
     * @param ranges the mesh's address ranges
     */
    public List<Finding> ofStopped(@Nullable NetworkId network, List<String> ranges, List<KnownMember> others) {
        Programs programs = new Programs(runner, machine);
        findings.add(programs.java());
        findings.add(programs.tools());
        findings.add(programs.wireguard());
        findings.addAll(new Ports(runner, config).ofStopped());
        beside(others);
        ranges(ranges);
        if (network != null) {
            findings.add(names(network));
            findings.add(Reachability.byPing().look(others));
        }
        return List.copyOf(findings);
    }

    private void beside(List<KnownMember> others) {
        findings.add(new Firewall(runner, List.of(config.listenPort(), config.controlPort())).look());
        findings.add(new ClockCheck(runner, now).look(others));
        findings.add(disk());
    }

    private static Finding agent(StatusJson status, String version) {
        String text = "runs, version " + status.version() + ", " + status.node().standing() + " of "
                + status.network().name();
        String note = status.controlPlane().note();
        if (!note.isEmpty()) {
            return Finding.trouble("agent", text + ": " + note);
        }
        return status.version().equals(version)
                ? Finding.fine("agent", text)
                : Finding.note("agent", text + "; this command has version " + version + ": restart the agent");
    }

    private static Finding interfaceOf(StatusJson status) {
        return status.interfaceProblem().isEmpty()
                ? Finding.fine("interface", status.interfaceName() + " matches the membership")
                : Finding.trouble("interface", status.interfaceName() + ": " + status.interfaceProblem());
    }

    private static Finding members(StatusJson status) {
        List<String> counts = new ArrayList<>();
        status.members().forEach((state, count) -> {
            if (count > 0) {
                counts.add(count + " " + state);
            }
        });
        return Finding.fine("members", String.join(", ", counts) + "; 'weft members' shows each");
    }

    /** Requires as much free space as the agent does before it sets aside its disk reserve. */
    private Finding disk() {
        Path there = stateFolder.toAbsolutePath();
        while (!Files.isDirectory(there) && there.getParent() != null) {
            there = there.getParent();
        }
        long usable = there.toFile().getUsableSpace();
        String text = usable / BYTES_PER_MEGABYTE + " MB are free at " + stateFolder;
        return usable < 2L * DiskReserve.BYTES
                ? Finding.trouble("disk", text + ": make room, or the agent cannot store what it hears")
                : Finding.fine("disk", text);
    }

    private void ranges(List<String> ranges) {
        if (ranges.isEmpty()) {
            return;
        }
        try {
            RouteOverlap.check(ranges.stream().map(IpPrefix::parse).toList(), machine.routes(), config.interfaceName());
            findings.add(Finding.fine("routes", "no other route lies in " + String.join(" or ", ranges)));
        } catch (MachineException e) {
            findings.add(Finding.trouble("routes", String.valueOf(e.getMessage())));
        }
    }

    private Finding names(NetworkId network) {
        Path hosts = config.hostsFile();
        if (hosts == null) {
            return Finding.fine("names", "switched off in the settings (hostsFile)");
        }
        try {
            int lines = WantedNames.inFile(hosts, network).size();
            return lines == 0
                    ? Finding.note(
                            "names", "none of this network are in " + hosts + ": a running agent puts them there")
                    : Finding.fine("names", lines + " lines of this network are in " + hosts);
        } catch (HostsException e) {
            return Finding.trouble("names", String.valueOf(e.getMessage()));
        }
    }
}
