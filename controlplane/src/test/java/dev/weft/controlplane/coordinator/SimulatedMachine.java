package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.coordinator.service.SimulatedCoordinator;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Author;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.time.Moment;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;

/** A machine in virtual time: the client's core, and a ledger for the entries it fetches. */
final class SimulatedMachine implements LocalEntries {
    final Author author;
    final Ledger ledger;
    final InetSocketAddress address;
    final List<CoordinatorState> states = new ArrayList<>();
    Map<NodeId, MemberStatus> statuses = new TreeMap<>();
    ClientCore core;
    boolean isRunning = true;
    /** When the response to the current request arrives. */
    long answerAt = Long.MAX_VALUE;

    Outgoing.Answer answer = Outgoing.Answer.none(Outgoing.Failure.UNREACHABLE, "");

    private final CoordinatorAddress coordinator =
            new CoordinatorAddress("coordinator.example", 51825, SimulatedCoordinator.TLS_KEY);
    private final NetworkId network;
    private final Random random;

    SimulatedMachine(Author author, NetworkId network, int number, Moment now) {
        this.author = author;
        this.network = network;
        this.ledger = new Ledger(network, author.crypto, author.id);
        this.address = InetSocketAddress.createUnresolved("machine" + number, 1);
        this.random = new Random(number);
        this.core = start(now);
    }

    ClientCore start(Moment now) {
        core = new ClientCore(
                coordinator,
                new RegistrationClient(coordinator, author.keys, network, author.crypto, this),
                new EntryExchange(network, this),
                author.crypto,
                this,
                new TreeMap<>(),
                random,
                now);
        answerAt = Long.MAX_VALUE;
        return core;
    }

    @Override
    public <T> T read(Function<FeedSet, T> reader) {
        return reader.apply(ledger.feeds());
    }

    /** Adds the valid entries to the ledger. */
    void take(List<Entry> entries) {
        offer(ledger, entries);
    }

    /** Offers entries that may be out of order, repeating until no more are accepted. */
    static void offer(Ledger ledger, List<Entry> entries) {
        List<Entry> left = new ArrayList<>(entries);
        int before;
        do {
            before = left.size();
            left.removeIf(entry -> {
                Verdict verdict = ledger.offer(entry);
                return verdict.isTaken() || verdict == Verdict.DUPLICATE;
            });
        } while (left.size() < before);
    }

    /** Writes a new announcement. */
    Entry announce(String name, Moment now) {
        Entry entry = author.announce(name);
        take(List.of(entry));
        core.entriesChanged(now);
        return entry;
    }

    CoordinatorState state() {
        return core.state();
    }

    NodeId id() {
        return author.id;
    }
}
