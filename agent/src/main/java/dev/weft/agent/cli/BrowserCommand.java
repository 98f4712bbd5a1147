package dev.weft.agent.cli;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.DurationConverter;
import dev.weft.agent.cli.text.Screen;
import dev.weft.agent.cli.text.Table;
import dev.weft.agent.cli.text.TimeText;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.client.NoPermissionException;
import dev.weft.agent.http.console.ConsoleJson;
import dev.weft.agent.http.json.PageJson;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.routing.QrCode;
import dev.weft.controlplane.Endpoint;
import dev.weft.program.command.CliException;
import dev.weft.program.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Prints the URL of the agent's page, or opens it. */
@Command(
        name = "page",
        description = "Show this network in a browser, or run it from there.",
        footer = {
            "",
            "Prints the page's address. The page works in browsers on this machine, needs no login, and changes nothing.",
            "With --admin, the link lets one browser do what this machine's role allows: invite, revoke, add phones,",
            "approve routes and sign rules. It works once, and is a secret until then.",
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
    private static final String ALL = "all";

    @Option(names = "--open", description = "Open it in this user's browser, by " + OPENER + ".")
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
                    "How long the session lasts once the link is opened: up to 12h (default: 1h), with --for up to 30d (default: 7d).")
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
        boolean isLink = admin || device != null;
        if (isLink && open) {
            throw new ParameterException(
                    commandLine(),
                    "--open would show the link to other users in the list of processes: leave it out, and paste the link");
        } else if (Stream.of(isLink, open, lists, ended != null)
                                .filter(given -> given)
                                .count()
                        > 1
                || (valid != null && !isLink)
                || (trust != null && !(admin && device != null))) {
            throw new ParameterException(
                    commandLine(),
                    "--valid is for --admin or --for, --trust is for both together, and --sessions and --end stand alone");
        }
        if (isLink) {
            printLink();
        } else if (ended != null) {
            endSessions(ended);
        } else if (lists) {
            listSessions();
        } else if (open) {
            openBrowser(url());
        } else {
            PageJson page = new PageJson(url());
            out().println(json ? Json.pretty(page) : page.url());
        }
    }

    private void printLink() {
        ConsoleJson.LinkRequest request = new ConsoleJson.LinkRequest(
                valid == null ? null : valid.toSeconds(), device, admin ? null : true, trust);
        ConsoleJson.NewLink link = ask(Api.link(request));
        LinkAdvice advice = new LinkAdvice(this, link);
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

    private void openBrowser(String url) {
        if (FolderOwner.isRoot()) {
            throw new CliException("a browser should not run as root: open " + url + " in yours, or run '"
                    + commandWithoutSudo() + " page --open' without sudo");
        }
        int error = ProcessRunner.become(List.of(OPENER, url), weft().environment());
        throw new CliException(
                OPENER + " could not be started (error " + error + "): open " + url + " in a browser of this machine");
    }

    /** Users without access to the agent's socket may still read the page; for them the URL comes from the settings. */
    private String url() {
        try {
            return ask(Api.page()).url();
        } catch (NoPermissionException e) {
            Endpoint local = config().httpListen();
            if (local == null) {
                throw new CliException(
                        "this machine has no port for browsers: httpListen is \"off\" in its settings", e);
            }
            return PageJson.at(local).url();
        }
    }
}
