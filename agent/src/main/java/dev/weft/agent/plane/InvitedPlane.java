package dev.weft.agent.plane;

import dev.weft.agent.config.PlaneSettings;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.invite.NamedCoordinator;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.planes.PlaneChoice;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Joins with an invite, which may name a coordinator for this machine. A control plane in the settings overrides it, as
 * does an admin's network-wide order.
 */
public final class InvitedPlane {
    private InvitedPlane() {}

    /**
     * Makes this machine a member; its agent uses the invite's control plane from the first start.
     *
     * @throws ControlPlaneException when the token cannot be used, or the folder holds a membership
     */
    public static NetworkId join(Path stateFolder, String token) {
        PlaneChoice choice = choice(token);
        NetworkId network = Enrolment.join(stateFolder, token);
        if (choice != null) {
            StoredPlaneChoice.of(choice, PlaneSettings.usual(), 0, null).write(stateFolder);
        }
        return network;
    }

    private static @Nullable PlaneChoice choice(String token) {
        try {
            NamedCoordinator named =
                    InviteToken.parse(token, new BouncyCastleCrypto()).coordinator();
            return named == null
                    ? null
                    : PlaneChoice.ofCoordinator(CoordinatorAddress.parse(named.place(), named.key()));
        } catch (MalformedException | IllegalArgumentException e) {
            throw new ControlPlaneException(String.valueOf(e.getMessage()), e);
        }
    }
}
