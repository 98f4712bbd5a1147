package dev.weft.agent.cli.command;

import dev.weft.agent.config.ConfigKey;
import dev.weft.agent.hosts.MachineNames;
import dev.weft.controlplane.identity.NetworkId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;

/** Clears a hosts file that the settings no longer name. The agent may lack the right to, so the command does it. */
final class FormerNames {
    private FormerNames() {}

    /** The new settings are in force whatever happens here, so a failure is only a warning. */
    static void remove(
            WeftCommand command, Map<String, Object> before, Map<String, Object> after, Supplier<NetworkId> network) {
        String key = ConfigKey.HOSTS_FILE.key();
        if (before.get(key) instanceof String former && former.startsWith("/") && !former.equals(after.get(key))) {
            try {
                MachineNames.remove(Path.of(former), network.get());
            } catch (IOException | RuntimeException e) {
                command.err()
                        .println("Warning: remove Weft's lines from " + former + " in an editor: " + e.getMessage());
            }
        }
    }
}
