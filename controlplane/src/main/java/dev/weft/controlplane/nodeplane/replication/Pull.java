package dev.weft.controlplane.nodeplane.replication;

import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.wire.Message.Head;
import dev.weft.controlplane.nodeplane.wire.Message.Range;
import dev.weft.controlplane.nodeplane.wire.Message.SyncEntries;
import dev.weft.controlplane.nodeplane.wire.Message.Want;
import dev.weft.controlplane.time.Backoff;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks missing entries and the peers that are asked for them. Each author is requested from one helper, so nothing
 * arrives twice. A helper has one open request, and gets the next when its response is complete or late.
 *
 * <pre>
 *   a helper's question   becomes            when
 *   none                  asked              it is told to have something, and {@link #PERIOD_MILLIS} after the last one
 *   asked                 none               the whole answer came, or some of it and then nothing for a while
 *   asked                 asked again        nothing came within the time for an answer
 *   asked                 helper dropped     nothing came so often ({@link #MAX_TRIES}), or nothing of use; the next
 *                                            peer whose digest differs takes over
 * </pre>
 *
 * <p>Each request is derived from the ledger, so any helper can resume a pull.
 */
public final class Pull {
    /** Maximum incomplete feeds that are tracked; a later comparison finds any others. */
    public static final int MAX_TARGETS = 1_024;

    static final int MAX_HELPERS = 3;

    /**
     * The limit including peers that sent an entry with missing predecessors. Such a peer may be the only source, so it
     * is asked without waiting.
     */
    public static final int MAX_HELPERS_IN_NEED = 16;

    /** Minimum interval between requests to a helper; together with the window it bounds the incoming rate. */
    static final long PERIOD_MILLIS = 25;

    static final int MAX_TRIES = 7;

    /** Retries before the timeout starts to grow: when many nodes join at once, a peer cannot serve them all. */
    private static final int QUICK_TRIES = 3;

    /** Limits on consecutive responses that bring no progress at all (idle), or none for one author (fruitless). */
    static final int MAX_IDLE = 8;

    static final int MAX_FRUITLESS = 6;

    /** The per-author limit when the whole feed was requested. */
    static final int MAX_FRUITLESS_FROM_START = 3;

    /** The per-author limit on sweeps through the feed, since the last new entry. */
    static final int MAX_FRUITLESS_SWEEPS = 2;

    /** How far back the first request for a fork reaches, and the factor for each further request. */
    private static final long FIRST_BACK = 2;

    private static final long BACK_FACTOR = 4;

    /** One response covers about this many entries. Reaching further back would skip some, so the feed is swept. */
    private static final long MAX_BACK = 32;

    private static final long FIRST_TIMEOUT_MILLIS = 300;
    private static final long MIN_TIMEOUT_MILLIS = 40;
    private static final long MAX_TIMEOUT_MILLIS = 1_000;

    /** If a partial response stalls for half a round trip plus this time, the rest counts as lost. */
    private static final long GRACE_MILLIS = 10;

    private static final long MAX_GRACE_MILLIS = 60;

    private final FeedSet feeds;
    private final Map<NodeId, Helper> helpers = new LinkedHashMap<>();
    private final Map<NodeId, Helper> helperOf = new HashMap<>();
    private long lastQuestion;

    /** An author whose entries are being pulled. */
    private static final class Target {
        long upTo;

        /** The digest of the helper's feed up to there; 0 if it has not reported one. */
        long digest;

        /**
         * Whether entries from before a checkpoint have come. Their numbers have gaps, so a missing one cannot be
         * named, and they are swept from the first to the last, one response at a time.
         */
        boolean isSparse;

        /** The number after which the sweep continues. */
        long sweptTo = 1;

        /** The number of the entry that came last since the request, other than the first one and the checkpoint. */
        long last;

        /** Whether an entry from before the checkpoint has come since the request. */
        boolean keptEntryArrived;

        /**
         * Whether its feed has forked. The missing part may then begin anywhere, so the search reaches further and
         * further back.
         */
        boolean forked;

        /** Whether the missing branch was not found near the end, so that the whole feed is swept for it. */
        boolean isForkOld;

        /** How far the missing branch has been followed. */
        long position;

        long back;
        long seen;

        /** Requested first, because other entries depend on it. */
        boolean first;

        boolean asked;
        long after;
        long stateWhenAsked;
        int fruitless;
    }

    private static final class Helper {
        final NodeId peer;
        final Map<NodeId, Target> targets = new LinkedHashMap<>();
        InetSocketAddress address;
        long digest;
        long question;
        long askedAt = Long.MIN_VALUE / 2;
        long heardAt;
        long nextAskAt;
        long roundTrip;
        Backoff timeout = new Backoff(FIRST_TIMEOUT_MILLIS, MAX_TIMEOUT_MILLIS);
        long receivedNumbers;
        boolean gained;
        int tries;
        int idle;

        Helper(NodeId peer, InetSocketAddress address) {
            this.peer = peer;
            this.address = address;
        }

        boolean isAsked() {
            return question != 0;
        }

        boolean hasBegun() {
            return receivedNumbers != 0;
        }

        long nextWakeMillis() {
            if (!isAsked()) {
                return nextAskAt;
            }
            return hasBegun()
                    ? heardAt + Math.min(MAX_GRACE_MILLIS, GRACE_MILLIS + roundTrip / 2)
                    : askedAt + timeout.peek();
        }
    }

    /** A request to send. */
    record Ask(NodeId peer, InetSocketAddress address, Want want) {}

    /**
     * A helper that has delivered everything requested.
     *
     * @param gained whether any of it was useful
     * @param digest the digest of its ledger
     */
    record Finished(NodeId peer, InetSocketAddress address, boolean gained, long digest) {}

    public Pull(FeedSet feeds) {
        this.feeds = feeds;
    }

    /** A value that changes with every new entry of the author. */
    private long stateOf(NodeId author) {
        return feeds.digests().contribution(author);
    }

    boolean isActive() {
        return !helpers.isEmpty();
    }

    /** The number of authors being pulled. */
    int targets() {
        return helperOf.size();
    }

    /**
     * Records that the peer has entries of the author that are missing here.
     *
     * @param needed whether an entry that the peer has just sent depends on them
     * @return false when there is no room to remember it
     */
    boolean offered(NodeId peer, InetSocketAddress address, Head head, boolean needed, long now) {
        Helper current = helperOf.get(head.author());
        if (current != null && !current.peer.equals(peer)) {
            Target elsewhere = current.targets.get(head.author());
            if (!needed || elsewhere == null || elsewhere.asked) {
                return true;
            }
            current.targets.remove(head.author());
            helperOf.remove(head.author());
            current = null;
        }
        Helper helper = helpers.get(peer);
        boolean full = (current == null && helperOf.size() >= MAX_TARGETS)
                || (helper == null && helpers.size() >= (needed ? MAX_HELPERS_IN_NEED : MAX_HELPERS));
        if (full) {
            return false;
        }
        if (helper == null) {
            helper = new Helper(peer, address);
            helper.nextAskAt = now;
            helpers.put(peer, helper);
        }
        helper.address = address;
        Target target = helper.targets.computeIfAbsent(head.author(), author -> new Target());
        target.first |= needed && head.sequence() == 1;
        target.digest = head.sequence() < target.upTo ? target.digest : head.digest();
        target.upTo = Math.max(target.upTo, head.sequence());
        if (!target.forked && head.sequence() <= feeds.rank(head.author())) {
            lookBack(head.author(), target);
        }
        helperOf.put(head.author(), helper);
        return true;
    }

    /** Called for each datagram of a response, after its entries are in the ledger. */
    void received(NodeId peer, SyncEntries entries, long now) {
        Helper helper = helpers.get(peer);
        if (helper == null) {
            return;
        }
        helper.digest = entries.digest();
        if (!helper.isAsked() || helper.question != entries.question()) {
            return;
        }
        if (!helper.hasBegun()) {
            helper.roundTrip = now - helper.askedAt;
            long timeoutMillis = Math.min(MAX_TIMEOUT_MILLIS, Math.max(MIN_TIMEOUT_MILLIS, 3 * helper.roundTrip));
            helper.timeout = new Backoff(timeoutMillis, MAX_TIMEOUT_MILLIS);
        }
        helper.receivedNumbers |= 1L << entries.number();
        helper.heardAt = now;
        helper.tries = 0;
        if (Long.bitCount(helper.receivedNumbers) == entries.of()) {
            close(helper, true);
        }
    }

    /** Ends the helper's current request. */
    private void close(Helper helper, boolean complete) {
        helper.question = 0;
        helper.receivedNumbers = 0;
        helper.nextAskAt = helper.askedAt + PERIOD_MILLIS;
        boolean gained = false;
        boolean progress = false;
        Iterator<Map.Entry<NodeId, Target>> all = helper.targets.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<NodeId, Target> one = all.next();
            Target target = one.getValue();
            boolean moved = target.asked && stateOf(one.getKey()) != target.stateWhenAsked;
            boolean swept =
                    target.asked && (target.isSparse || target.isForkOld) && sweep(one.getKey(), target, complete);
            gained |= moved;
            progress |= moved || swept;
            if (target.asked && complete && !moved && !swept) {
                target.fruitless++;
                widenSearch(one.getKey(), target);
            } else if (moved) {
                target.fruitless = 0;
                target.back = 0;
                target.position = target.seen == 0 ? target.position : target.seen;
            } else if (target.asked && target.seen > 0 && searchesAfterCheckpoint(one.getKey(), target)) {
                // A long response is rarely complete on a lossy link, and the search would never reach the checkpoint.
                lookBack(one.getKey(), target);
            }
            if (!target.isSparse && target.asked && target.keptEntryArrived) {
                target.isSparse = true;
                target.fruitless = 0;
            }
            boolean sweeps = sweeps(one.getKey(), target);
            boolean merged = target.forked && moved && target.position >= target.upTo && !sweeps;
            int patience = sweeps ? MAX_FRUITLESS_SWEEPS : target.after == 0 ? MAX_FRUITLESS_FROM_START : MAX_FRUITLESS;
            if (merged || isDone(one.getKey(), target) || target.fruitless >= patience) {
                all.remove();
                helperOf.remove(one.getKey());
            }
            target.asked = false;
        }
        helper.gained |= gained;
        helper.idle = progress ? 0 : helper.idle + 1;
    }

    /**
     * Moves the sweep past the entries of the last response, or back to the start if there were none.
     *
     * @return whether it has moved forward
     */
    private boolean sweep(NodeId author, Target target, boolean complete) {
        boolean forward = target.after == target.sweptTo && isCutShort(author, target);
        if (forward) {
            // A response may end between two entries with the same number. A response to 0 is not in order.
            target.sweptTo = target.after == 0 ? 1 : Math.max(target.after + 1, target.last - 1);
        } else if (complete) {
            target.sweptTo = 1;
        }
        return forward;
    }

    /** Whether the last response got further than the request's start, but not to the end of the feed. */
    private boolean isCutShort(NodeId author, Target target) {
        // Only a held entry counts, or a helper could prolong a sweep with invented numbers.
        return target.last > target.after
                && target.last < target.upTo
                && feeds.get(new EntryRef(author, target.last)).isPresent();
    }

    /** Whether the search is among entries that are all here, while some that a checkpoint keeps may be missing. */
    private boolean searchesAfterCheckpoint(NodeId author, Target target) {
        return target.forked
                && feeds.base(author) > 1
                && target.after >= feeds.base(author)
                && feeds.rank(author) == target.upTo
                && feeds.forkedAt(author).isEmpty();
    }

    /** Chooses where to search after a response without anything new. */
    private void widenSearch(NodeId author, Target target) {
        lookBack(author, target);
        if (!sweeps(author, target) && (target.after == 0 ? isCutShort(author, target) : target.back > MAX_BACK)) {
            target.isForkOld = true;
            target.sweptTo = target.after == 0 ? 1 : 0;
            // The difference may be a branch that only this node holds, so one sweep without a gain ends the search.
            target.fruitless = MAX_FRUITLESS_SWEEPS - 1;
        }
    }

    /** The peer's entries build on a different branch from the local one, so the fork point is further back. */
    private void lookBack(NodeId author, Target target) {
        if (!target.forked) {
            target.forked = true;
            target.position = Math.min(feeds.headSequence(author), target.upTo);
        }
        target.back = Math.max(FIRST_BACK, target.back * BACK_FACTOR);
    }

    private boolean isDone(NodeId author, Target target) {
        return (!target.forked && feeds.rank(author) >= target.upTo && !lacksKeptEntries(author, target))
                || ((target.isSparse || target.isForkOld) && stateOf(author) == target.digest);
    }

    /** Whether the next request continues a sweep, because the missing entries cannot be named. */
    private boolean sweeps(NodeId author, Target target) {
        return target.isForkOld || lacksKeptEntries(author, target);
    }

    /** Whether the feed is here up to its end, but still lacks entries that its checkpoint keeps. */
    private boolean lacksKeptEntries(NodeId author, Target target) {
        return target.isSparse
                && target.digest != 0
                && feeds.rank(author) == target.upTo
                && stateOf(author) != target.digest
                && feeds.forkedAt(author).isEmpty();
    }

    /** Records that an entry of the author arrived from the peer. */
    void arrived(NodeId author, long sequence, NodeId peer) {
        Helper helper = helperOf.get(author);
        Target target = helper == null ? null : helper.targets.get(author);
        if (target != null && helper != null && helper.peer.equals(peer)) {
            target.seen = Math.max(target.seen, sequence);
            if (sequence > 1 && sequence != feeds.base(author)) {
                target.last = sequence;
                target.keptEntryArrived |= sequence < feeds.base(author);
            }
        }
    }

    /** The requests to send now. */
    List<Ask> due(long now) {
        List<Ask> asks = new ArrayList<>();
        for (Helper helper : List.copyOf(helpers.values())) {
            if (now < helper.nextWakeMillis()) {
                continue;
            }
            if (helper.isAsked()) {
                helper.tries += helper.hasBegun() ? 0 : 1;
                if (helper.tries > QUICK_TRIES) {
                    helper.timeout.next();
                }
                close(helper, false);
            }
            if (helper.tries >= MAX_TRIES || helper.idle >= MAX_IDLE) {
                drop(helper);
            } else if (now >= helper.nextAskAt) {
                ask(helper, now).ifPresent(asks::add);
            }
        }
        return asks;
    }

    private Optional<Ask> ask(Helper helper, long now) {
        helper.targets.entrySet().removeIf(one -> {
            boolean done = isDone(one.getKey(), one.getValue());
            if (done) {
                helperOf.remove(one.getKey());
            }
            return done;
        });
        // An admission is refused until its inviter's promotion is here, and would crowd that out of every response.
        boolean finishesBegun = helper.targets.keySet().stream().anyMatch(author -> feeds.rank(author) > 0);
        List<Range> ranges = new ArrayList<>();
        for (boolean first : new boolean[] {true, false}) {
            helper.targets.forEach((author, target) -> {
                boolean waits = finishesBegun && !target.first && feeds.rank(author) == 0;
                if (target.first == first && !waits && ranges.size() < Want.MAX_RANGES) {
                    target.asked = true;
                    target.stateWhenAsked = stateOf(author);
                    target.after = sweeps(author, target) ? target.sweptTo : start(author, target);
                    target.seen = 0;
                    target.last = 0;
                    target.keptEntryArrived = false;
                    ranges.add(new Range(author, target.after, target.upTo));
                }
            });
        }
        if (ranges.isEmpty()) {
            return Optional.empty();
        }
        helper.question = ++lastQuestion;
        helper.askedAt = now;
        return Optional.of(new Ask(helper.peer, helper.address, new Want(helper.question, ranges)));
    }

    /** The number after which the missing part of the feed is thought to begin. */
    private long start(NodeId author, Target target) {
        long after = (target.forked ? target.position : feeds.headSequence(author)) - target.back;
        // The entries that a checkpoint keeps may be anywhere before it.
        return target.back > 0 && after < feeds.base(author) ? 0 : Math.max(0, after);
    }

    /** Removes and returns the helpers with nothing left to request. */
    List<Finished> finished() {
        List<Finished> finished = new ArrayList<>();
        for (Helper helper : List.copyOf(helpers.values())) {
            if (helper.targets.isEmpty()) {
                drop(helper);
                finished.add(new Finished(helper.peer, helper.address, helper.gained, helper.digest));
            }
        }
        return finished;
    }

    private void drop(Helper helper) {
        helpers.remove(helper.peer);
        helper.targets.keySet().forEach(helperOf::remove);
    }

    long nextWakeMillis() {
        long next = Long.MAX_VALUE;
        for (Helper helper : helpers.values()) {
            next = Math.min(next, helper.nextWakeMillis());
        }
        return next;
    }
}
