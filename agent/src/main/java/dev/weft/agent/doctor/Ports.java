package dev.weft.agent.doctor;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.ConfigKey;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Remedies;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.PortHolder;
import dev.weft.controlplane.Endpoint;
import dev.weft.program.command.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Checks whether the ports of a stopped agent are available. */
final class Ports {
    private static final String TOPIC = "ports";
    private static final int PORT_STEP = 10;
    private static final int MAX_TRIED = 20;
    private static final int MAX_PORT = 65_535;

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
                    .ifPresent(holder -> taken.add(trouble(config.listenPort(), holder, ConfigKey.LISTEN_PORT)));
        }
        holders.ofUdp(config.controlPort(), config.interfaceName())
                .ifPresent(holder -> taken.add(trouble(config.controlPort(), holder, ConfigKey.CONTROL_PORT)));
        Endpoint local = config.httpListen();
        if (local != null) {
            holders.ofTcp(local.port())
                    .ifPresent(holder -> taken.add(Check.found(
                                    TOPIC,
                                    Code.HTTP_PORT_TAKEN,
                                    "TCP port " + local.port() + " is taken by " + holder
                                            + ": programs that read the agent there will not find it")
                            .mendedBy(moving(
                                    ConfigKey.HTTP_LISTEN,
                                    free(local.port(), holders::ofTcp)
                                            .map(port -> new Endpoint(local.address(), port))))));
        }
        return taken.isEmpty() ? List.of(Check.fine(TOPIC, text() + " are free for the agent")) : taken;
    }

    private Check trouble(int port, String holder, ConfigKey key) {
        return Check.found(TOPIC, Code.PORT_TAKEN, "UDP port " + port + " is taken by " + holder)
                .mendedBy(moving(key, free(port, other -> holders.ofUdp(other, ""))));
    }

    private Optional<Integer> free(int taken, IntFunction<Optional<String>> holder) {
        return IntStream.rangeClosed(1, MAX_TRIED)
                .map(step -> taken + step * PORT_STEP)
                .filter(port -> port <= MAX_PORT
                        && port != config.listenPort()
                        && port != config.controlPort()
                        && holder.apply(port).isEmpty())
                .boxed()
                .findFirst();
    }

    private static Remedy moving(ConfigKey key, Optional<?> value) {
        return value.map(free -> Remedy.here("Unless you stop that", Remedies.set(key.key(), List.of(free.toString()))))
                .orElse(Remedy.PERSON);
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
