package dev.weft.lab.process;

import java.nio.file.Path;
import java.util.List;

/**
 * The folders that replace the machine's own inside one lab node.
 *
 * @param path below the lab's folder
 */
public record NodeFolder(Path path) {

    /** Becomes {@code /etc/weft}. */
    public Path config() {
        return path.resolve("etc-weft");
    }

    /** Becomes {@code /var/lib/weft}. */
    public Path states() {
        return path.resolve("var-lib-weft");
    }

    /** Keys and ledger of the node's agent. */
    public Path state() {
        return states().resolve("weft");
    }

    /** Becomes {@code /var/lib/weft-chat}. */
    public Path chatState() {
        return path.resolve("var-lib-weft-chat");
    }

    /** Becomes {@code /run}. */
    public Path run() {
        return path.resolve("run");
    }

    /** The agent's socket as the machine sees it. */
    public Path socket() {
        return run().resolve("weft/weft.sock");
    }

    /** An in-memory file system, private to the node, that holds its changes to {@code /etc} and {@code /var/lib}. */
    public Path scratch() {
        return path.resolve("scratch");
    }

    public Path agentLog() {
        return path.resolve("agent.log");
    }

    public Path chatLog() {
        return path.resolve("chat.log");
    }

    public Path hostLog() {
        return path.resolve("host.log");
    }

    public List<Path> folders() {
        return List.of(
                path,
                config(),
                states(),
                chatState(),
                run(),
                run().resolve("weft"),
                run().resolve("weft/weft"),
                run().resolve("wireguard"),
                run().resolve("tmp"),
                scratch());
    }
}
