package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.SodiumCrypto;
import dev.weft.controlplane.time.SystemTime;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A machine's connection to its coordinator: reports that the machine is alive, and keeps the entries of both in step.
 * It has threads of its own, tries again by itself as long as it takes, and never throws because of what the
 * coordinator does.
 */
public final class CoordinatorClient implements AutoCloseable {
    private static final long GOODBYE_MILLIS = 1_000;

    private final ClientLoop loop;

    private CoordinatorClient(ClientLoop loop) {
        this.loop = loop;
    }

    /** Called on one thread of the client, one at a time and in order; returns soon. */
    public interface Listener {
        /**
         * Entries that the coordinator has and this machine lacks, in an order in which they can be taken. Nobody has
         * checked them. What is not taken is offered again.
         */
        void entries(List<Entry> entries);

        /**
         * Who is alive, suspect or dead by the heartbeats that the coordinator gets; after every change, and all at
         * once.
         *
         * @param statuses of those that report to it, or did; it has no opinion of others
         * @param asOf when it said so, by this machine's clock
         */
        void statuses(Map<NodeId, MemberStatus> statuses, Instant asOf);

        /** After every change of phase or text. */
        void state(CoordinatorState state);
    }

    /** Begins to connect, and returns at once. */
    public static CoordinatorClient start(
            CoordinatorAddress coordinator,
            IdentityKeys keys,
            NetworkId network,
            LocalEntries entries,
            Listener listener) {
        Crypto crypto = SodiumCrypto.orPortable();
        ClientCore core = new ClientCore(
                coordinator,
                new RegistrationClient(coordinator, keys, network, crypto, entries),
                new EntryExchange(network, entries),
                crypto,
                entries,
                new HashMap<>(),
                Entropy.secure(),
                SystemTime.now());
        return new CoordinatorClient(ClientLoop.start(new HttpsLink(coordinator), core, listener));
    }

    /**
     * Compares, and changes nothing on either side. Takes some seconds at most.
     *
     * @throws CoordinatorException when the coordinator cannot be reached, is another one, or refuses this machine
     */
    public static Preview preview(
            CoordinatorAddress coordinator, IdentityKeys keys, NetworkId network, LocalEntries entries)
            throws CoordinatorException {
        RegistrationClient registrationClient =
                new RegistrationClient(coordinator, keys, network, SodiumCrypto.orPortable(), entries);
        HttpsLink link = new HttpsLink(coordinator);
        return new Previewer(coordinator, network, entries, link::ask).look(registrationClient, SystemTime.now());
    }

    /** How things stand; never blocks. */
    public CoordinatorState state() {
        return loop.state();
    }

    /** Says that this machine holds entries that the coordinator may lack. Returns at once. */
    public void entriesChanged() {
        loop.submit(loop.core()::entriesChanged);
    }

    /**
     * Ends like {@link #close}, but tells the coordinator first that it shall not judge this machine any more: for a
     * machine that changes its control plane. Takes a second when the coordinator does not answer.
     */
    public void leave() {
        loop.leave(GOODBYE_MILLIS);
        close();
    }

    /**
     * Stops reporting and waits until the listener is called no more. To the coordinator this machine is silent from
     * now on.
     */
    @Override
    public void close() {
        loop.stop();
    }
}
