package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneStatus;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.FeedStore;
import dev.weft.controlplane.feed.SqliteFeedStore;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.NamedEndpoint;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.ledger.plan.Plan;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.nodeplane.core.Phase;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.time.Moment;
import dev.weft.controlplane.time.SystemTime;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * {@link NodePlane} without its thread and sockets: the same core, governance and state folder, driven by a test. Only
 * one thread may use it at a time.
 */
public final class SteppedPlane implements ControlPlane, MemberCaller {
    /** What lies between the planes. */
    public interface Wires {
        void send(InetSocketAddress to, byte[] datagram);

        /** Lets time pass for all planes. */
        void runUntil(BooleanSupplier condition);

        /** Lets time pass until no plane has news. */
        void settle();
    }

    private final StateFolder folder;
    private final FeedStore store;
    private final NodeCore core;
    private final CoreGovernance governance;
    private final Publisher publisher;
    private final Wires wires;
    private final Thread driver = Thread.currentThread();
    private boolean hasNews;

    public SteppedPlane(Path stateFolder, Wires wires) {
        this.wires = wires;
        Crypto crypto = new BouncyCastleCrypto();
        folder = StateFolder.lock(stateFolder);
        StateFolder.Membership membership = folder.readMembership();
        IdentityKeys keys = IdentityKeys.load(stateFolder);
        store = SqliteFeedStore.open(folder.ledgerFile(), membership.network(), LedgerLimits.MAX_ENTRY_BYTES);
        Ledger ledger = new Ledger(membership.network(), crypto, NodeId.of(crypto.signingPublicKey(keys.signing())));
        StoredEntries.fill(ledger, store.load()).ifPresent(misfit -> {
            throw new AssertionError("the stored ledger does not load: " + misfit);
        });
        core = new NodeCore(CoreConfig.DEFAULT, crypto, keys, ledger, membership.contacts(), Entropy.secure());
        if (folder.isJoining()) {
            core.awaitFirstSync();
        }
        governance = new CoreGovernance(() -> core, this::submit, core::awareOfLeave);
        publisher = new Publisher(() -> core);
    }

    public void start(LocalFacts facts) {
        core.start(facts, SystemTime.now());
        carryOut();
    }

    public void receive(byte[] datagram, InetSocketAddress from) {
        core.receive(datagram, from, SystemTime.now());
        carryOut();
    }

    public long nextWakeMillis() {
        return core.nextWakeMillis();
    }

    public void wake() {
        core.wake(SystemTime.now());
        carryOut();
    }

    /** Whether there is something for {@link #publish}. */
    public boolean hasNews() {
        return hasNews;
    }

    /** Shows what has arrived since the last call. */
    public void publish() {
        core.dueChanges()
                .forEach(change ->
                        governance.commit(change).exceptionally(refusal -> null).join());
        hasNews = false;
        publisher.publish();
        if (snapshot().standing() == Snapshot.Standing.MEMBER && folder.isJoining()) {
            folder.setJoining(false);
        }
    }

    private void carryOut() {
        Step step = core.takeStep();
        store.write(step.store(), step.prunings(), false);
        step.sends().forEach(send -> wires.send(send.address(), send.datagram()));
        hasNews |= step.viewChanged() || !step.store().isEmpty();
    }

    private <T> CompletableFuture<T> submit(EventLoop.Command<T> command) {
        try {
            Moment now = SystemTime.now();
            core.setTime(now);
            T value = command.run(now);
            carryOut();
            if (hasNews) {
                publisher.publish();
            }
            return CompletableFuture.completedFuture(value);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public Snapshot snapshot() {
        return publisher.snapshot();
    }

    @Override
    public Subscription subscribe(Listener listener) {
        Subscription subscription = publisher.subscribe(listener);
        if (!Thread.currentThread().equals(driver)) {
            // A request is about to wait for other members, and the test's thread waits for that request.
            wires.settle();
        }
        return subscription;
    }

    @Override
    public CompletableFuture<Snapshot> announce(LocalFacts facts) {
        return submit(now -> {
                    core.announce(facts, now);
                    return publisher;
                })
                .thenApply(Publisher::snapshot);
    }

    @Override
    public CompletableFuture<String> invite(InviteRequest request) {
        return submit(now -> core.invite(request, now));
    }

    @Override
    public CompletableFuture<Integer> withdrawInvite(String name) {
        return governance.commit(new TrustChange.Withdraw(name)).thenApply(Plan::staying);
    }

    @Override
    public CompletableFuture<Snapshot> revoke(NodeId node, OptionalLong cut) {
        return governance
                .sign(new TrustChange.Revoke(node, cut, Readmissions.NONE))
                .thenApply(view -> snapshot());
    }

    @Override
    public CompletableFuture<Readmissions> readmissions(NodeId node, OptionalLong cut) {
        return governance.readmissions(node, cut);
    }

    @Override
    public CompletableFuture<Snapshot> signRules(String text, long trialMillis) {
        return governance
                .sign(new TrustChange.SignRules(text, trialMillis, false))
                .thenApply(view -> snapshot());
    }

    @Override
    public void callAt(List<Endpoint> endpoints) {
        submit(now -> {
                    core.callAt(endpoints, now);
                    return endpoints;
                })
                .join();
    }

    @Override
    public CompletableFuture<List<NamedEndpoint>> takeDueNames() {
        return submit(now -> core.successors().takeDueNames());
    }

    @Override
    public void call(NodeId member, List<Endpoint> candidates) {
        core.call(member, candidates, SystemTime.now());
        carryOut();
    }

    @Override
    public CompletableFuture<List<Endpoint>> takeSources(NodeId member) {
        return submit(now -> core.sources().take(member));
    }

    @Override
    public Governance governance() {
        return governance;
    }

    @Override
    public CompletableFuture<Snapshot> leave() {
        return submit(now -> {
                    core.leave(now);
                    return publisher;
                })
                .thenApply(left -> {
                    wires.runUntil(() -> core.phase() == Phase.GONE);
                    return snapshot();
                });
    }

    @Override
    public CompletableFuture<LedgerCopy> ledger() {
        return submit(now -> core.ledger().copy());
    }

    @Override
    public ControlPlaneStatus status() {
        publisher.refreshStatus("", "");
        return publisher.status();
    }

    @Override
    public void close() {
        store.close();
        folder.close();
    }
}
