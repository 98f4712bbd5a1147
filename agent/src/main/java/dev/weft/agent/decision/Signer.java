package dev.weft.agent.decision;

import dev.weft.agent.hosts.DomainConsent;
import dev.weft.agent.plane.PlaneControl;
import dev.weft.agent.rendezvous.RendezvousControl;
import dev.weft.agent.routing.RoutingMachine;
import dev.weft.agent.routing.Statements;
import dev.weft.agent.rules.RulesControl;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.rules.KnownNames;
import java.time.Instant;
import java.util.Optional;

/** What a decision needs to know of the running agent. All methods may be called from any thread. */
public interface Signer {
    ControlPlane controlPlane();

    PlaneControl planes();

    RulesControl rules();

    /** This machine's part in routes, exits and guests. */
    RoutingMachine routing();

    /** Empty for an agent that cannot take part in the rendezvous. */
    default Optional<RendezvousControl> rendezvous() {
        return Optional.empty();
    }

    /** The domains that this machine's settings let the network answer for. */
    default DomainConsent consent() {
        return DomainConsent.NONE;
    }

    /** Why this machine's programs cannot be sent to the network's DNS servers; empty if they can. */
    default String dnsObstacle() {
        return "";
    }

    default Snapshot snapshot() {
        return controlPlane().snapshot();
    }

    default View view() {
        return snapshot().view();
    }

    default LedgerCopy ledger() {
        return Statements.await(controlPlane().ledger());
    }

    default Instant now() {
        return Instant.ofEpochSecond(routing().epochSeconds());
    }

    /** Finds a member, also a former one or one that has taken a name which an owner has given. */
    default Member member(String idOrName) {
        return ((KnownNames.Node) KnownNames.in(view()).find(idOrName, KnownNames.Node.class::isInstance)).member();
    }
}
