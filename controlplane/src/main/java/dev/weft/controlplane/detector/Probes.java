package dev.weft.controlplane.detector;

import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The probes in progress, at most one per member; see the first table in {@link FailureDetector}. */
final class Probes {
    private final DetectorConfig config;
    private final Membership members;
    private final DetectorActions actions;
    private final RandomGenerator random;
    private final LocalHealth health;
    private final Strain strain;
    private final StartupGrace grace;
    private final RoundTripTimes roundTrips;
    private final Map<NodeId, Probe> open = new TreeMap<>();
    /** Recent probes that ended without a direct response, which may still arrive. */
    private final Map<NodeId, Probe> unanswered = new LruMap<>(DetectorConfig.MAX_PROBES);

    Probes(
            DetectorConfig config,
            Membership members,
            DetectorActions actions,
            RandomGenerator random,
            LocalHealth health,
            Strain strain,
            StartupGrace grace) {
        this.config = config;
        this.members = members;
        this.actions = actions;
        this.random = random;
        this.health = health;
        this.strain = strain;
        this.grace = grace;
        this.roundTrips = new RoundTripTimes(config);
    }

    /** Starts a probe, unless the target is already being probed or the limit is reached. */
    void begin(NodeId target, long now) {
        if (!open.containsKey(target)) {
            open(target, now, false);
        }
    }

    /**
     * Starts a probe that only checks whether this node can reach the target. Enough others have accused it, so this
     * node will not. No helpers are needed, and poor local health does not extend the timeout, because a mistake harms
     * no other member. A probe already in progress becomes a check.
     */
    void check(NodeId target, long now) {
        if (open.containsKey(target)) {
            hurry(target, now);
        } else {
            open(target, now, true);
        }
    }

    /** Starts a check without repeats, unless the target is already being probed. */
    void checkBriefly(NodeId target, long now) {
        if (!open.containsKey(target) && open.size() < DetectorConfig.MAX_PROBES) {
            Probe probe = newProbe(target, now, true);
            probe.isBrief = true;
            send(target, probe, now);
        }
    }

    private void open(NodeId target, long now, boolean check) {
        if (open.size() < DetectorConfig.MAX_PROBES) {
            send(target, newProbe(target, now, check), now);
        }
    }

    /**
     * Starts a probe for a roll call, in place of any other. The roll call limits their number itself.
     *
     * @param check whether it goes without helpers
     */
    void call(NodeId target, boolean check, long now) {
        Probe probe = newProbe(target, now, check);
        probe.isCall = true;
        send(target, probe, now);
    }

    private Probe newProbe(NodeId target, long now, boolean check) {
        return new Probe(random.nextLong() >>> Integer.SIZE, now, lifeOf(target), check);
    }

    private void send(NodeId target, Probe probe, long now) {
        probe.deadline = now + directMillis(target, probe, now);
        open.put(target, probe);
        if (open.size() >= DetectorConfig.MANY_FAILURES) {
            // Many checks at once mean a partition, where repeats are futile, and a mistaken check harms no other
            // member.
            open.values().forEach(each -> each.isBrief |= each.isCheck);
        }
        if (probe.isCheck && !probe.isBrief && !probe.isCall && unanswered.containsKey(target)) {
            // The same pings at even intervals, or all members could miss the moment between two stalls together.
            long millis = directMillis(target, probe, now) + indirectMillis(target, probe, now);
            probe.goIndirect(now, millis, config.pingRepeats() + 1);
        }
        actions.ping(target, probe.id, false);
    }

    /**
     * Turns a probe in progress into a check, so that it leads to no accusation and takes no longer than a check would.
     */
    void hurry(NodeId target, long now) {
        Probe probe = open.get(target);
        if (probe == null || probe.isCheck || probe.isCall) {
            return;
        }
        probe.isCheck = true;
        probe.isBrief = open.size() >= DetectorConfig.MANY_FAILURES;
        if (!probe.indirect) {
            probe.deadline = Math.min(probe.deadline, now + directMillis(target, probe, now));
        } else if (probe.deadline > now + indirectMillis(target, probe, now)) {
            goIndirect(target, probe, now);
        }
    }

    private @Nullable Incarnation lifeOf(NodeId target) {
        return members.incarnation(target).orElse(null);
    }

    private long directMillis(NodeId target, Probe probe, long now) {
        return stretched(roundTrips.timeoutMillis(target), probe, now);
    }

    private long indirectMillis(NodeId target, Probe probe, long now) {
        // Without helpers or repeats, only the answer to the second ping is awaited.
        return probe.isBrief
                ? Math.max(config.indirectTimeoutMillis(), roundTrips.timeoutMillis(target))
                : stretched(roundTrips.indirectTimeoutMillis(target), probe, now);
    }

    private long stretched(long millis, Probe probe, long now) {
        return probe.isCheck || probe.isCall ? millis : Math.max(health.scale(millis), millis * strain.patience(now));
    }

    boolean isCalling(NodeId target) {
        Probe probe = open.get(target);
        return probe != null && probe.isCall;
    }

    boolean isOpen(NodeId target, long probeId) {
        Probe probe = open.get(target);
        return probe != null && probe.id == probeId;
    }

    /** Ends the probe on a direct response from the target. Returns false if the probe is no longer open. */
    boolean acknowledged(NodeId target, long probeId, long now) {
        Probe probe = open.get(target);
        if (probe == null || probe.id != probeId) {
            learnFromLate(target, probeId, now);
            return false;
        }
        open.remove(target);
        health.better();
        if (probe.isRepeated || now > probe.deadline) { // the response may have waited while this node was stalled
            roundTrips.late(target, now - probe.startedAt);
        } else {
            roundTrips.sample(target, now - probe.startedAt);
        }
        return true;
    }

    /** Ends the probe on a response through a helper; the direct response may still be in transit. */
    boolean acknowledgedByHelper(NodeId target, long probeId, long now) {
        Probe probe = open.get(target);
        if (probe == null || probe.id != probeId) {
            // Learn the latency through helpers: if the direct path is broken, there is no other way to measure it.
            learnFromLate(target, probeId, now);
            return false;
        }
        open.remove(target);
        unanswered.put(target, probe);
        health.better();
        return true;
    }

    private void learnFromLate(NodeId target, long probeId, long now) {
        Probe probe = unanswered.get(target);
        if (probe != null && probe.id == probeId) {
            unanswered.remove(target);
            roundTrips.late(target, now - probe.startedAt);
        }
    }

    void heardFrom(NodeId target) {
        Probe probe = open.get(target);
        if (probe != null) {
            probe.heard = true;
        }
    }

    void nacked(NodeId target, long probeId) {
        Probe probe = open.get(target);
        if (probe != null && probe.id == probeId && probe.unheardHelpers > 0) {
            probe.unheardHelpers--;
        }
    }

    /** A refusal may be forged, so it only speeds up the probe. */
    void refused(NodeId target, long now) {
        Probe probe = open.get(target);
        if (probe == null) {
            return;
        }
        if (!probe.indirect) {
            goIndirect(target, probe, now);
        }
        askHelpers(target, probe, now);
        probe.refused = true;
        probe.deadline = Math.min(probe.deadline, now + roundTrips.refusedTimeoutMillis(target));
    }

    /** After this node was cut off, gives every open probe a new ping and a fresh direct timeout. */
    void resume(long now) {
        open.values().forEach(probe -> probe.wasResumed = false);
        resumeAfterStall(now);
    }

    /** The same after a stall, but with one such ping for each probe: an overloaded node stalls again and again. */
    void resumeAfterStall(long now) {
        open.forEach((target, probe) -> {
            if (probe.wasResumed && (probe.isCall || probe.isBrief)) {
                return; // so many probes themselves keep this node busy, and would never end
            }
            probe.resume(now, directMillis(target, probe, now));
            if (!probe.wasResumed) {
                probe.wasResumed = true;
                actions.ping(target, probe.id, false);
            }
        });
    }

    /** Runs any work that is due, and returns the probes that ended without a response. */
    Map<NodeId, Probe> advance(long now) {
        Map<NodeId, Probe> failed = new TreeMap<>();
        for (Map.Entry<NodeId, Probe> entry : open.entrySet()) {
            Probe probe = entry.getValue();
            NodeId target = entry.getKey();
            if (now >= probe.deadline) {
                if (probe.indirect) {
                    // A new incarnation counts as a sign of life, even if only through an entry: the target may have
                    // been starting.
                    probe.heard |= !Objects.equals(probe.life, lifeOf(target));
                    failed.put(target, probe);
                } else {
                    goIndirect(target, probe, now);
                }
            } else if (probe.isRepeatDue(now)) {
                probe.repeated(now);
                boolean second = askHelpers(target, probe, now);
                actions.ping(target, probe.id, second);
                if (second && !probe.heard && isWorthAHandshake(target, now)) {
                    actions.pingThroughIdleTunnel(target, probe.id);
                }
            }
        }
        open.keySet().removeAll(failed.keySet());
        unanswered.putAll(failed);
        return failed;
    }

    /** Not for a newcomer, nor under load for a target that has merely been slow so far. */
    private boolean isWorthAHandshake(NodeId target, long now) {
        boolean isCalm = health.score() == 0 && strain.patience(now) == 1;
        return !grace.isNewcomer(target, now) && (isCalm || unanswered.containsKey(target));
    }

    private void goIndirect(NodeId target, Probe probe, long now) {
        // A roll call probes twice, so half of the repeats are enough.
        int repeats = probe.isCall ? (config.pingRepeats() + 1) / 2 : config.pingRepeats();
        probe.goIndirect(now, indirectMillis(target, probe, now), probe.isBrief ? 0 : repeats);
        boolean last = config.pingRepeats() == 0;
        actions.ping(target, probe.id, last);
        if (last) {
            askHelpers(target, probe, now);
        }
    }

    /** Asks helpers, at most once per probe. Returns whether this call did so. */
    private boolean askHelpers(NodeId target, Probe probe, long now) {
        if (probe.hasAsked() || probe.isCheck) {
            return false;
        }
        probe.askedAt = now;
        // Without any helper, two members with a broken link between them would accuse each other for ever.
        boolean hasUnmetered = members.unmetered().stream().anyMatch(helper -> !helper.equals(target));
        List<NodeId> helpers =
                Shuffle.some(hasUnmetered ? members.unmetered() : members.present(), config.helpers() + 1, random)
                        .stream()
                        .filter(helper -> !helper.equals(target))
                        .limit(config.helpers())
                        .toList();
        probe.askedHelpers = helpers.size();
        probe.unheardHelpers = helpers.size();
        helpers.forEach(helper -> actions.askToPing(helper, target, probe.id));
        return true;
    }

    void forget(NodeId target) {
        open.remove(target);
    }

    void clear() {
        open.clear();
        unanswered.clear();
    }

    long nextMillis() {
        long next = Long.MAX_VALUE;
        for (Probe probe : open.values()) {
            next = Math.min(next, probe.nextWakeMillis());
        }
        return next;
    }
}
