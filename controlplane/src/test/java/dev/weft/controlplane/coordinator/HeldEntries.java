package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.Ledger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A machine's ledger and the statuses that its client received, for tests with real sockets. */
final class HeldEntries implements LocalEntries, CoordinatorClient.Listener {
    final Author author;
    volatile boolean isBroken;
    private final Ledger ledger;
    private volatile Map<NodeId, MemberStatus> statuses = Map.of();

    HeldEntries(Author author, NetworkId network, List<Entry> known) {
        this.author = author;
        this.ledger = new Ledger(network, author.crypto, author.id);
        entries(known);
        entries(author.feed);
    }

    @Override
    public synchronized <T> T read(Function<FeedSet, T> reader) {
        if (isBroken) {
            throw new IllegalStateException("planted");
        }
        return reader.apply(ledger.feeds());
    }

    @Override
    public synchronized void entries(List<Entry> entries) {
        SimulatedMachine.offer(ledger, entries);
    }

    @Override
    public void statuses(Map<NodeId, MemberStatus> all, Instant asOf) {
        statuses = all;
    }

    @Override
    public void state(CoordinatorState state) {
        // The state is also available from the client.
    }

    Map<NodeId, MemberStatus> statuses() {
        return statuses;
    }
}
