package dev.weft.agent.config;

import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.planes.PlaneChoice;
import dev.weft.controlplane.planes.PlaneKind;
import dev.weft.controlplane.surroundings.Surroundings;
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
    private static final Path DEFAULT_MEMBERS_FILE = Path.of("/etc/weft/members");

    /** Those of a file that names no plane. */
    public static PlaneSettings usual() {
        return new PlaneSettings(PlaneKind.GOSSIP, null, Surroundings.current().file(DEFAULT_MEMBERS_FILE));
    }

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
