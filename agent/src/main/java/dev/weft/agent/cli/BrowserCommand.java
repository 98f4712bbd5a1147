package dev.weft.agent.cli;

import dev.weft.agent.cli.command.SudoUser;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.machine.Login;
import dev.weft.agent.cli.text.DurationConverter;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.console.ConsoleJson;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.routing.QrCode;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.program.command.CliException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Prints a link to the agent's page, or opens it. */
@Command(
        name = "page",
        description = "Show this network in a browser, or run it from there.",
        footer = {
            "",
            "Prints a link that lets one browser on this machine read the page. It works once, and is a secret until then.",
            "With --admin, the link lets one browser do what this machine's role allows: invite, revoke, add phones,",
            "approve routes and sign rules.",
            "With --for, an owner's page opens through the mesh on that member or guest, and on no other.",
            "",
            "Examples:",
            "  weft page",
            "  weft page --open",
            "  weft page --admin --valid 15m",
            "  weft page --admin --for phone --valid 30d",
            "  weft page --sessions",
            "  weft page --end",
        })
final class BrowserCommand extends WeftCommand {
    private static final String OPENER = "xdg-open";
    /** In the home folder and not hidden, since a browser in a sandbox reads nothing else. */
    private static final String LINK_FILE = "weft-page-link.html";

    private static final String ALL = "all";

    @Option(
            names = "--open",
            description = "Open it in the browser of this user, or of whoever has typed sudo, by " + OPENER + ".")
    private boolean open;

    @Option(names = "--admin", description = "Print a link that makes one browser an admin's for a limited time.")
    private boolean admin;

    @Option(
            names = "--for",
            paramLabel = "DEVICE",
            description = "Print a link and a QR code for that member or guest. Without --admin, its page only reads.")
    private @Nullable String device;

    @Option(
            names = "--trust",
            paramLabel = "MEMBER",
            split = ",",
            description = "Accept that the device's gateway or relay, which is no owner, could take the session over.")
    private @Nullable List<String> trust;

    @Option(
            names = "--valid",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description =
                    "How long the session lasts once the link is opened: up to 30d (default: 7d), with --admin on this machine up to 12h (default: 1h).")
    private @Nullable Duration valid;

    @Option(names = "--sessions", description = "List the sessions and the unused links.")
    private boolean lists;

    @Option(
            names = "--end",
            arity = "0..1",
            paramLabel = "ID",
            fallbackValue = ALL,
            description = "End that session or link, or all of them.")
    private @Nullable String ended;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    protected void run() {
        boolean isLink = !lists && ended == null;
        if ((lists && ended != null)
                || (!isLink && (admin || open || device != null || valid != null))
                || (open && device != null)
                || (trust != null && !(admin && device != null))) {
            throw new ParameterException(
                    commandLine(),
                    "--open is for this machine, --trust is for --admin with --for, and --sessions and --end stand alone");
        }
        if (ended != null) {
            endSessions(ended);
        } else if (lists) {
            listSessions();
        } else if (open) {
            openBrowser();
        } else {
            printLink();
        }
    }

    private ConsoleJson.NewLink link() {
        return ask(Api.link(new ConsoleJson.LinkRequest(
                valid == null ? null : valid.toSeconds(), device, admin ? null : true, trust)));
    }

    private void printLink() {
        ConsoleJson.NewLink link = link();
        LinkAdvice advice = new LinkAdvice(this, link, admin);
        if (json) {
            printJson(link);
        } else {
            if (device != null && weft().isWatched()) {
                err().print(QrCode.forTerminal(link.url()));
                err().flush();
            }
            out().println(link.url());
            out().flush();
            advice.howToOpen().forEach(err()::println);
        }
        advice.obstacles().forEach(obstacle -> err().println("Warning: " + obstacle));
    }

    private void listSessions() {
        ConsoleJson.Listing listing = ask(Api.sessions());
        if (json) {
            printJson(listing);
            return;
        } else if (listing.sessions().isEmpty()) {
            out().println("There is no session, and no unused link.");
            return;
        }
        Table table = new Table("ID", "DEVICE", "MAY", "STATE", "ENDS", "TRUSTS");
        listing.sessions()
                .forEach(item -> table.add(
                        Table.Cell.of(item.id()),
                        Table.Cell.of(Objects.requireNonNullElse(item.device(), "(this machine)")),
                        Table.Cell.of(item.admin() ? "change" : "read"),
                        Table.Cell.of(item.opened() ? "open" : "unused link"),
                        Table.Cell.of(TimeText.local(item.endsAt())),
                        Table.Cell.of(item.trusted().isEmpty() ? "-" : String.join(",", item.trusted()))));
        table.print(Screen.of(out(), false, weft().environment()));
    }

    private void endSessions(String id) {
        ConsoleJson.Ended answer = ask(id.equals(ALL) ? Api.endSessions() : Api.endSession(named(id, "session")));
        if (json) {
            printJson(answer);
        } else if (id.equals(ALL)) {
            out().println("Ended " + answer.sessions() + (answer.sessions() == 1 ? " session" : " sessions")
                    + ". No link is valid any more.");
        } else {
            out().println("Ended " + id + ".");
        }
    }

    /** The link travels in a private file, since other users can read a program's arguments. */
    private void openBrowser() {
        Map<String, String> environment = new HashMap<>(weft().environment());
        String paste =
                "open the link that 'sudo " + commandWithoutSudo() + " page" + (admin ? " --admin" : "") + "' prints";
        Login user = Login.of(
                        FolderOwner.isRoot()
                                ? environment.getOrDefault("SUDO_USER", "root")
                                : System.getProperty("user.name", ""))
                .filter(found -> found.uid() != 0)
                .orElseThrow(() -> new CliException("a browser should not run as root: " + paste));
        if (!ProcessRunner.local().has(OPENER)) {
            throw new CliException(OPENER + " is not installed: " + paste);
        }
        Path file = user.home().resolve(LINK_FILE);
        SecretFiles.write(
                file,
                ("<!doctype html><meta http-equiv=\"refresh\" content=\"0; url=" + link().url() + "\">\n")
                        .getBytes(StandardCharsets.UTF_8));
        SudoUser.give(file, environment);
        // What sudo has taken away, and by which a running browser is found.
        environment.putAll(Map.of("HOME", user.home().toString(), "USER", user.name(), "LOGNAME", user.name()));
        environment.putIfAbsent("XDG_RUNTIME_DIR", "/run/user/" + Integer.toUnsignedString(user.uid()));
        int error = ProcessRunner.become(
                Stream.concat(user.prefix().stream(), Stream.of(OPENER, file.toString()))
                        .toList(),
                environment);
        throw new CliException(OPENER + " could not be started (error " + error + "): " + paste);
    }
}
