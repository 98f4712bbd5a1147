package dev.weft.agent.cli;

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
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.daemon.Departure;
import dev.weft.agent.diagnosis.BackupMark;
import dev.weft.agent.diagnosis.Risks;
import dev.weft.agent.doctor.Check;
import dev.weft.agent.doctor.Doctor;
import dev.weft.agent.doctor.KnownMember;
import dev.weft.agent.doctor.OwnDuties;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Remedies;
import dev.weft.agent.firewall.Duties;
import dev.weft.agent.hook.EventHook;
import dev.weft.agent.http.ManualFiles;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.client.AgentNotRunningException;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.connection.SocketException;
import dev.weft.agent.http.json.FindingJson;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.UnreadableException;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.command.ExitCode;
import dev.weft.program.command.Remedy;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Checks this machine from the agent's point of view. */
@Command(
        name = "doctor",
        description = "Check this machine for problems, and say how to fix them.",
        footer = {
            "",
            "Works with the agent running or not; as root it sees more. Without --fix it changes nothing. If no agent is",
            "running, it pings each known member once; it contacts nobody else. Exits with 1 if it finds a problem.",
            "",
            "Examples:",
            "  weft doctor",
            "  sudo weft doctor --fix",
            "  weft doctor --json",
            "  weft doctor tunnel-silent",
        })
final class DoctorCommand extends WeftCommand {
    /** Follows findings, each of which ends with its code. */
    static final String CODES_HELP =
            "'weft doctor CODE' explains a [code], and so does the manual's page Troubleshooting";

    private static final String RISK = "risk";

    @Parameters(
            arity = "0..1",
            paramLabel = "CODE",
            description = "Instead, explain the finding that is marked [CODE].")
    private @Nullable String code;

    @Option(
            names = "--fix",
            description =
                    "Offer the changes that ufw, firewalld, Docker or IPv6 forwarding need, one by one. They outlast a reboot.")
    private boolean fix;

    @Option(names = "--yes", description = "With --fix: make all changes without asking.")
    private boolean yes;

    @Option(names = "--dry-run", description = "With --fix: only show the changes.")
    private boolean dryRun;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Option(names = "--no-color", description = "No colours, even on a terminal.")
    private boolean noColour;

    /** The output of {@code --json}. */
    record Page(boolean healthy, List<Check> findings) {}

    /** The output of {@code --json} for a code. */
    record Explanation(String code, String severity, String cause, String remedy) {}

    @Override
    protected void run() {
        if (!fix && (yes || dryRun)) {
            throw new ParameterException(commandLine(), (yes ? "--yes" : "--dry-run") + " needs --fix");
        } else if (fix && code != null) {
            throw new ParameterException(
                    commandLine(), "--fix takes no code: it offers every change, and asks about each");
        } else if (code != null) {
            explain(code);
            return;
        }
        List<Check> findings = fix ? new RepairDialog(this, this::findings).run(yes, dryRun) : findings();
        long troubles = findings.stream()
                .filter(finding -> finding.state() == Check.State.TROUBLE && finding.follows() == null)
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

    private void show(List<Check> findings) {
        Screen screen = Screen.of(out(), noColour, weft().environment());
        FieldPrinter facts = new FieldPrinter(screen);
        for (Check finding : findings) {
            Style style = switch (finding.state()) {
                case FINE -> Style.PLAIN;
                case NOTE -> Style.YELLOW;
                case TROUBLE -> Style.RED;
            };
            facts.print(
                    finding.follows() == null ? finding.topic() : StatusDetails.CONSEQUENCE,
                    style,
                    (finding.follows() != null || finding.topic().equals(Doctor.WARNING)
                                    ? ""
                                    : finding.state().word() + ": ")
                            + finding.text()
                            + (finding.code() == null ? "" : " [" + finding.code() + "]"));
            facts.printWhole(new Remedy(finding.commands()).lines(needsSudo()));
        }
        if (findings.stream().anyMatch(finding -> finding.code() != null)) {
            facts.print("help", Style.PLAIN, CODES_HELP);
            printManual(facts);
        }
    }

    /** As an address, which most terminals open with a click. */
    static void printManual(FieldPrinter facts) {
        ManualFiles.firstPage()
                .ifPresent(page -> facts.print("manual", page.toUri().toString()));
    }

    /** The code may be pasted with its brackets. */
    private void explain(String typed) {
        String word = typed.strip().replaceAll("^\\[|]$", "").toLowerCase(Locale.ROOT);
        Code known = Code.of(word)
                .orElseThrow(() -> new ParameterException(
                        commandLine(),
                        "no finding has the code '" + typed
                                + "'; 'weft status' and 'weft doctor' print codes in brackets"));
        if (json) {
            printJson(new Explanation(known.word(), known.severity().word(), known.cause(), known.advice()));
            return;
        }
        FieldPrinter facts = new FieldPrinter(Screen.of(out(), noColour, weft().environment()));
        facts.print("code", known.word());
        facts.print("severity", known.severity().word());
        facts.print("cause", Style.PLAIN, known.cause());
        facts.print("remedy", Style.PLAIN, known.advice());
    }

    private List<Check> findings() {
        return checks().stream()
                .map(check -> check.mendedBy(selected(new Remedy(check.commands()))))
                .toList();
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private List<Check> checks() {
        AgentConfig config;
        List<Check> findings = new ArrayList<>();
        Path file = paths().configFile();
        try {
            config = config();
        } catch (ConfigException e) {
            // Most other checks depend on the settings.
            return List.of(Check.found("settings", Code.SETTINGS_INVALID, String.valueOf(e.getMessage()))
                    .mendedBy(e.remedy()));
        }
        findings.add(Check.fine(
                "settings",
                Files.exists(file) ? file + " can be read" : "there is no " + file + ": each has its default"));
        Doctor doctor = new Doctor(
                config,
                paths().stateFolder(),
                ProcessRunner.local(),
                Instant.ofEpochSecond(Clock.system().epochSeconds()));
        try {
            AgentClient agent = accepted(new AgentClient(paths().socket()));
            StatusJson status = agent.ask(Api.status());
            List<MemberJson> members = agent.ask(Api.members()).members();
            Duties duties = members.stream()
                    .filter(MemberJson::self)
                    .findFirst()
                    .map(self -> OwnDuties.of(agent, self))
                    .orElse(Duties.NONE);
            List<KnownMember> others = members.stream()
                    .filter(member -> !member.self())
                    .map(KnownMember::of)
                    .toList();
            findings.addAll(doctor.ofRunning(status, others, duties, Version.text(), NextStep.upgrade(paths())));
            if (agent.ask(Api.rendezvous()).suggested()) {
                findings.add(
                        Check.found(
                                "internet",
                                Code.NO_PUBLIC_MEMBER,
                                "no member has a public address; machines in other networks need a forwarded port, or the rendezvous"));
            }
            agent.ask(Api.risks()).risks().stream()
                    .filter(risk -> !status.findings().contains(risk))
                    .forEach(risk -> findings.add(Check.of(RISK, risk)));
        } catch (AgentNotRunningException e) {
            findings.addAll(ofStopped(doctor, config));
            EventHook.check(config).ifPresent(hook -> findings.add(Check.of(Doctor.WARNING, FindingJson.of(hook))));
        } catch (SocketException e) {
            // This user may not query the agent.
            findings.add(Check.found("agent", Code.NOT_PERMITTED, String.valueOf(e.getMessage())));
        }
        return findings;
    }

    private List<Check> ofStopped(Doctor doctor, AgentConfig config) {
        List<Check> findings = new ArrayList<>();
        AgentPaths paths = paths();
        Path state = paths.stateFolder();
        if (!Files.notExists(state) && !Files.isReadable(state)) {
            findings.add(Check.found("network", Code.NOT_PERMITTED, "this user may not see " + state));
        } else if (!Setup.exists(state)) {
            findings.add(Check.found("network", Code.NO_NETWORK, "none yet"));
        } else {
            return ofMember(doctor, config, paths);
        }
        findings.addAll(doctor.ofStopped(null, List.of(), List.of(), Duties.NONE));
        return findings;
    }

    private List<Check> ofMember(Doctor doctor, AgentConfig config, AgentPaths paths) {
        List<Check> findings = new ArrayList<>();
        Snapshot known;
        try {
            known = Setup.lastKnown(paths, config);
        } catch (RuntimeException e) {
            boolean isUnread = e instanceof UnreadableException || e.getCause() instanceof AccessDeniedException;
            findings.add(
                    Check.found("network", isUnread ? Code.STATE_UNREADABLE : Code.STATE_DAMAGED, ErrorText.of(e)));
            findings.addAll(doctor.ofStopped(null, List.of(), List.of(), Duties.NONE));
            return findings;
        }
        View view = known.view();
        findings.add(Check.fine("network", "keys and ledger of " + view.networkName() + " are intact"));
        findings.add(Departure.read(paths.stateFolder())
                .map(left ->
                        Check.found("agent", Code.AGENT_STOPPED, left.text()).mendedBy(Remedies.JOIN_AGAIN))
                .orElseGet(() ->
                        Check.found("agent", Code.AGENT_STOPPED, "not running").mendedBy(NextStep.start(paths))));
        findings.addAll(doctor.ofStopped(
                view.network(),
                List.of(view.ipv4Range().toString(), view.ipv6Range().toString()),
                view.members().stream()
                        .filter(member -> !member.id().equals(known.self()))
                        .map(KnownMember::of)
                        .toList(),
                OwnDuties.of(known)));
        Risks.of(
                        known,
                        BackupMark.read(paths.stateFolder().resolve(BackupMark.FILE)),
                        Clock.system().epochSeconds())
                .forEach(risk -> findings.add(Check.of(RISK, FindingJson.of(risk))));
        return findings;
    }
}
