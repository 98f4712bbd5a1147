package dev.weft.chat.agent;

import dev.weft.controlplane.Service;
import java.util.Optional;

/** Supplies the service that this machine should announce. */
@FunctionalInterface
public interface ServiceOffer {
    /** The service for this network and machine; empty to leave the current announcement as it is. */
    Optional<Service> on(AgentView view);
}
