package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.underlay.Underlay;
import dev.weft.controlplane.virtual.VirtualProcess;

/** Stands in for {@link HttpsLink}. */
final class VirtualHttps {
    private final VirtualProcess process = VirtualProcess.current();
    private final CoordinatorAddress coordinator;

    VirtualHttps(CoordinatorAddress coordinator, Underlay unused) {
        this.coordinator = coordinator;
    }

    Outgoing.Answer ask(Outgoing.Ask ask) {
        return process.surroundings()
                .ask(ask.path(), ask.token(), ask.body())
                .map(reply -> new Outgoing.Answer(reply.getKey(), reply.getValue(), Outgoing.Failure.NONE, ""))
                .orElseGet(() -> Outgoing.Answer.none(Outgoing.Failure.UNREACHABLE, "cannot reach " + coordinator));
    }
}
