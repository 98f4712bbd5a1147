package dev.weft.agent.cli.machine;

import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A user of this machine. */
public record Login(String name, int uid, int gid, Path home) {
    private static final int HOME_FIELD = 5;

    /** Empty if there is no such user. */
    public static Optional<Login> of(String name) {
        try {
            String[] fields = ProcessRunner.local()
                    .run(List.of("getent", "passwd", "--", name))
                    .split(":", -1);
            return Optional.of(new Login(
                    fields[0],
                    Integer.parseUnsignedInt(fields[2]),
                    Integer.parseUnsignedInt(fields[3]),
                    Path.of(fields[HOME_FIELD])));
        } catch (MachineException unknown) {
            return Optional.empty();
        }
    }

    /** Whether the folder is this user's, or else the nearest one above it that exists. */
    boolean owns(Path folder) throws IOException {
        Path there = folder;
        while (!Files.exists(there) && there.getParent() != null) {
            there = there.getParent();
        }
        return Files.getAttribute(there, "unix:uid").equals(uid);
    }

    /** Runs a program with no more than this user's rights, since links in their folders may lead anywhere. */
    void run(List<String> command, List<Path> files) {
        ProcessRunner.local()
                .withPrefix(prefix())
                .run(Stream.concat(command.stream(), files.stream().map(Path::toString))
                        .toList());
    }

    /** What makes a command of root's run as this user; empty for anybody else. */
    public List<String> prefix() {
        return FolderOwner.isRoot()
                ? List.of(
                        "setpriv",
                        "--reuid=" + Integer.toUnsignedString(uid),
                        "--regid=" + Integer.toUnsignedString(gid),
                        "--init-groups")
                : List.of();
    }
}
