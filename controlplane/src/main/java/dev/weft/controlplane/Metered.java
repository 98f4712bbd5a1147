package dev.weft.controlplane;

import java.util.List;

/** How a member says that its traffic is paid for by the byte. */
public final class Metered {
    /** An attribute of {@link Service#MESH}, with any value. */
    public static final String ATTRIBUTE = "metered";

    private Metered() {}

    /** Whether a node with these services is metered. */
    public static boolean isAnnounced(List<Service> services) {
        return Service.meshAttribute(services, ATTRIBUTE).isPresent();
    }
}
