package dev.weft.agent.cli.membership;

import dev.weft.agent.cli.command.JsonCommand;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.daemon.Departure;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.client.AgentNotRunningException;
import dev.weft.agent.http.client.Api;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.program.command.CliException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/**
 * Shows which network this machine is in. Anyone managing many machines needs to know this before founding or joining.
 */
@Command(
        name = "whoami",
        description = "Show this machine's network and name; works without a running agent.",
        footer = {
            "",
            "Exits with 0 whenever the answer is known, also when it is 'none'. It changes nothing.",
            "",
            "Examples:",
            "  weft whoami",
            "  weft whoami --json",
        })
public final class WhoamiCommand extends JsonCommand {
    /**
     * The output of {@code --json}.
     *
     * @param inNetwork whether this machine is enrolled and has not left; 'weft init' and 'weft join' would be refused
     * @param agentRunning whether an agent responded; if not, the fields that only an agent knows are null
     * @param standing {@code joining}, {@code member}, {@code left} or {@code revoked}
     * @param networkId null if this machine was never in a network
     */
    public record Page(
            boolean inNetwork,
            boolean agentRunning,
            @Nullable String standing,
            @Nullable String networkId,
            @Nullable String networkName,
            @Nullable String nodeId,
            @Nullable String nodeName) {

        static Page of(StatusJson status) {
            StatusJson.NodeJson node = status.node();
            StatusJson.NetworkJson network = status.network();
            return new Page(
                    !"left".equals(node.standing()),
                    true,
                    node.standing(),
                    network.id(),
                    network.name().isEmpty() ? null : network.name(),
                    node.id(),
                    node.name());
        }

        static Page of(Departure left) {
            return new Page(false, false, "left", left.networkId(), left.networkName(), null, null);
        }
    }

    @Override
    protected void run() {
        present(read(paths()), page -> out().println(text(page)));
    }

    /** From the agent, or else from its files. */
    public static Page read(AgentPaths paths) {
        try {
            return Page.of(new AgentClient(paths.socket()).ask(Api.status()));
        } catch (AgentNotRunningException e) {
            return readState(paths.stateFolder());
        }
    }

    /** Does not lock the folder, because an agent may be starting on it. */
    private static Page readState(Path state) {
        if (Files.isDirectory(state) && !Files.isReadable(state)) {
            throw new CliException("no agent answers, and this user may not read " + state + ": run this as root");
        }
        Optional<Departure> left = Departure.read(state);
        if (left.isPresent()) {
            return Page.of(left.get());
        }
        return Enrolment.network(state)
                .map(network -> new Page(true, false, null, network.toString(), null, null, null))
                .orElseGet(() -> new Page(false, false, null, null, null, null, null));
    }

    private static String text(Page page) {
        if (page.networkId() == null) {
            return "in no network: 'weft init' creates one, 'weft join' joins one";
        }
        String network = "network " + (page.networkName() == null ? "" : page.networkName() + " ") + "("
                + page.networkId() + ")";
        if (page.standing() == null) {
            return "in " + network + "; further details need a running agent";
        }
        String node = page.nodeId() == null
                ? ""
                : (page.nodeName() == null ? "" : page.nodeName() + " ") + "(" + page.nodeId() + ") in ";
        return node + network + ": " + page.standing();
    }
}
