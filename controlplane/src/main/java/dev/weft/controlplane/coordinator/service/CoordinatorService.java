package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.coordinator.service.core.CoordinatorCore;
import dev.weft.controlplane.feed.AgeFile;
import dev.weft.controlplane.feed.SqliteFeedStore;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;

/** A running coordinator. */
public final class CoordinatorService implements AutoCloseable {
    private final CoordinatorFolder folder;
    private final NetworkId network;
    private final String key;
    private final ServiceLoop loop;
    private final HttpsPort https;

    private CoordinatorService(
            CoordinatorFolder folder, NetworkId network, String key, ServiceLoop loop, HttpsPort https) {
        this.folder = folder;
        this.network = network;
        this.key = key;
        this.loop = loop;
        this.https = https;
    }

    /**
     * Starts a coordinator.
     *
     * @throws StoreException if its folder cannot be used or its port is taken; the message says what to do
     */
    public static CoordinatorService start(CoordinatorSettings settings) {
        NetworkId network = CoordinatorFolder.network(settings.folder(), settings.network());
        CoordinatorFolder folder = CoordinatorFolder.lock(settings.folder());
        Stores stores = null;
        try {
            TlsIdentity tls = CoordinatorFolder.tls(settings.folder());
            Crypto crypto = new BouncyCastleCrypto();
            RandomGenerator random = Entropy.secure();
            SqliteFeedStore entries = SqliteFeedStore.open(
                    folder.ledgerFile(),
                    "Move it away: the machines send their entries again.",
                    network,
                    LedgerLimits.MAX_ENTRY_BYTES);
            RegistrationStore registrations = registrations(folder, entries);
            stores = new Stores(entries, registrations);
            // The coordinator has no feed of its own.
            Ledger ledger = new Ledger(network, crypto, NodeId.NOBODY);
            ledger.load(entries.load());
            CoordinatorCore core = new CoordinatorCore(
                    settings.times(),
                    crypto,
                    ledger,
                    tls.privateBytes(),
                    tls.name(),
                    folder.readerToken(random),
                    registrations.load(),
                    random,
                    Clock.system().now());
            stores.keep(core.age(), new AgeFile(settings.folder(), core.age(), ledger.feeds()));
            return open(settings, folder, network, tls, core, stores);
        } catch (RuntimeException e) {
            if (stores != null) {
                stores.close();
            }
            folder.close();
            throw e;
        }
    }

    private static RegistrationStore registrations(CoordinatorFolder folder, SqliteFeedStore entries) {
        try {
            return RegistrationStore.open(folder.registrationFile());
        } catch (StoreException e) {
            entries.close();
            throw e;
        }
    }

    private static CoordinatorService open(
            CoordinatorSettings settings,
            CoordinatorFolder folder,
            NetworkId network,
            TlsIdentity tls,
            CoordinatorCore core,
            Stores stores) {
        ServiceLoop loop = ServiceLoop.start(settings.listen(), core, stores);
        try {
            InetSocketAddress bound = loop.address();
            HttpsPort https =
                    HttpsPort.open(bound, tls.context(), loop, new Routes(core, settings.times(), loop.loops()));
            return new CoordinatorService(folder, network, tls.name(), loop, https);
        } catch (RuntimeException e) {
            loop.close();
            throw e;
        }
    }

    static StoreException cannotListen(String protocol, InetSocketAddress listen, IOException e) {
        String remedy = e instanceof BindException
                ? ": another program is using it (see: ss -lnp), or the address is not this machine's"
                : "";
        return new StoreException(
                "cannot listen on " + protocol + " " + listen + remedy + " (" + e.getMessage() + ")", e);
    }

    /**
     * Creates the folder and the key if they are missing, without starting the coordinator.
     *
     * @return the network and the key that machines will pin
     * @throws StoreException if the folder belongs to another network, or has no network yet and none is given
     */
    public static CoordinatorIdentity prepare(Path folder, Optional<NetworkId> network) {
        NetworkId known = CoordinatorFolder.network(folder, network);
        return new CoordinatorIdentity(known, CoordinatorFolder.tls(folder).name());
    }

    /** Whether the core responds within the given time. */
    public boolean isAlive(Duration atMost) {
        try {
            return loop.ask(now -> true).get(atMost.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public NetworkId network() {
        return network;
    }

    /** The key that machines pin: {@code sha256//…}. */
    public String key() {
        return key;
    }

    public InetSocketAddress address() {
        return https.address();
    }

    /** Completes when the coordinator stops: with the reason if it failed, otherwise with an empty string. */
    public CompletableFuture<String> ended() {
        return loop.ended();
    }

    @Override
    public void close() {
        https.close();
        loop.close();
        folder.close();
    }
}
