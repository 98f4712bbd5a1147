package dev.weft.agent.firewall;

import dev.weft.agent.os.Change;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The chain that Docker leaves to its users, and the raw table. Nothing saves them, so Docker's unit adds the rules
 * after each start.
 *
 * @param root the root of the file system
 */
record Docker(Iptables chain, Path root) implements Manager {
    static final String CHAIN = "DOCKER-USER";

    @Override
    public String name() {
        return "Docker";
    }

    @Override
    public List<Change> open(List<Opening> openings) {
        List<Change> changes = new ArrayList<>(chain.open(openings));
        if (saves()) {
            // The chain outlives a restart of Docker, so each rule is deleted before it is inserted.
            Stream<String> commands = Stream.of("-D", "-I")
                    .flatMap(operation -> chain.commands(operation, openings).stream())
                    .map(command -> "ExecStartPost=-" + command);
            changes.add(new Change.Append(
                    root.resolve("etc/systemd/system/docker.service.d/weft.conf"),
                    Stream.concat(Stream.of("[Service]"), commands).toList()));
            if (Files.isDirectory(root.resolve("run/systemd/system"))) {
                changes.add(Change.Run.of("systemctl daemon-reload"));
            }
        }
        return changes;
    }

    /** A Docker from a snap has another unit. */
    @Override
    public boolean saves() {
        return Stream.of("etc", "lib", "usr/lib")
                .anyMatch(folder -> Files.exists(root.resolve(folder + "/systemd/system/docker.service")));
    }
}
