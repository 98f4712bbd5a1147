package dev.weft.agent.doctor;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.finding.Code;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.PortHolder;
import dev.weft.controlplane.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks whether the ports of a stopped agent are available. */
final class Ports {
    private static final String TOPIC = "ports";

    private final CommandRunner runner;
    private final PortHolder holders;
    private final AgentConfig config;

    Ports(CommandRunner runner, AgentConfig config) {
        this.runner = runner;
        this.holders = new PortHolder(runner);
        this.config = config;
    }

    /** A running agent holds the ports itself. */
    Check ofRunning() {
        return Check.fine(TOPIC, text() + " are the agent's");
    }

    List<Check> ofStopped() {
        List<Check> taken = new ArrayList<>();
        if (!isOwnInterface()) {
            holders.ofUdp(config.listenPort(), config.interfaceName())
                    .ifPresent(holder -> taken.add(
                            trouble(PortHolder.text(config.listenPort(), Optional.of(holder), "listenPort"))));
        }
        holders.ofUdp(config.controlPort(), config.interfaceName())
                .ifPresent(holder ->
                        taken.add(trouble(PortHolder.text(config.controlPort(), Optional.of(holder), "controlPort"))));
        Endpoint local = config.httpListen();
        if (local != null) {
            holders.ofTcp(local.port())
                    .ifPresent(holder -> taken.add(Check.found(
                            TOPIC,
                            Code.HTTP_PORT_TAKEN,
                            "TCP port " + local.port() + " is taken by " + holder
                                    + ": programs that read the agent there will not find it; choose another in the"
                                    + " settings (httpListen = \"…\")")));
        }
        return taken.isEmpty() ? List.of(Check.fine(TOPIC, text() + " are free for the agent")) : taken;
    }

    private static Check trouble(String text) {
        return Check.found(TOPIC, Code.PORT_TAKEN, text);
    }

    private String text() {
        return "UDP " + config.listenPort() + " (WireGuard) and " + config.controlPort() + " (agents)";
    }

    /** An interface outlives its agent and keeps its port. */
    private boolean isOwnInterface() {
        try {
            return runner.run(List.of("wg", "show", config.interfaceName(), "listen-port"))
                    .strip()
                    .equals(String.valueOf(config.listenPort()));
        } catch (MachineException e) {
            return false;
        }
    }
}
