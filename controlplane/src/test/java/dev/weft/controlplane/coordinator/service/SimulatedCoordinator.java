package dev.weft.controlplane.coordinator.service;

import dev.weft.controlplane.coordinator.service.core.CoordinatorCore;
import dev.weft.controlplane.coordinator.service.core.Effects;
import dev.weft.controlplane.coordinator.service.core.HeartbeatTimes;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.time.Loops;
import dev.weft.controlplane.time.Moment;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A coordinator in virtual time, with a store that a test may copy, empty or fill up. */
public final class SimulatedCoordinator {
    /** The key fingerprint that its certificate would have. */
    public static final String TLS_KEY = "sha256//AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=";

    public static final String READER = "reader";

    private static final NodeId NOBODY = new NodeId(0, 0);

    private final NetworkId network;
    private final Crypto crypto;
    private final Random random;
    private final byte[] secret = new byte[32];
    private List<Entry> stored = new ArrayList<>();
    private Map<NodeId, Effects.Saved> registrations = new HashMap<>();
    public final Loops loops = new Loops();
    private CoordinatorCore core;
    private Routes routes;

    /** Receives the coordinator's outgoing datagrams. */
    public interface Post {
        void send(InetSocketAddress to, byte[] datagram);
    }

    /** A copy of the store's contents. */
    public record Backup(List<Entry> entries, Map<NodeId, Object> registrations) {}

    public SimulatedCoordinator(NetworkId network, Crypto crypto, long seed, Moment now) {
        this.network = network;
        this.crypto = crypto;
        this.random = new Random(seed);
        start(now);
    }

    /** Starts the coordinator from its stored state. */
    public void start(Moment now) {
        Ledger ledger = new Ledger(network, crypto, NOBODY);
        ledger.load(stored);
        core = new CoordinatorCore(
                HeartbeatTimes.DEFAULT, crypto, ledger, secret, TLS_KEY, READER, registrations, random, now);
        routes = new Routes(core, HeartbeatTimes.DEFAULT, loops);
    }

    public Backup backup() {
        return new Backup(List.copyOf(stored), new HashMap<>(registrations));
    }

    /** Takes effect with the next start. */
    public void restore(Backup backup) {
        stored = new ArrayList<>(backup.entries());
        registrations = new HashMap<>();
        backup.registrations().forEach((node, saved) -> registrations.put(node, (Effects.Saved) saved));
    }

    public void fillDisk(boolean full) {
        core.setStoreFailure(full ? "the disk is full" : "");
    }

    public void checkForStall(Moment now) {
        core.checkForStall(now);
    }

    public void receive(byte[] datagram, InetSocketAddress from, Moment now) {
        core.receive(datagram, from, now);
    }

    /** Handles a request and returns the response's status and body. */
    public Map.Entry<Integer, byte[]> ask(String method, String path, String token, byte[] body, Moment now) {
        int mark = path.indexOf('?');
        Reply reply = routes.answer(
                new Request(
                        method,
                        mark < 0 ? path : path.substring(0, mark),
                        mark < 0 ? "" : path.substring(mark + 1),
                        token,
                        body),
                now);
        return Map.entry(reply.status(), reply.body().get());
    }

    public void wake(Moment now) {
        core.wake(now);
    }

    /** Carries out the pending writes and sends. */
    public void carryOut(Post post) {
        Effects.Step step = core.effects().take();
        stored.addAll(step.entries());
        step.registrations().forEach((node, saved) -> {
            if (saved.session() == 0) {
                registrations.remove(node);
            } else {
                registrations.put(node, saved);
            }
        });
        step.sends().forEach(send -> post.send(send.to(), send.datagram()));
    }

    public Ledger ledger() {
        return core.ledger();
    }

    public long count(String counter) {
        return core.effects().counters().getOrDefault(counter, 0L);
    }

    /** The node's status as a word: {@code alive}, …, {@code unknown}. */
    public String statusOf(NodeId node) {
        return core.machine(node).map(machine -> MemberList.word(machine.heard)).orElse("gone");
    }
}
