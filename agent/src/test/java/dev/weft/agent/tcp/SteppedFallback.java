package dev.weft.agent.tcp;

import dev.weft.agent.path.TcpEndpoints;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** {@link Fallback} with connections that a simulator makes. */
public final class SteppedFallback {
    /** A connection to a member. */
    public interface Link extends OutgoingConnection {}

    private final Fallback fallback;

    public SteppedFallback(Function<NodeId, Link> dial, long nowMillis) {
        fallback = new Fallback(offer -> dial.apply(offer.member()), nowMillis);
    }

    public Optional<TcpEndpoints> poll(Snapshot snapshot, List<Contact> contacts, DataPath path, long nowMillis) {
        fallback.update(TcpOffer.all(snapshot, contacts), snapshot, path, nowMillis);
        return fallback.endpoints();
    }
}
