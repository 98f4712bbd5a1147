package dev.weft.agent.cli;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.cli.text.DurationConverter;
import dev.weft.agent.http.client.NoPermissionException;
import dev.weft.agent.http.console.ConsoleJson;
import dev.weft.agent.http.json.PageJson;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.os.HostName;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.controlplane.Endpoint;
import dev.weft.program.command.CliException;
import dev.weft.program.json.Json;
import java.net.URI;
import java.time.Duration;
import java.util.List;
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
            "",
            "Examples:",
            "  weft page",
            "  weft page --open",
            "  weft page --admin --valid 15m",
            "  weft page --end",
        })
final class BrowserCommand extends WeftCommand {
    private static final String OPENER = "xdg-open";

    @Option(names = "--open", description = "Open it in this user's browser, by " + OPENER + ".")
    private boolean open;

    @Option(names = "--admin", description = "Print a link that makes one browser an admin's for a limited time.")
    private boolean admin;

    @Option(
            names = "--valid",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long that session lasts once the link is opened: up to 12h (default: 1h).")
    private @Nullable Duration valid;

    @Option(names = "--end", description = "End all such sessions on this machine, and withdraw the unused links.")
    private boolean end;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    protected void run() {
        if (admin && open) {
            throw new ParameterException(
                    commandLine(),
                    "--open would show the link to other users in the list of processes: leave it out, and paste the link");
        } else if ((end && (admin || open)) || (valid != null && !admin)) {
            throw new ParameterException(commandLine(), "--valid is for --admin, and --end stands alone");
        }
        if (admin) {
            printLink();
        } else if (end) {
            endSessions();
        } else if (open) {
            openBrowser(url());
        } else {
            PageJson page = new PageJson(url());
            out().println(json ? Json.pretty(page) : page.url());
        }
    }

    private void printLink() {
        ConsoleJson.LinkRequest request = new ConsoleJson.LinkRequest(valid == null ? null : valid.toSeconds());
        ConsoleJson.NewLink link = ask(agent -> agent.post("/v1/console/links", request, ConsoleJson.NewLink.class));
        if (json) {
            printJson(link);
            return;
        }
        out().println(link.url());
        out().flush();
        URI page = URI.create(link.url());
        err().println("Open this link within " + DurationConverter.text(Duration.ofSeconds(link.linkSeconds()))
                + ". It works once, and the session ends after "
                + DurationConverter.text(Duration.ofSeconds(link.sessionSeconds()))
                + " or with '" + command() + " page --end'.");
        err().println("From another machine, forward the port first: ssh -L " + page.getAuthority() + ":"
                + page.getAuthority() + " " + HostName.read());
    }

    private void endSessions() {
        ConsoleJson.Ended ended = ask(agent -> agent.delete("/v1/console", ConsoleJson.Ended.class));
        out().println(
                        json
                                ? Json.pretty(ended)
                                : "Ended " + ended.sessions() + (ended.sessions() == 1 ? " session" : " sessions")
                                        + ". No link is valid any more.");
    }

    private void openBrowser(String url) {
        if (FolderOwner.isRoot()) {
            throw new CliException("a browser should not run as root: open " + url + " in yours, or run '" + command()
                    + " page --open' without sudo");
        }
        int error = ProcessRunner.become(List.of(OPENER, url), weft().environment());
        throw new CliException(
                OPENER + " could not be started (error " + error + "): open " + url + " in a browser of this machine");
    }

    /** Users without access to the agent's socket may still read the page; for them the URL comes from the settings. */
    private String url() {
        try {
            return ask(agent -> agent.get("/v1/page", PageJson.class)).url();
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
