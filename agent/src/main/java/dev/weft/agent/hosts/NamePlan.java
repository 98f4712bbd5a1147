package dev.weft.agent.hosts;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.rules.ReservedNames;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/** Works out what an owner signs to give a host a name, or to take it away. */
public record NamePlan(View view) {
    /** Gives the name, or other addresses to a host that has it already. */
    public TrustChange.State<NamedHost> give(String name, List<InetAddress> addresses) {
        ReservedNames reserved = ReservedNames.in(view);
        if (!reserved.hosts().contains(name)
                && (reserved.guests().contains(name)
                        || HostNames.of(view).taken().contains(name))) {
            throw new ControlPlaneException(
                    "a member or a guest is called '" + name + "', and keeps that name: choose another");
        }
        return new TrustChange.State<>(GivenNames.TOPIC, name, new NamedHost(name, addresses));
    }

    /** Empty if no owner has given the name. */
    public Optional<TrustChange.State<NamedHost>> remove(String name) {
        return view.facts().of(GivenNames.TOPIC).stream()
                        .anyMatch(fact -> fact.key().equals(name))
                ? Optional.of(new TrustChange.State<>(GivenNames.TOPIC, name, null))
                : Optional.empty();
    }
}
