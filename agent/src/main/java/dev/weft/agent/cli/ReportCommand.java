package dev.weft.agent.cli;

import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.SudoUser;
import dev.weft.agent.cli.command.Version;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.machine.StoredState;
import dev.weft.agent.cli.text.ErrorText;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.ConfigException;
import dev.weft.agent.os.HostName;
import dev.weft.agent.report.MachineSurvey;
import dev.weft.agent.report.Pseudonyms;
import dev.weft.agent.report.Secrets;
import dev.weft.agent.report.Sections;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.command.CliException;
import dev.weft.program.command.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a report for whoever is to find a fault. */
@Command(
        name = "report",
        description = "Write one text file about this machine, to attach to a bug report.",
        footer = {
            "",
            "It has the versions, the system, doctor, status, the members, the settings, WireGuard, the routes, Weft's",
            "tables and the recent log. It needs no agent, is sent nowhere, and holds no key, token or link.",
            "",
            "Examples:",
            "  weft report",
            "  weft report --log agent.log report.txt",
        })
final class ReportCommand extends WeftCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "A new file, or - for standard output (default: weft-report-TIME.txt).")
    private @Nullable Path file;

    @Option(names = "--real-names", description = "Do not replace names and public addresses.")
    private boolean realNames;

    @Option(names = "--log", paramLabel = "FILE", description = "The log of an agent that systemd does not run.")
    private @Nullable Path log;

    private final Sections sections = new Sections(e -> e instanceof IOException ? e.toString() : ErrorText.of(e));

    @Override
    protected void run() {
        requireRoot("read the log and the tables");
        Instant now = Instant.ofEpochSecond(Clock.system().epochSeconds());
        Path named =
                file != null ? file : Path.of("weft-report-" + now.toString().replaceAll("[-:]", "") + ".txt");
        Path target = named.toAbsolutePath();
        boolean isPrinted = named.toString().equals("-");
        if (!isPrinted
                && (Files.exists(target, LinkOption.NOFOLLOW_LINKS) || !Files.isDirectory(target.resolveSibling("")))) {
            throw new CliException(target + " cannot be written: name a new file in a folder that exists");
        } else if (log != null && !Files.isRegularFile(log)) {
            throw new CliException("there is no file " + log);
        }
        String body = Secrets.remove(waiting("for the checks", () -> gather(now)));
        String hidden =
                realNames ? "Names and addresses are the real ones." : "Names and public addresses are replaced.";
        String text = "Weft report of " + now + ". " + hidden + "\n\nweft     " + Version.text() + "\n"
                + MachineSurvey.versions()
                + (realNames ? body : pseudonyms(target, body).replace(body));
        if (isPrinted) {
            text.lines().forEach(out()::println);
            return;
        }
        try {
            Files.createFile(
                    target, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(target, text, LinkOption.NOFOLLOW_LINKS);
        } catch (IOException e) {
            throw new CliException("cannot write " + target + " (" + e + "): name another file, or - to print it", e);
        }
        SudoUser.give(target, weft().environment());
        out().println("Wrote " + target + ". " + hidden + " Read it before you send it.");
    }

    private String gather(Instant now) {
        MachineSurvey machine = new MachineSurvey(sections);
        machine.system(paths().stateFolder());
        quote("doctor");
        // An agent that hangs would make each further question wait.
        if (quote("status", "--wide")) {
            quote("members", "--wide");
            quote("plan");
        }
        quote("config");
        machine.network(interfaceName());
        Path ownLog = log;
        UnaryOperator<String> logShown = lines -> realNames ? lines : Pseudonyms.recent(lines, now);
        if (ownLog != null) {
            sections.add("log", () -> logShown.apply(MachineSurvey.endOf(ownLog)));
        } else if (NextStep.service(paths()).isPresent()) {
            machine.service(instanceName(), logShown);
        } else {
            sections.add("log", () -> "not available: systemd does not run this agent");
            err().println("weft: warning: systemd has no log of this agent; name its file with --log");
        }
        return sections.text();
    }

    private String interfaceName() {
        try {
            return config().interfaceName();
        } catch (ConfigException e) {
            return AgentConfig.DEFAULT_INTERFACE;
        }
    }

    /** Adds what another command prints, errors included, and returns whether it succeeded. */
    private boolean quote(String... arguments) {
        AtomicBoolean succeeded = new AtomicBoolean();
        sections.add("weft " + String.join(" ", arguments), () -> {
            Map<String, String> environment = Map.of(
                    "WEFT_INSTANCE", instanceName(),
                    "WEFT_STATE", paths().stateFolder().toString(),
                    "WEFT_SOCKET", paths().socket().toString(),
                    "WEFT_CONFIG", paths().configFile().toString(),
                    "NO_COLOR", "1");
            StringWriter printed = new StringWriter();
            PrintWriter both = new PrintWriter(printed);
            int exitCode = Weft.commandLine(InputStream.nullInputStream(), environment, Subcommands.of(arguments))
                    .setOut(both)
                    .setErr(both)
                    .execute(arguments);
            succeeded.set(exitCode == ExitCode.DONE);
            return printed.toString();
        });
        return succeeded.get();
    }

    private Pseudonyms pseudonyms(Path target, String body) {
        Pseudonyms names = new Pseudonyms();
        String host = HostName.read();
        names.learn(instanceName() + " " + weft().environment().getOrDefault("SUDO_USER", ""));
        names.learn(HostName.isPlaceholder(host) ? "" : host + " " + NodeName.fromHostName(host));
        try {
            if (Files.isRegularFile(paths().configFile())) {
                names.learnSettings(MachineSurvey.endOf(paths().configFile()));
            }
            if (!Files.notExists(paths().stateFolder())) {
                names.learn(StoredState.read(paths(), target).ledger());
            }
        } catch (IOException | RuntimeException e) {
            err().println("weft: the ledger or the settings cannot be read, so every unusual word is taken for a name");
            names.learnAll(body);
        }
        return names;
    }
}
