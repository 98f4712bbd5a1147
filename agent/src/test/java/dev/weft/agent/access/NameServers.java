package dev.weft.agent.access;

import dev.weft.agent.story.Machine;
import dev.weft.agent.story.WorldStage;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.NameServer;
import dev.weft.agent.world.Node;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A DNS server on each machine of a world, and a public one, which they all have as their own network's. */
final class NameServers {
    private final Machine resolver;
    private final Map<Machine, NameServer> servers = new LinkedHashMap<>();

    NameServers(WorldStage stage) {
        resolver = stage.machine("resolver", Kind.PUBLIC);
        runOn(List.of(resolver));
    }

    void runOn(List<Machine> machines) {
        machines.forEach(
                machine -> servers.computeIfAbsent(machine, this::install).keepRunning());
    }

    private NameServer install(Machine machine) {
        Node node = WorldStage.node(machine);
        Node.write(
                node.disk.root.resolve("etc/resolv.conf"),
                "nameserver " + resolver.outerAddress().getHostAddress() + "\n");
        return new NameServer(node);
    }

    boolean isPublic(InetAddress server) {
        return server.equals(resolver.outerAddress());
    }
}
