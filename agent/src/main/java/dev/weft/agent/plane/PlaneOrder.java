package dev.weft.agent.plane;

import dev.weft.agent.config.PlaneSettings;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.View;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.planes.PlaneChoice;
import dev.weft.controlplane.planes.PlaneKind;
import dev.weft.controlplane.rules.MemberNames;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An admin's order for all machines to use a control plane. It travels in the admin's signed announcement, as
 * attributes of the {@code weft-mesh} service; agents that do not know them forward and ignore them.
 *
 * @param plane the plane to use
 * @param atMillis when it was issued, by the admin's clock; the latest order wins
 * @param coordinator the coordinator's address; null for other planes
 * @param coordinatorKey the coordinator's key; null for other planes
 */
record PlaneOrder(
        String plane,
        long atMillis,
        @Nullable String coordinator,
        @Nullable String coordinatorKey) {
    private static final String PLANE = "allUse";
    private static final String AT = "allUseSince";
    private static final String COORDINATOR = "coordinator";
    private static final String KEY = "coordinatorKey";

    static PlaneOrder of(PlaneChoice choice, long atMillis) {
        CoordinatorAddress coordinator = choice.coordinator();
        return new PlaneOrder(
                choice.kind().word(),
                atMillis,
                coordinator == null ? null : coordinator.place(),
                coordinator == null ? null : coordinator.key());
    }

    /** The latest order from an admin that is still a member. */
    static Optional<PlaneOrder> latest(View view) {
        return view.members().stream()
                .filter(member -> member.admin() && MemberNames.isCurrent(member))
                .flatMap(member -> of(member).stream())
                .max(Comparator.comparingLong(PlaneOrder::atMillis).thenComparing(PlaneOrder::plane));
    }

    private static Optional<PlaneOrder> of(Member member) {
        return member.services().stream()
                .filter(service -> service.name().equals(Service.MESH))
                .flatMap(service -> of(service.attributes()).stream())
                .findFirst();
    }

    /** Parses the output of {@link #attributes}; empty if it contains no order. */
    static Optional<PlaneOrder> of(Map<String, String> attributes) {
        String plane = attributes.get(PLANE);
        String at = attributes.get(AT);
        return plane == null || at == null || !at.matches("[0-9]{1,15}")
                ? Optional.empty()
                : Optional.of(
                        new PlaneOrder(plane, Long.parseLong(at), attributes.get(COORDINATOR), attributes.get(KEY)));
    }

    Map<String, String> attributes() {
        Map<String, String> attributes = new TreeMap<>(Map.of(PLANE, plane, AT, Long.toString(atMillis)));
        if (coordinator != null && coordinatorKey != null) {
            attributes.put(COORDINATOR, coordinator);
            attributes.put(KEY, coordinatorKey);
        }
        return attributes;
    }

    /**
     * Resolves the order against this machine's settings.
     *
     * @throws IllegalArgumentException when this agent does not understand it
     */
    PlaneChoice choice(PlaneSettings settings) {
        return coordinator != null && coordinatorKey != null
                ? PlaneChoice.ofCoordinator(CoordinatorAddress.parse(coordinator, coordinatorKey))
                : settings.choice(PlaneKind.parse(plane));
    }
}
