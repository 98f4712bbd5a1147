package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.underlay.Underlay;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A machine's connection to its coordinator. Reports that the machine is alive and keeps the entries of both sides in
 * sync. It runs its own threads, retries indefinitely, and never throws because of the coordinator's behavior.
 */
public final class CoordinatorClient implements AutoCloseable {
    private static final long GOODBYE_MILLIS = 1_000;

    private final ClientLoop loop;

    private CoordinatorClient(ClientLoop loop) {
        this.loop = loop;
    }

    /** Callbacks run on one of the client's threads, one at a time and in order, and must return quickly. */
    public interface Listener {
        /**
         * Delivers unverified entries that the coordinator has and this machine lacks, in an order in which they can be
         * accepted. Entries that are not accepted are offered again.
         */
        void entries(List<Entry> entries);

        /**
         * Reports which members are alive, suspect or dead according to the heartbeats that the coordinator receives.
         * Called with the full set after every change.
         *
         * @param statuses covers only the members that report to the coordinator, or used to
         * @param asOf when the coordinator reported them, by this machine's clock
         */
        void statuses(Map<NodeId, MemberStatus> statuses, Instant asOf);

        /** Called whenever the phase or text changes. */
        void state(CoordinatorState state);
    }

    /** Starts connecting and returns immediately. */
    public static CoordinatorClient start(
            CoordinatorAddress coordinator,
            Underlay underlay,
            IdentityKeys keys,
            NetworkId network,
            LocalEntries entries,
            Listener listener) {
        Crypto crypto = new BouncyCastleCrypto();
        ClientCore core = new ClientCore(
                coordinator,
                new RegistrationClient(coordinator, keys, network, crypto, entries),
                new EntryExchange(network, entries),
                crypto,
                entries,
                new HashMap<>(),
                Entropy.secure(),
                Clock.system().now());
        return new CoordinatorClient(ClientLoop.start(new HttpsLink(coordinator, underlay), underlay, core, listener));
    }

    /**
     * Compares the entries of both sides without changing either. Takes a few seconds at most.
     *
     * @throws CoordinatorException if the coordinator is unreachable, is not the expected one, or refuses this machine
     */
    public static Preview preview(
            CoordinatorAddress coordinator,
            Underlay underlay,
            IdentityKeys keys,
            NetworkId network,
            LocalEntries entries)
            throws CoordinatorException {
        RegistrationClient registrationClient =
                new RegistrationClient(coordinator, keys, network, new BouncyCastleCrypto(), entries);
        HttpsLink link = new HttpsLink(coordinator, underlay);
        return new Previewer(coordinator, network, entries, link::ask)
                .preview(registrationClient, Clock.system().now());
    }

    /** Returns the current state. Never blocks. */
    public CoordinatorState state() {
        return loop.state();
    }

    /** Signals that this machine holds entries that the coordinator may lack. Returns immediately. */
    public void entriesChanged() {
        loop.submit(loop.core()::entriesChanged);
    }

    /**
     * Like {@link #close}, but first asks the coordinator to stop tracking this machine's liveness. Meant for a machine
     * that switches control planes. Takes one second if the coordinator does not respond.
     */
    public void leave() {
        loop.leave(GOODBYE_MILLIS);
        close();
    }

    /**
     * Stops reporting and waits until the listener is no longer called. From then on, the coordinator sees this machine
     * as silent.
     */
    @Override
    public void close() {
        loop.stop();
    }
}
