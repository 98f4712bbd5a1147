package dev.weft.agent.routing;

import dev.weft.agent.os.Clock;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.RouterAdvertisements;
import dev.weft.agent.reconcile.ExitChoice;
import dev.weft.agent.reconcile.Reconciler;
import dev.weft.agent.reconcile.RoutingReconciler;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Routes, exits and guests as the reconciler keeps them. */
public record ReconciledRouting(Reconciler reconciler, Machine machine, ExitChoice choice, Clock clock)
        implements RoutingMachine {
    @Override
    public RoutingReconciler.State state() {
        return reconciler.routing().state();
    }

    @Override
    public Map<PublicKey32, PeerState> guestPeers() {
        try {
            return reconciler.routing().guestPeers();
        } catch (MachineException e) {
            return Map.of();
        }
    }

    @Override
    public @Nullable NodeId exit() {
        return choice.get();
    }

    @Override
    public void useExit(@Nullable NodeId exit) {
        choice.set(exit);
        reconciler.passNow();
    }

    @Override
    public boolean canFilter() {
        return !reconciler.access().cannotFilter();
    }

    @Override
    public boolean passesIpv6() {
        return machine.passesIpv6();
    }

    @Override
    public List<String> ignoringAdvertisements() {
        return passesIpv6() ? RouterAdvertisements.local().endedByForwarding(List.of()) : List.of();
    }

    @Override
    public long epochSeconds() {
        return clock.epochSeconds();
    }
}
