package dev.weft.agent.reconcile;

import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.LinkState;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.reconcile.plan.AccessTable;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the old mesh interface after its name was changed in the settings, since it still holds the port and the mesh
 * routes. Only an interface with this node's own, unique key is removed.
 */
final class FormerInterface {
    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

    private final Machine machine;
    private final String name;

    /** @param name the interface's current name */
    FormerInterface(Machine machine, String name) {
        this.machine = machine;
        this.name = name;
    }

    /**
     * Finds and removes the former interface.
     *
     * @param routes all routes of this machine
     * @param ranges the mesh ranges; any interface with a route to one of them is a candidate
     * @return whether there was one
     */
    boolean remove(Collection<Route> routes, Collection<IpPrefix> ranges, PublicKey32 ownKey) {
        List<String> former = routes.stream()
                .filter(route -> ranges.contains(route.destination()))
                .map(Route::device)
                .filter(device -> !device.isEmpty() && !device.equals(name))
                .distinct()
                .filter(device -> hasKey(device, ownKey))
                .toList();
        for (String device : former) {
            List<Rule> rules = machine.link(device).map(LinkState::rules).orElse(List.of());
            machine.deleteInterface(device);
            machine.rules("del", rules);
            machine.filterTable(AccessTable.nameOf(device)).remove();
            LOG.atInfo()
                    .addKeyValue("interface", name)
                    .addKeyValue("former", device)
                    .addKeyValue("cause", "another name in the settings")
                    .log("interface.renamed");
        }
        return !former.isEmpty();
    }

    private boolean hasKey(String device, PublicKey32 ownKey) {
        try {
            return machine.wireguard(device)
                    .read()
                    .publicKey()
                    .filter(ownKey::equals)
                    .isPresent();
        } catch (CommandException e) {
            // Not a WireGuard interface, or not responding: leave it alone.
            return false;
        }
    }
}
