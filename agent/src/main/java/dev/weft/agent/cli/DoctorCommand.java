package dev.weft.agent.cli;

import dev.weft.agent.AgentPaths;
import dev.weft.agent.Departure;
import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.Setup;
import dev.weft.agent.cli.command.Version;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.ErrorText;
import dev.weft.agent.cli.text.FieldPrinter;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.cli.text.Style;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.ConfigException;
import dev.weft.agent.doctor.Doctor;
import dev.weft.agent.doctor.Finding;
import dev.weft.agent.doctor.KnownMember;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.client.AgentNotRunningException;
import dev.weft.agent.http.connection.SocketException;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.os.Clock;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.program.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Checks this machine from the agent's point of view. */
@Command(
        name = "doctor",
        description = "Check this machine for problems, and say how to fix them.",
        footer = {
            "",
            "Works with the agent running or not; as root it sees more. It changes nothing. If no agent is running,",
            "it pings each known member once; it contacts nobody else. Exits with 1 if it finds a problem.",
            "",
            "Examples:",
            "  weft doctor",
            "  weft doctor --json",
        })
final class DoctorCommand extends WeftCommand {
    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(names = "--no-color", description = "No colours, even on a terminal.")
    private boolean noColour;

    /** The output of {@code --json}. */
    record Page(boolean healthy, List<Finding> findings) {}

    @Override
    protected void run() {
        List<Finding> findings = findings();
        long troubles = findings.stream()
                .filter(finding -> finding.state() == Finding.State.TROUBLE)
                .count();
        if (json) {
            printJson(new Page(troubles == 0, findings));
        } else {
            show(findings);
        }
        if (troubles > 0) {
            out().flush();
            err().println("weft: " + troubles + (troubles == 1 ? " problem" : " problems") + " found");
            endWith(ExitCode.FAILED);
        }
    }

    private void show(List<Finding> findings) {
        Screen screen = Screen.of(out(), noColour, weft().environment());
        FieldPrinter facts = new FieldPrinter(screen);
        for (Finding finding : findings) {
            Style style = switch (finding.state()) {
                case FINE -> Style.PLAIN;
                case NOTE -> Style.YELLOW;
                case TROUBLE -> Style.RED;
            };
            facts.print(finding.topic(), style, finding.state().word() + ": " + finding.text());
        }
    }

    private List<Finding> findings() {
        AgentConfig config;
        List<Finding> findings = new ArrayList<>();
        Path file = paths().configFile();
        try {
            config = config();
        } catch (ConfigException e) {
            // Most other checks depend on the settings.
            return List.of(new Finding("settings", Finding.State.TROUBLE, String.valueOf(e.getMessage())));
        }
        findings.add(new Finding(
                "settings",
                Finding.State.FINE,
                Files.exists(file) ? file + " can be read" : "there is no " + file + ": each has its default"));
        Doctor doctor = new Doctor(
                config,
                paths().stateFolder(),
                ProcessRunner.local(),
                Instant.ofEpochSecond(Clock.system().epochSeconds()));
        try {
            AgentClient agent = new AgentClient(paths().whereToAsk());
            StatusJson status = agent.get("/v1/status", StatusJson.class);
            List<KnownMember> others = agent.get("/v1/members", MembersJson.class).members().stream()
                    .filter(member -> !member.self())
                    .map(KnownMember::of)
                    .toList();
            findings.addAll(doctor.ofRunning(status, others, Version.text()));
        } catch (AgentNotRunningException e) {
            findings.addAll(ofStopped(doctor, config));
        } catch (SocketException e) {
            // This user may not query the agent.
            findings.add(new Finding("agent", Finding.State.NOTE, String.valueOf(e.getMessage())));
        }
        return findings;
    }

    private List<Finding> ofStopped(Doctor doctor, AgentConfig config) {
        List<Finding> findings = new ArrayList<>();
        AgentPaths paths = paths();
        Path state = paths.stateFolder();
        if (!Files.notExists(state) && !Files.isReadable(state)) {
            findings.add(new Finding(
                    "network", Finding.State.NOTE, "this user may not see " + state + ": run this as root"));
        } else if (!Setup.exists(state)) {
            findings.add(new Finding(
                    "network", Finding.State.NOTE, "none yet: 'weft init' creates one, 'weft join' joins one"));
        } else {
            return ofMember(doctor, config, paths);
        }
        findings.addAll(doctor.ofStopped(null, List.of(), List.of()));
        return findings;
    }

    private List<Finding> ofMember(Doctor doctor, AgentConfig config, AgentPaths paths) {
        List<Finding> findings = new ArrayList<>();
        Snapshot known;
        try {
            known = Setup.lastKnown(paths, config);
        } catch (RuntimeException e) {
            findings.add(new Finding("network", Finding.State.TROUBLE, ErrorText.of(e)));
            findings.addAll(doctor.ofStopped(null, List.of(), List.of()));
            return findings;
        }
        View view = known.view();
        findings.add(
                new Finding("network", Finding.State.FINE, "keys and ledger of " + view.networkName() + " are intact"));
        findings.add(new Finding(
                "agent",
                Finding.State.TROUBLE,
                Departure.read(paths.stateFolder())
                        .map(left -> left.text(command()))
                        .orElseGet(() -> "not running; start it: " + NextStep.start(paths, command()))));
        findings.addAll(doctor.ofStopped(
                view.network(),
                List.of(view.ipv4Range().toString(), view.ipv6Range().toString()),
                view.members().stream()
                        .filter(member -> !member.id().equals(known.self()))
                        .map(KnownMember::of)
                        .toList()));
        return findings;
    }
}
