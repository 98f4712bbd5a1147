package dev.weft.simulator.mesh;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.nodeplane.StoredEntries;
import dev.weft.controlplane.nodeplane.core.NodeCore;
import dev.weft.controlplane.nodeplane.core.Phase;
import dev.weft.controlplane.nodeplane.step.CoreConfig;
import dev.weft.controlplane.nodeplane.wire.MaskedDatagrams;
import dev.weft.controlplane.time.Moment;
import dev.weft.simulator.engine.SimulatedDisk;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One machine: keys, a disk, a clock, and a core while its process runs. */
public final class SimulatedNode {
    public final int index;
    final String name;
    public final NodeId id;
    public final SimulatedDisk disk;
    /** The token that the node joined with; null for the founder. */
    final @Nullable InviteToken token;

    public InetSocketAddress address;
    /** Whether another control plane leads from the start. */
    public boolean startsPassive;

    /** Whether the node was told to leave. */
    boolean leaving;
    /** Whether the node is permanently down. */
    boolean isScrapped;

    /** Whether this is a temporary copy of another node. */
    final boolean isClone;

    /** The node was restored from an old disk or cloned, so it may have reused a sequence number. */
    boolean mayFork;

    /** Whether the node has ever turned malicious. */
    boolean isTraitor;

    /** The number of a traitor's last entry from before it became one. */
    long lastGenuine;

    /** Acts in the node's name from its betrayal until the faults heal. */
    @Nullable
    Traitor traitor;

    /** Fixed services to announce instead of the generated ones. */
    public List<Service> services = List.of();

    /** Whether it announces this version's level. Otherwise it stands for an agent that knows no outages. */
    public boolean announcesLevel;

    /** Whether the host answers for a process that is gone. */
    public boolean hostIsUp = true;
    /** The state of the disk at the next restart. */
    Detail lastLoss = Detail.RESTART_WITH_INTACT_DISK;
    /** Until this time, an on-path attacker reports the node's port as closed. */
    long deniedUntil;

    /** How far its clock is off. */
    public long clockOffsetMillis;

    /** Until this time the process is paused or busy, and input is queued. */
    long busyUntil;

    /** The processing time per event. */
    long slowMillis;

    /** Input queued in the socket. */
    final Queue<Runnable> waiting = new ArrayDeque<>();

    boolean drainPlanned;
    boolean stepPending;

    long bootedAt;

    /** When the node last started, moved, or resumed after a pause. */
    long calmSince;

    /** The time of the next check on whether the core is due to be woken. */
    long wakePlannedAt = Long.MAX_VALUE;

    long lastWakeAt;
    int wakesAtOnce;

    /** Invalidates wake-ups that belong to an earlier run or have been rescheduled. */
    public long wakeToken;

    /** Distinguishes successive runs of the process. */
    int run;

    /** The last of its own entries that a datagram may have carried. */
    long sentSequence;

    private final Crypto crypto;
    private final IdentityKeys keys;
    private final NetworkId network;
    private final Set<TrustChange> asked = new HashSet<>();
    private int announcements;
    private @Nullable NodeCore core;

    public SimulatedNode(
            int index, Crypto crypto, IdentityKeys keys, Entry first, NetworkId network, @Nullable InviteToken token) {
        this(index, "node" + index, crypto, keys, first.author(), network, token, new SimulatedDisk(), false);
        disk.append(List.of(first), true);
    }

    private SimulatedNode(
            int index,
            String name,
            Crypto crypto,
            IdentityKeys keys,
            NodeId id,
            NetworkId network,
            @Nullable InviteToken token,
            SimulatedDisk disk,
            boolean isClone) {
        this.index = index;
        this.name = name;
        this.crypto = crypto;
        this.keys = keys;
        this.network = network;
        this.token = token;
        this.id = id;
        this.address = addressOf(index);
        this.disk = disk;
        this.isClone = isClone;
        this.mayFork = isClone;
    }

    /** A copy of this machine, keys and disk and all. */
    public SimulatedNode copyAs(int copyIndex) {
        mayFork = true;
        return new SimulatedNode(copyIndex, name, crypto, keys, id, network, token, disk.copy(), true);
    }

    public static InetSocketAddress addressOf(int number) {
        return Endpoint.parse("198.18." + (number >> 8) + "." + (number & 255) + ":51821")
                .toSocketAddress();
    }

    public boolean isRunning() {
        return core != null;
    }

    /** Whether the node is running, and neither starting nor leaving. */
    boolean isInRunningPhase() {
        return core != null && core.phase() == Phase.RUNNING;
    }

    public NodeCore core() {
        NodeCore running = core;
        if (running == null) {
            throw new IllegalStateException("node " + index + " is down");
        }
        return running;
    }

    public void boot(CoreConfig config, Moment now, RandomGenerator random) {
        List<Contact> contacts = token == null ? List.of() : token.contacts();
        NodeCore started = new NodeCore(config, crypto, keys, loadLedger(), contacts, random);
        core = started;
        run++;
        asked.clear();
        started.setPassive(startsPassive, now);
        started.start(facts(), now);
    }

    /** Repeats the removals of a removed machine, which the runtime plans on another thread. */
    public void signDue(Moment now) {
        for (TrustChange change : core().dueChanges()) {
            if (!(change instanceof TrustChange.Retire) && asked.add(change)) {
                try {
                    core().sign(change, now);
                } catch (ControlPlaneException refusal) {
                    // The runtime logs it, and tries again at the next start.
                }
            }
        }
    }

    public Ledger loadLedger() {
        Ledger ledger = new Ledger(network, crypto, id);
        StoredEntries.fill(ledger, disk.open()).ifPresent(misfit -> {
            throw new AssertionError("node" + index + " cannot load " + misfit);
        });
        return ledger;
    }

    byte[] unmask(byte[] datagram) {
        return MaskedDatagrams.strip(crypto, crypto.agreementPublicKey(keys.control()), datagram);
    }

    public IdentityKeys keys() {
        return keys;
    }

    public void halt() {
        core = null;
        wakeToken++;
        wakePlannedAt = Long.MAX_VALUE;
        waiting.clear();
        busyUntil = 0;
        slowMillis = 0;
        stepPending = false;
    }

    /** Makes the next facts differ from the previous ones. */
    public void changeFacts() {
        announcements++;
    }

    public LocalFacts facts() {
        return new LocalFacts(
                name,
                crypto.agreementPublicKey(keys.wireguard()),
                List.of(new Endpoint(address.getAddress(), 51820)),
                List.of(Endpoint.of(address)),
                services.isEmpty() ? generatedServices() : services);
    }

    private List<Service> generatedServices() {
        List<Service> generated = new ArrayList<>();
        if (announcesLevel) {
            generated.add(new Service(
                    Service.MESH, 51_820, Map.of(FeatureLevel.ATTRIBUTE, Integer.toString(FeatureLevel.CURRENT))));
        }
        if (announcements > 0) {
            generated.add(new Service("web", 1 + announcements % 60_000, Map.of()));
        }
        return generated;
    }
}
