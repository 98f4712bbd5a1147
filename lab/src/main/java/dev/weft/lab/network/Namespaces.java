package dev.weft.lab.network;

import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.LogTail;
import dev.weft.lab.process.NodeFolder;
import dev.weft.lab.process.PrivateFiles;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Creates a lab's hosts. Each is a sleeping process that keeps its own namespaces alive. The namespaces have no name in
 * {@code /run/netns} and no outside mounts, so they cannot outlive their processes.
 */
public final class Namespaces {
    private static final Duration HOST_START_LIMIT = Duration.ofSeconds(5);

    private Namespaces() {}

    /** Starts the host of the bridge or of a router, which has only a network namespace. */
    public static ProcessMark startNetworkHost(LabFolder folder) {
        return startHost(List.of("--net"), folder, folder.switchLog());
    }

    /** Starts a node's host, with its own network, host name, {@code /etc}, {@code /var/lib} and {@code /run}. */
    public static ProcessMark startNodeHost(LabFolder folder, LabState.Node node) {
        NodeFolder own = folder.node(node.name());
        ProcessMark host =
                startHost(List.of("--net", "--uts", "--mount", "--propagation", "private"), folder, own.hostLog());
        LabTool.run(enter(host, List.of("--uts"), List.of("tee", "/proc/sys/kernel/hostname")), node.name());
        DistributionDefaults.apply(host, node.number());
        mountOwnFolders(host, own, node.name());
        return host;
    }

    private static ProcessMark startHost(List<String> namespaces, LabFolder folder, Path log) {
        List<String> command = new ArrayList<>(List.of("setsid", "unshare"));
        command.addAll(namespaces);
        command.addAll(List.of("sleep", "infinity"));
        ProcessMark host = LabTool.background(
                command, Map.of(LabFolder.MARKER_VARIABLE, folder.path().toString()), log);
        Deadline.of(HOST_START_LIMIT)
                .until(() -> !ProcessTable.runs(host)
                        || ProcessTable.programName(host.pid()).equals("sleep"));
        if (!ProcessTable.runs(host)) {
            throw new LabException(
                    "cannot make a namespace: %s; the lab needs a machine or container where root may do that"
                            .formatted(LogTail.of(log)));
        }
        return host;
    }

    /**
     * Gives the node in-memory overlays of the machine's {@code /etc} and {@code /var/lib}. Its {@code /etc/weft},
     * {@code /var/lib/weft}, {@code /var/lib/weft-chat} and {@code /run} are bind mounts of lab folders.
     */
    private static void mountOwnFolders(ProcessMark host, NodeFolder own, String nodeName) {
        Path scratch = own.scratch();
        LabTool.run(
                inNode(
                        host,
                        List.of("mount", "-t", "tmpfs", "-o", "mode=0700,size=64m", "weft-lab", scratch.toString())),
                "");
        LabTool.run(
                inNode(
                        host,
                        List.of(
                                "mkdir",
                                "-p",
                                scratch + "/etc/weft",
                                scratch + "/etc-work",
                                scratch + "/lib/weft",
                                scratch + "/lib/weft-chat",
                                scratch + "/lib-work")),
                "");
        LabTool.run(
                inNode(host, List.of("tee", scratch + "/etc/hosts")),
                "127.0.0.1 localhost %1$s\n::1 localhost\n".formatted(nodeName));
        Path table = own.path().resolve("fstab");
        String lines = """
                weft-lab /etc overlay lowerdir=/etc,upperdir=%1$s/scratch/etc,workdir=%1$s/scratch/etc-work 0 0
                weft-lab /var/lib overlay lowerdir=/var/lib,upperdir=%1$s/scratch/lib,workdir=%1$s/scratch/lib-work 0 0
                %1$s/etc-weft /etc/weft none bind 0 0
                %1$s/var-lib-weft /var/lib/weft none bind 0 0
                %1$s/var-lib-weft-chat /var/lib/weft-chat none bind 0 0
                %1$s/run /run none bind 0 0
                """.formatted(own.path());
        PrivateFiles.write(table, lines.getBytes(StandardCharsets.UTF_8));
        LabTool.run(inNode(host, List.of("mount", "--all", "--fstab", table.toString())), "");
        // In the overlay only: a node is not this machine, and must not publish its SSH host key.
        LabTool.run(inNode(host, List.of("rm", "-f", "/etc/ssh/ssh_host_ed25519_key.pub")), "");
    }

    /** Wraps the command so that it runs inside the node. */
    public static List<String> inNode(ProcessMark host, List<String> command) {
        return enter(host, List.of("--net", "--uts", "--mount"), command);
    }

    /** Wraps the command so that it enters only the host's network namespace. */
    public static List<String> inNetwork(ProcessMark host, List<String> command) {
        return enter(host, List.of("--net"), command);
    }

    private static List<String> enter(ProcessMark host, List<String> namespaces, List<String> command) {
        List<String> whole = new ArrayList<>(List.of("nsenter", "--target", Long.toString(host.pid())));
        whole.addAll(namespaces);
        whole.add("--");
        whole.addAll(command);
        return whole;
    }
}
