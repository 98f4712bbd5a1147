package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlane.Listener;
import dev.weft.controlplane.ControlPlane.Subscription;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.ControlPlaneStatus;
import dev.weft.controlplane.DataPath;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.GuestContact;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.TunnelProbe;
import dev.weft.controlplane.TunnelReport;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.feed.FeedStore;
import dev.weft.controlplane.feed.MemberStore;
import dev.weft.controlplane.feed.SqliteFeedStore;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.NamedEndpoint;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.ledger.plan.Plan;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.nodeplane.delivery.LanAddress;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Moment;
import dev.weft.controlplane.underlay.Translation;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The decentralized control plane: the protocol core, driven by one thread over UDP, with its ledger on disk. */
public final class NodePlane implements ControlPlane, MemberCaller {
    /** Maximum number of external entries checked in one batch. */
    private static final int MAX_TAKEN_AT_ONCE = 64;

    private static final int GUESTS_POLL_MILLIS = 25;

    private final StateFolder folder;
    private final FeedStore store;
    private final NodePlaneConfig config;
    private volatile PublicKey32 wireguardPublicKey;
    private final CurrentCore core;
    private final CoreGovernance governance;
    private volatile Set<NodeId> awareOfLeave = Set.of();
    private final Publisher publisher;
    private final Instant ranUntil;
    private volatile @Nullable TunnelVerdicts tunnelVerdicts;
    // Written under the monitor, which orders a start and a close.
    private volatile @Nullable EventLoop loop;
    private volatile boolean closed;

    private NodePlane(
            StateFolder folder,
            FeedStore store,
            NodePlaneConfig config,
            PublicKey32 wireguardPublicKey,
            CurrentCore core) {
        this.folder = folder;
        this.store = store;
        this.config = config;
        this.wireguardPublicKey = wireguardPublicKey;
        this.core = core;
        this.governance = new CoreGovernance(core, this::submit, () -> awareOfLeave);
        if (folder.isJoining()) {
            core.awaitFirstSync(() -> folder.setJoining(false));
        }
        core.keepNotesIn(folder);
        Ledger loaded = core.get().ledger();
        this.ranUntil = loaded.feeds().authors().stream()
                .flatMap(author -> loaded.feeds().head(author).stream())
                .map(loaded.times()::at)
                .max(Instant::compareTo)
                .map(newest -> Collections.min(List.of(newest, Clock.system().instant())))
                .orElse(Instant.EPOCH);
        this.publisher = new Publisher(core);
        publisher.subscribe((snapshot, events) -> governance.signDue());
    }

    /**
     * Locks the state folder and loads keys and ledger. Nothing is sent yet; {@link #snapshot} returns the state from
     * the node's last run.
     *
     * @throws ControlPlaneException when the machine is in no network, or another process works on the folder
     * @throws dev.weft.controlplane.identity.KeyFileException when a key file is missing, damaged or readable by others
     * @throws StoreException when the ledger is damaged or of another network
     */
    public static NodePlane open(Path stateFolder, NodePlaneConfig config) {
        if (!StateFolder.isEnrolled(stateFolder)) {
            throw new ControlPlaneException("this machine is not in a network yet (" + stateFolder
                    + " holds none). Create one with 'weft init', or join one with 'weft join'.");
        }
        StateFolder folder = StateFolder.lock(stateFolder, true);
        FeedStore store = null;
        try {
            Crypto crypto = new BouncyCastleCrypto();
            StateFolder.Membership membership = StateFolder.readMembership(stateFolder);
            IdentityKeys keys = IdentityKeys.load(stateFolder);
            NodeId self = NodeId.of(crypto.signingPublicKey(keys.signing()));
            StateFolder.requireFiles(stateFolder);
            FeedStore entries = Surroundings.current()
                    .edge(
                            FeedStore.class,
                            () -> new MemberStore(
                                    folder.ledgerFile(),
                                    membership.network(),
                                    LedgerLimits.MAX_ENTRY_BYTES,
                                    !folder.isReadOnly()));
            store = entries;
            Supplier<Ledger> stored =
                    () -> fill(new Ledger(membership.network(), crypto, self), entries.load(), folder.ledgerFile());
            Ledger ledger = stored.get();
            // Entries beyond a cut count as held, so an expelled node starts and reports it.
            if (ledger.feeds().heldSequence(self) == 0) {
                throw new StoreException(folder.ledgerFile() + " has no entries for the key in "
                        + stateFolder.resolve(IdentityKeys.FOLDER).resolve(IdentityKeys.SIGNING_FILE)
                        + ": the keys and the ledger belong to different nodes. Restore both from the same backup.");
            }
            PublicKey32 controlKey = crypto.agreementPublicKey(keys.control());
            if (ledger.record(self)
                    .filter(own -> !own.controlKey().equals(controlKey))
                    .isPresent()) {
                throw new StoreException(
                        stateFolder.resolve(IdentityKeys.FOLDER).resolve(IdentityKeys.CONTROL_FILE)
                                + " is not the key that this machine joined with. " + SqliteFeedStore.MEMBERS_REMEDY);
            }
            RandomGenerator random = Entropy.secure();
            NodeCore core = new NodeCore(config.core(), crypto, keys, ledger, membership.contacts(), random);
            core.verifyAheadWith(SignatureChecks.onSpareProcessors(crypto));
            return new NodePlane(
                    folder, store, config, crypto.agreementPublicKey(keys.wireguard()), new CurrentCore(core, stored));
        } catch (RuntimeException e) {
            if (store != null) {
                store.close();
            }
            folder.close();
            throw e;
        }
    }

    private static Ledger fill(Ledger ledger, List<Entry> entries, Path file) {
        StoredEntries.fill(ledger, entries).ifPresent(misfit -> {
            throw new StoreException((misfit.verdict().isEarly()
                            ? file + " lacks entries that " + misfit.entry() + " builds on"
                            : file + " holds an entry that is not allowed (" + misfit.entry() + ": "
                                    + misfit.verdict().word() + ")")
                    + ". " + SqliteFeedStore.MEMBERS_REMEDY);
        });
        return ledger;
    }

    /** Sends and receives through a translator from now on. It has no effect before the start. */
    public void setTranslation(Translation translation) {
        if (loop != null) {
            loop.setTranslation(translation);
        }
    }

    /** The ledger as it was loaded, for those who only look at a state folder. */
    public LedgerCopy storedLedger() {
        requireUnstarted();
        return core.get().ledger().copy();
    }

    private void requireUnstarted() {
        if (loop != null) {
            throw new IllegalStateException("the ledger of a running node belongs to its loop");
        }
    }

    /** Verifies every stored signature, which {@link #open} does not, and returns an entry with a false one. */
    public Optional<Entry> forgedEntry() {
        requireUnstarted();
        Crypto crypto = new BouncyCastleCrypto();
        return store.load().stream()
                .filter(entry -> !StoredEntries.isGenuine(entry, crypto))
                .findFirst();
    }

    /** The folder that this node has locked. */
    public Path stateFolder() {
        return folder.path();
    }

    /** The public half of the key that WireGuard's interface uses. */
    public PublicKey32 wireguardPublicKey() {
        return wireguardPublicKey;
    }

    /**
     * A new key for WireGuard's interface; its private half is in the file already.
     *
     * @param undo restores the previous key in the file
     */
    public record KeyChange(PublicKey32 before, PublicKey32 after, Runnable undo) {}

    /**
     * Generates a new WireGuard key and overwrites the key file. A node that crashes after this uses and announces the
     * new key on restart, so the used and announced keys never differ for long. Nothing is announced yet.
     *
     * @throws dev.weft.controlplane.identity.KeyFileException when the file cannot be read or written
     */
    public KeyChange changeWireguardKey() {
        Crypto crypto = new BouncyCastleCrypto();
        PrivateKey32 before = IdentityKeys.load(folder.path()).wireguard();
        PrivateKey32 after = PrivateKey32.random(Entropy.secure());
        IdentityKeys.replaceWireguard(folder.path(), after);
        wireguardPublicKey = crypto.agreementPublicKey(after);
        return new KeyChange(crypto.agreementPublicKey(before), wireguardPublicKey, () -> useWireguardKeyAgain(before));
    }

    private void useWireguardKeyAgain(PrivateKey32 before) {
        IdentityKeys.replaceWireguard(folder.path(), before);
        wireguardPublicKey = new BouncyCastleCrypto().agreementPublicKey(before);
    }

    /**
     * Binds the UDP port and starts the protocol.
     *
     * @throws ControlPlaneException when the port is taken
     */
    public void start(LocalFacts facts) {
        checkSize(facts);
        startWith(port -> facts);
    }

    /**
     * The same for facts that name the port, which the system chooses if the configured one is 0.
     *
     * @param factsAtPort must not fail, and must return facts that {@link #fits fit}
     * @return the port
     */
    public synchronized int startWith(IntFunction<LocalFacts> factsAtPort) {
        if (loop != null || closed) {
            throw new IllegalStateException("already started or closed");
        }
        EventLoop started = new EventLoop(UdpSockets.bind(config.listen()), core, store, publisher);
        loop = started;
        started.start(factsAtPort.apply(started.port()));
        return started.port();
    }

    /**
     * Completes with the reason if this node cannot continue, for example because its store cannot be read. Its
     * published state goes stale from then on.
     *
     * @throws IllegalStateException before {@link #start}
     */
    public CompletableFuture<String> failure() {
        if (loop == null) {
            throw new IllegalStateException("not started");
        }
        return loop.failure();
    }

    /** Whether the facts fit into one entry; they may each be within their limits and still be too large together. */
    public static boolean fits(LocalFacts facts) {
        return entryBytes(facts) <= LedgerLimits.MAX_ENTRY_BYTES;
    }

    private static int entryBytes(LocalFacts facts) {
        return EventCodec.encode(Announced.of(facts)).length + Entry.MAX_OVERHEAD_BYTES;
    }

    private static void checkSize(LocalFacts facts) {
        int bytes = entryBytes(facts);
        if (bytes > LedgerLimits.MAX_ENTRY_BYTES) {
            throw new ControlPlaneException("this node's announcement takes " + bytes + " bytes, and at most "
                    + LedgerLimits.MAX_ENTRY_BYTES
                    + " are allowed: announce fewer endpoints or services, or shorter attributes");
        }
    }

    @Override
    public Snapshot snapshot() {
        return publisher.snapshot();
    }

    @Override
    public Subscription subscribe(Listener listener) {
        return publisher.subscribe(listener);
    }

    @Override
    public CompletableFuture<Snapshot> announce(LocalFacts facts) {
        try {
            checkSize(facts);
        } catch (ControlPlaneException e) {
            return CompletableFuture.failedFuture(e);
        }
        return tell(now -> core.get().announce(facts, now));
    }

    /**
     * Sets whether this node only responds, while another control plane leads and supplies entries through
     * {@link #take}. May also be called before the start.
     *
     * @return completes once the change is in effect
     */
    public CompletableFuture<Boolean> setPassive(boolean passive) {
        synchronized (this) {
            if (loop == null && !closed) {
                core.get().setPassive(passive, Clock.system().now());
                return CompletableFuture.completedFuture(passive);
            }
        }
        return submit(now -> {
            core.get().setPassive(passive, now);
            return passive;
        });
    }

    /**
     * Accepts entries from a service or a file rather than a member. They are checked like all others, in batches, so
     * that requests from members are still answered meanwhile.
     *
     * @param entries ordered so that each follows the entries it builds on
     * @return completes with the rejected entries and the reasons
     */
    public CompletableFuture<Map<Entry, Verdict>> take(List<Entry> entries) {
        CompletableFuture<Map<Entry, Verdict>> left = CompletableFuture.completedFuture(Map.of());
        for (int from = 0; from < entries.size(); from += MAX_TAKEN_AT_ONCE) {
            List<Entry> part = entries.subList(from, Math.min(entries.size(), from + MAX_TAKEN_AT_ONCE));
            left = left.thenCompose(before -> submit(now -> {
                Map<Entry, Verdict> all = new LinkedHashMap<>(before);
                all.putAll(core.get().takeFound(part, now));
                return all;
            }));
        }
        return left;
    }

    /** Reports that all entries of a service or a file have been taken, which completes a newcomer's first sync. */
    public CompletableFuture<Snapshot> tookAll() {
        return tell(now -> core.get().holdsAllOf(null));
    }

    /** The same for a coordinator, whose word on this node's own feed counts like a member's. */
    public CompletableFuture<Snapshot> agreesWithCoordinator() {
        return tell(now -> core.get().agreesWithCoordinator());
    }

    /**
     * The time of the newest entry that the last run had stored, which is its own notice if it was stopped. One that is
     * dated in the future may have come at any time up to now.
     */
    public Instant ranUntil() {
        return ranUntil;
    }

    /** Whether the latest snapshot was made while further entries were on their way. Another one follows then. */
    public boolean isAmidPull() {
        return publisher.isAmidPull();
    }

    /** As {@link #read}, for the entries that may leave this machine. */
    public <T> CompletableFuture<T> readSent(Function<FeedSet, T> reader) {
        return submit(now -> reader.apply(core.get().unsent().sentFeeds()));
    }

    /** Sets who is handed the entries that each step adds, on the core's thread. */
    public void onArrival(Consumer<List<Entry>> listener) {
        publisher.arrivals = listener;
    }

    /** Completes with whether the entries that are stored would now outlast a power cut. */
    public CompletableFuture<Boolean> syncLedger() {
        return submit(now -> {
            try {
                store.tryWrite();
                return true;
            } catch (StoreException e) {
                return false;
            }
        });
    }

    /** Runs the reader on the core's thread; it must not modify or retain any part of the ledger. */
    public <T> CompletableFuture<T> read(Function<Ledger, T> reader) {
        return submit(now -> reader.apply(core.get().ledger()));
    }

    /**
     * Replaces the members that are looked for at other endpoints than those in the ledger.
     *
     * @param stored from tokens
     * @param resolved what the DNS names of these contacts, and of any other members, stand for
     */
    public CompletableFuture<List<Contact>> setContacts(List<Contact> stored, Map<NodeId, List<Endpoint>> resolved) {
        return submit(now -> {
            List<Contact> contacts = contacts(core.get().ledger(), stored, resolved);
            core.get().setContacts(contacts, now);
            return contacts;
        });
    }

    /** The stored contacts and the members with further endpoints, which go first. */
    public static List<Contact> contacts(Ledger ledger, List<Contact> stored, Map<NodeId, List<Endpoint>> resolved) {
        Map<NodeId, Contact> all = new LinkedHashMap<>();
        stored.forEach(contact -> all.put(contact.node(), contact));
        resolved.forEach((node, endpoints) -> {
            ledger.record(node)
                    .ifPresent(record -> all.putIfAbsent(node, new Contact(node, record.controlKey(), List.of())));
            all.computeIfPresent(node, (same, contact) -> contact.preferring(endpoints));
        });
        return List.copyOf(all.values());
    }

    /** See {@code LanSearch#searchOn}. Returns immediately. */
    public void searchOn(List<LanAddress> addresses, BiConsumer<NodeId, List<Endpoint>> found) {
        tell(now -> {
            Objects.requireNonNull(loop).receiveBeaconsOn(addresses);
            core.get().lan().searchOn(addresses, found);
        });
    }

    @Override
    public void callAt(List<Endpoint> endpoints) {
        tell(now -> core.get().callAt(endpoints, now));
    }

    @Override
    public CompletableFuture<List<NamedEndpoint>> takeDueNames() {
        return submit(now -> core.get().successors().takeDueNames());
    }

    @Override
    public CompletableFuture<List<Endpoint>> takeSources(NodeId member) {
        return submit(now -> core.get().sources().take(member));
    }

    @Override
    public void call(NodeId member, List<Endpoint> candidates) {
        tell(now -> core.get().call(member, candidates, now));
    }

    /** The keys of this node, from its state folder. */
    public IdentityKeys keys() {
        return IdentityKeys.load(folder.path());
    }

    @Override
    public void see(DataPath path) {
        tell(now -> core.get().see(path, now));
    }

    @Override
    public Map<NodeId, TunnelProbe> tunnelProbes() {
        return publisher.tunnelProbes();
    }

    @Override
    public CompletableFuture<Map<NodeId, TunnelReport>> surveyTunnels() {
        TunnelVerdicts own = tunnelVerdicts;
        CompletableFuture<?> judged = own == null ? CompletableFuture.completedFuture(null) : own.fetch();
        return judged.thenCompose(
                _ -> submit(now -> core.get().reachability().survey(core.get().self(), now)));
    }

    @Override
    public void reportTunnels(Supplier<TunnelReport> verdicts) {
        TunnelVerdicts own = new TunnelVerdicts(
                verdicts,
                report -> tell(now -> core.get().reachability().survey().judged(report, now.millis())));
        tell(now -> {
            tunnelVerdicts = own;
            core.get().reachability().survey().answerFrom(own::fetch);
        });
    }

    @Override
    public void reportGuests(Supplier<Map<PublicKey32, GuestContact>> contacts) {
        tell(now -> core.get().reachability().guests().answerFrom(contacts));
    }

    @Override
    public CompletableFuture<Map<PublicKey32, GuestContact>> surveyGuests() {
        return surveyGuests(true);
    }

    private CompletableFuture<Map<PublicKey32, GuestContact>> surveyGuests(boolean mayAsk) {
        return submit(now -> core.get().reachability().surveyGuests(mayAsk, now))
                .thenCompose(known -> {
                    if (!known.isAwaited()) {
                        return CompletableFuture.completedFuture(known.contacts());
                    }
                    CompletableFuture<Boolean> later = new CompletableFuture<>();
                    Surroundings.current().after(GUESTS_POLL_MILLIS, () -> later.complete(false));
                    return later.thenCompose(this::surveyGuests);
                });
    }

    @Override
    public Set<NodeId> closedPorts() {
        return publisher.closedPorts();
    }

    @Override
    public List<NodeId> namesakes() {
        return publisher.namesakes();
    }

    @Override
    public CompletableFuture<String> invite(InviteRequest request) {
        return submit(now -> core.get().invite(request, now));
    }

    @Override
    public CompletableFuture<Integer> withdrawInvite(String name) {
        return governance.commit(new TrustChange.Withdraw(name)).thenApply(Plan::staying);
    }

    @Override
    public CompletableFuture<Snapshot> revoke(NodeId node, OptionalLong cut) {
        return revoke(node, cut, Set.of(), Set.of());
    }

    @Override
    public CompletableFuture<Readmissions> readmissions(NodeId node, OptionalLong cut) {
        return governance.readmissions(node, cut);
    }

    @Override
    public CompletableFuture<Snapshot> revoke(NodeId node, OptionalLong cut, Set<NodeId> members, Set<String> invites) {
        Map<NodeId, String> restored = members.stream().collect(Collectors.toMap(id -> id, NodeId::shortText));
        TrustChange revocation = new TrustChange.Revoke(node, cut, new Readmissions(restored, invites, Set.of()));
        return governance
                .sign(revocation)
                .thenCompose(view -> governance.sign(new TrustChange.WithdrawAll(node, invites)))
                .thenApply(view -> snapshot());
    }

    @Override
    public CompletableFuture<Snapshot> signRules(String text, long trialMillis) {
        return governance
                .sign(new TrustChange.SignRules(text, trialMillis, false))
                .thenApply(plan -> snapshot());
    }

    @Override
    public Governance governance() {
        return governance;
    }

    @Override
    public CompletableFuture<Snapshot> leave() {
        EventLoop running = loop();
        if (running == null) {
            return CompletableFuture.failedFuture(notRunning());
        }
        return submit(now -> {
                    core.get().leave(now);
                    return running;
                })
                .thenCompose(EventLoop::gone)
                .thenApply(_ -> {
                    // The core no longer changes.
                    awareOfLeave = core.get().awareOfLeave();
                    return snapshot();
                });
    }

    @Override
    public CompletableFuture<LedgerCopy> ledger() {
        return submit(now -> core.get().ledger().copy());
    }

    @Override
    public ControlPlaneStatus status() {
        return publisher.status();
    }

    private <T> CompletableFuture<T> submit(EventLoop.Command<T> command) {
        EventLoop running = loop();
        return running == null ? CompletableFuture.failedFuture(notRunning()) : running.submit(command);
    }

    /** Completes with the snapshot that shows the command's effect. */
    private CompletableFuture<Snapshot> tell(Consumer<Moment> command) {
        return submit(now -> {
                    command.accept(now);
                    return publisher;
                })
                .thenApply(Publisher::snapshot);
    }

    private @Nullable EventLoop loop() {
        return closed ? null : loop;
    }

    private static ControlPlaneException notRunning() {
        return new ControlPlaneException("the control plane is not running");
    }

    @Override
    public void close() {
        EventLoop running;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            running = loop;
        }
        if (running != null) {
            running.stop();
        }
        store.close();
        folder.close();
    }
}
