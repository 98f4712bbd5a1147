package dev.weft.simulator.scale.network;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Records traffic, accusations and status changes. */
public final class Tally {
    private final Mesh mesh;
    private final int nodes;
    private final Map<Integer, Crash> crashes = new TreeMap<>();
    private final Set<Long> falselySuspected = new HashSet<>();
    private final Set<Long> falselyDead = new HashSet<>();
    private final int[] notShownAlive;
    private long wireBytes;
    private long datagrams;
    private long falseDeadShown;

    /** The detection times of one crash. */
    public static final class Crash {
        public final long at;

        public long condemnedAt = Long.MAX_VALUE;
        /** When each node showed the crashed one as dead; 0 until it does. */
        public final long[] shownDeadAt;

        Crash(long at, int nodes) {
            this.at = at;
            this.shownDeadAt = new long[nodes];
        }
    }

    Tally(int nodes, Mesh mesh) {
        this.nodes = nodes;
        this.mesh = mesh;
        this.notShownAlive = new int[nodes];
    }

    void sent(Datagram datagram) {
        datagrams++;
        wireBytes += datagram.wireBytes();
    }

    /** Counts bytes sent outside of datagrams. */
    public void carried(long bytes) {
        wireBytes += bytes;
    }

    /** Records that a node suspects the target's current incarnation, on its own evidence. */
    public void suspects(int target, int life) {
        if (mesh.isUp(target)) {
            falselySuspected.add(((long) target << 32) + life);
        } else {
            // A suspicion is enough for the crash to count as noticed.
            crash(target);
        }
    }

    /** Records that a node declares the target's current incarnation dead. */
    public void condemns(int target, int life) {
        if (mesh.isUp(target)) {
            falselyDead.add(((long) target << 32) + life);
        } else {
            Crash crash = crash(target);
            crash.condemnedAt = Math.min(crash.condemnedAt, mesh.now());
        }
    }

    public void shows(int by, int target, Shown before, Shown after) {
        notShownAlive[target] += (after == Shown.ALIVE ? 0 : 1) - (before == Shown.ALIVE ? 0 : 1);
        if (after != Shown.DEAD) {
            return;
        }
        if (mesh.isUp(target)) {
            falseDeadShown++;
        } else {
            crash(target).shownDeadAt[by] = mesh.now();
        }
    }

    private Crash crash(int target) {
        return crashes.computeIfAbsent(target, index -> new Crash(mesh.crashedAt(index), nodes));
    }

    /** All crashes that any node has noticed. */
    public Map<Integer, Crash> crashes() {
        return crashes;
    }

    /** How many nodes show the target as anything but alive. */
    public int notShownAlive(int target) {
        return notShownAlive[target];
    }

    public long wireBytes() {
        return wireBytes;
    }

    public long datagrams() {
        return datagrams;
    }

    /** How many incarnations of running nodes were suspected. */
    public long falseSuspicions() {
        return falselySuspected.size();
    }

    /** How many incarnations of running nodes were declared dead. */
    public long falseVerdicts() {
        return falselyDead.size();
    }

    /** How often a node started to show a running node as dead. */
    public long falseDeadShown() {
        return falseDeadShown;
    }

    /** Resets the counters but keeps the statuses that nodes show. */
    public void reset() {
        wireBytes = 0;
        datagrams = 0;
        falselySuspected.clear();
        falseDeadShown = 0;
        falselyDead.clear();
    }
}
