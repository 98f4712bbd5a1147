package dev.weft.agent.cli.command;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.ConfigKey;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.Link;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.program.command.CliException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Chooses an interface and ports for a new network where those of its settings are taken. */
public final class FreeSettings {
    /** Each network gets a block of ports: 51820 and the following, then 51830, and so on. */
    private static final int PORT_STEP = 10;

    private static final int MAX_CHOICES = 100;

    private final Map<Resource, String> ofInstances = new HashMap<>();
    private final Map<Resource, String> ofOthers = new HashMap<>();
    private final Machine machine = Machine.local();
    private final Set<ConfigKey> explicit;

    private record Resource(String kind, Object value) {
        static Resource link(String name) {
            return new Resource("the name", name);
        }

        static Resource udp(int port) {
            return new Resource("UDP port", port);
        }

        static Resource tcp(int port) {
            return new Resource("TCP port", port);
        }
    }

    /**
     * The settings that have to change.
     *
     * @param reasons what is taken, and by whom
     */
    public record Choice(Map<ConfigKey, Object> values, List<String> reasons) {
        public static final Choice NONE = new Choice(Map.of(), List.of());
    }

    /**
     * @param explicit what the user has set; it yields only to other instances, since Weft may be replacing a tunnel
     */
    FreeSettings(Map<AgentPaths, AgentConfig> instances, Set<ConfigKey> explicit) {
        this.explicit = explicit;
        instances.forEach((paths, config) -> resources(config)
                .values()
                .forEach(resource -> ofInstances.put(
                        resource, "the instance " + paths.instance().orElseThrow())));
        links().forEach(link -> ofOthers.put(Resource.link(link.name()), "an existing interface"));
        for (ConfiguredTunnel tunnel :
                ConfiguredTunnel.below(Surroundings.current().file(Path.of("/etc")))) {
            ofOthers.put(Resource.link(tunnel.name()), tunnel.file().toString());
            ofOthers.put(Resource.udp(tunnel.port()), tunnel.file().toString());
        }
    }

    private List<Link> links() {
        try {
            return machine.links();
        } catch (MachineException e) {
            // A machine image may be built where netlink is not available.
            return List.of();
        }
    }

    private static Map<ConfigKey, Resource> resources(AgentConfig config) {
        Map<ConfigKey, Resource> resources = new TreeMap<>(Map.of(
                ConfigKey.INTERFACE, Resource.link(config.interfaceName()),
                ConfigKey.LISTEN_PORT, Resource.udp(config.listenPort()),
                ConfigKey.CONTROL_PORT, Resource.udp(config.controlPort()),
                ConfigKey.GUEST_PORT, Resource.udp(config.guestPort())));
        Optional.ofNullable(config.httpListen())
                .ifPresent(local -> resources.put(ConfigKey.HTTP_LISTEN, Resource.tcp(local.port())));
        return resources;
    }

    Choice choose(AgentConfig wanted) {
        Map<ConfigKey, Resource> own = resources(wanted);
        Map<ConfigKey, String> taken = new TreeMap<>();
        own.forEach((key, resource) -> (explicit.contains(key)
                        ? Optional.ofNullable(ofInstances.get(resource))
                        : holder(resource))
                .ifPresent(holder -> taken.put(key, resource.kind() + " " + resource.value() + ", by " + holder)));
        // Few machines ever receive guests, and that port follows listenPort.
        taken.remove(ConfigKey.GUEST_PORT);
        Map<ConfigKey, Object> free = new TreeMap<>();
        if (taken.containsKey(ConfigKey.INTERFACE)) {
            free.put(
                    ConfigKey.INTERFACE,
                    "wg"
                            + first(
                                    0,
                                    1,
                                    number ->
                                            holder(Resource.link("wg" + number)).isEmpty()));
        }
        if (taken.containsKey(ConfigKey.LISTEN_PORT) || taken.containsKey(ConfigKey.CONTROL_PORT)) {
            IntPredicate isFree = port -> !own.containsValue(Resource.udp(port))
                    && holder(Resource.udp(port)).isEmpty();
            int port =
                    first(AgentConfig.DEFAULT_LISTEN_PORT, PORT_STEP, one -> isFree.test(one) && isFree.test(one + 1));
            free.put(ConfigKey.LISTEN_PORT, port);
            free.put(ConfigKey.CONTROL_PORT, port + 1);
        }
        Endpoint local = wanted.httpListen();
        if (local != null && taken.containsKey(ConfigKey.HTTP_LISTEN)) {
            int port = first(
                    AgentConfig.DEFAULT_HTTP_LISTEN.port(),
                    PORT_STEP,
                    one -> holder(Resource.tcp(one)).isEmpty());
            free.put(ConfigKey.HTTP_LISTEN, new Endpoint(local.address(), port));
        }
        free.keySet().removeIf(key -> explicit.contains(key) && !taken.containsKey(key));
        return new Choice(free, List.copyOf(taken.values()));
    }

    private Optional<String> holder(Resource resource) {
        String known = ofInstances.getOrDefault(resource, ofOthers.get(resource));
        if (known == null && resource.value() instanceof Integer port) {
            return resource.equals(Resource.udp(port))
                    ? machine.ports().ofUdp(port, "")
                    : machine.ports().ofTcp(port);
        }
        return Optional.ofNullable(known);
    }

    private static int first(int from, int step, IntPredicate isFree) {
        return IntStream.iterate(from, value -> value + step)
                .limit(MAX_CHOICES)
                .filter(isFree)
                .findFirst()
                .orElseThrow(
                        () -> new CliException("found no free interface or port for another network: choose them in"
                                + " its settings (interface, listenPort, controlPort, httpListen)"));
    }
}
