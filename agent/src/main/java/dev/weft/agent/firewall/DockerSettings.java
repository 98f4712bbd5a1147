package dev.weft.agent.firewall;

import dev.weft.agent.os.Change;
import dev.weft.agent.os.network.ContainerNetworks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Docker with its nftables backend. It has no chain for its users, and writes its own anew whenever a container starts,
 * so only its settings open them.
 *
 * @param root the root of the file system
 */
record DockerSettings(Path root) implements Manager {
    static final String TABLE = "docker-bridges";

    @Override
    public String name() {
        return "Docker";
    }

    @Override
    public List<Change> open(List<Opening> openings) {
        Map<String, Object> settings = new TreeMap<>();
        if (openings.stream().anyMatch(Opening.From.class::isInstance)) {
            settings.put("bridge-accept-fwmark", "0x%1$x/0x%1$x".formatted(ContainerNetworks.ROUTED_MARK));
        }
        if (hasRaw(openings)) {
            settings.put("allow-direct-routing", true);
        }
        List<Change> changes =
                new ArrayList<>(List.of(new Change.SetInJson(root.resolve("etc/docker/daemon.json"), settings)));
        if (hasSystemd()) {
            changes.add(Change.Run.of("systemctl restart docker"));
        }
        return changes;
    }

    private static boolean hasRaw(List<Opening> openings) {
        return openings.stream().anyMatch(Opening.Raw.class::isInstance);
    }

    private boolean hasSystemd() {
        return Files.isDirectory(root.resolve("run/systemd/system"));
    }

    @Override
    public boolean saves() {
        return true;
    }

    @Override
    public String sideEffect(List<Opening> openings) {
        return (hasSystemd()
                        ? "Docker is restarted, which stops the containers that have no restart policy."
                        : "This takes effect when you restart Docker.")
                + (hasRaw(openings)
                        ? " A host in the LAN that sets a route to a container then reaches its published ports there"
                                + " too, as before Docker 28."
                        : "");
    }
}
