package dev.weft.agent.cli.command;

import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.instance.InstanceException;
import dev.weft.agent.instance.LegacyStateMigration;
import java.nio.file.Path;

/** The unnamed network of version 0.1. The first command run as root moves it into the instance layout. */
public final class FormerNetwork {
    public static final LegacyStateMigration STATE = new LegacyStateMigration(AgentPaths.STATE_BASE);

    private FormerNetwork() {}

    /** Resolves the old state folder to the network's current location. */
    static Path follow(Path stateFolder) {
        return stateFolder.toAbsolutePath().normalize().equals(AgentPaths.STATE_BASE)
                ? settle().stateFolder()
                : stateFolder;
    }

    /** The paths of the unnamed network: the new ones, unless it cannot be moved now. */
    static AgentPaths settle() {
        AgentPaths usual = AgentPaths.usual();
        if (!STATE.hasLegacyState()) {
            return usual;
        }
        try {
            if (FolderOwner.isRoot()) {
                STATE.moveTo(usual.stateFolder(), FolderOwner.find());
                return usual;
            }
        } catch (InstanceException e) {
            // 'weft take-over' reports the reason. Until then, the old location stays in use.
        }
        return new AgentPaths(AgentPaths.STATE_BASE, AgentPaths.WELL_KNOWN_SOCKET, usual.configFile());
    }
}
