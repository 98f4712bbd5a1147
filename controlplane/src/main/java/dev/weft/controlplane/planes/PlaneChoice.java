package dev.weft.controlplane.planes;

import dev.weft.controlplane.coordinator.CoordinatorAddress;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A control plane and its configuration.
 *
 * @param kind the kind of plane
 * @param coordinator the address for {@link PlaneKind#COORDINATOR}; otherwise null
 * @param membersFile the file for {@link PlaneKind#STATIC}; otherwise null
 */
public record PlaneChoice(
        PlaneKind kind,
        @Nullable CoordinatorAddress coordinator,
        @Nullable Path membersFile) {
    public static final PlaneChoice GOSSIP = new PlaneChoice(PlaneKind.GOSSIP, null, null);

    public PlaneChoice {
        if ((kind == PlaneKind.COORDINATOR) != (coordinator != null)) {
            throw new IllegalArgumentException("the plane 'coordinator', and no other, needs a coordinator");
        }
        if ((kind == PlaneKind.STATIC) != (membersFile != null)) {
            throw new IllegalArgumentException("the plane 'static', and no other, needs a members file");
        }
    }

    public static PlaneChoice ofCoordinator(CoordinatorAddress coordinator) {
        return new PlaneChoice(PlaneKind.COORDINATOR, coordinator, null);
    }

    public static PlaneChoice ofFile(Path membersFile) {
        return new PlaneChoice(PlaneKind.STATIC, null, membersFile);
    }

    /** Includes the plane's source: {@code coordinator at host:51825}. */
    @Override
    public String toString() {
        return kind.word()
                + (coordinator != null ? " at " + coordinator : membersFile != null ? " from " + membersFile : "");
    }
}
