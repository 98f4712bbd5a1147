package dev.weft.agent.config;

import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.planes.PlaneChoice;
import dev.weft.controlplane.planes.PlaneKind;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The control plane settings.
 *
 * @param plane the leading plane
 * @param coordinator the coordinator's address; null when there is none
 * @param membersFile the file that a static plane reads
 */
public record PlaneSettings(PlaneKind plane, @Nullable CoordinatorAddress coordinator, Path membersFile) {
    public static final Path DEFAULT_MEMBERS_FILE = Path.of("/etc/weft/members");
    public static final PlaneSettings DEFAULT = new PlaneSettings(PlaneKind.GOSSIP, null, DEFAULT_MEMBERS_FILE);

    /**
     * A plane with its parameters from the settings.
     *
     * @throws IllegalArgumentException when a required setting is missing
     */
    public PlaneChoice choice(PlaneKind kind) {
        return switch (kind) {
            case GOSSIP -> PlaneChoice.GOSSIP;
            case STATIC -> PlaneChoice.ofFile(membersFile);
            case COORDINATOR -> {
                if (coordinator == null) {
                    throw new IllegalArgumentException(
                            "which coordinator? Set coordinator and coordinatorKey, as 'weft coordinator' prints them");
                }
                yield PlaneChoice.ofCoordinator(coordinator);
            }
        };
    }
}
