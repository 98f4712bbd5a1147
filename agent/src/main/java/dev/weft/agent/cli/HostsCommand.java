package dev.weft.agent.cli;

import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.hosts.DomainConsent;
import dev.weft.agent.hosts.HostsException;
import dev.weft.agent.hosts.MachineNames;
import dev.weft.agent.hosts.ShortNames;
import dev.weft.agent.hosts.WantedNames;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.program.command.CliException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the members' names in the hosts file, or puts them there. */
@Command(
        name = "hosts",
        description = "List the network's names in this machine's hosts file, or write them there.",
        footer = {
            "",
            "An agent that may write the hosts file keeps them there by itself. One that may not, as under systemd, leaves",
            "them beside its socket; the unit weft-hosts@NAME takes them from there, as does --apply, which needs root and",
            "accepts nothing but names in .weft. It adds the short names and the domain that the settings allow, writes",
            "the members' SSH host keys, and registers the agent's resolver with systemd-resolved.",
            "",
            "Examples:",
            "  weft hosts",
            "  weft --instance office hosts --apply",
        })
final class HostsCommand extends WeftCommand {
    @Option(names = "--apply", description = "Apply what the agent has left beside its socket.")
    private boolean apply;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** The output of {@code --json}. */
    record Page(String file, List<String> lines) {}

    @Override
    protected void run() {
        Path hosts = config().hostsFile();
        if (apply) {
            apply(hosts);
            return;
        }
        if (hosts == null) {
            throw new CliException("names are switched off (hostsFile in " + paths().configFile() + ")");
        }
        NetworkId network = NetworkId.parse(ask(Api.status()).network().id());
        List<String> lines = WantedNames.inFile(hosts, network);
        if (json) {
            printJson(new Page(hosts.toString(), lines));
        } else if (lines.isEmpty()) {
            out().println("There are no names of this network in " + hosts + "; the agent's log says why.");
        } else {
            lines.forEach(out()::println);
        }
    }

    private void apply(@Nullable Path hosts) {
        if (hosts == null) {
            out().println("nothing to do: names are switched off (hostsFile in " + paths().configFile() + ")");
            return;
        }
        try {
            MachineNames.apply(
                    paths().wantedNames(),
                    hosts,
                    new ShortNames(config().shortNames()),
                    new DomainConsent(config().acceptDomains(), config().declineDomains()),
                    ProcessRunner.local(),
                    out()::println);
        } catch (HostsException e) {
            throw new CliException(String.valueOf(e.getMessage()));
        }
    }
}
