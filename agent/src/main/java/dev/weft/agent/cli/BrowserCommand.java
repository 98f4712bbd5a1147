package dev.weft.agent.cli;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.http.client.NoPermissionException;
import dev.weft.agent.http.json.PageJson;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.controlplane.Endpoint;
import dev.weft.program.command.CliException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the URL of the agent's page, or opens it. */
@Command(
        name = "page",
        description = "Show this network in a browser.",
        footer = {
            "",
            "Prints the page's address. The page shows the members, their tunnels and their history. It works",
            "in browsers on this machine, changes nothing, and needs no login.",
            "",
            "Examples:",
            "  weft page",
            "  weft page --open",
        })
final class BrowserCommand extends WeftCommand {
    private static final String OPENER = "xdg-open";

    @Option(names = "--open", description = "Open it in this user's browser, by " + OPENER + ".")
    private boolean open;

    @Override
    protected void run() {
        String url = url();
        if (!open) {
            out().println(url);
            return;
        }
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
