package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.reach.Reachability;
import dev.weft.controlplane.nodeplane.replication.EntryIntake;
import dev.weft.controlplane.nodeplane.replication.SyncEngine;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.step.ThrottledLog;
import dev.weft.controlplane.nodeplane.wire.Introduction;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.Message.Introduced;
import dev.weft.controlplane.nodeplane.wire.Message.Range;
import dev.weft.controlplane.nodeplane.wire.Message.Refused;
import dev.weft.controlplane.nodeplane.wire.Message.Stale;
import dev.weft.controlplane.nodeplane.wire.Message.Want;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.nodeplane.wire.PacketCodec;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import dev.weft.controlplane.time.TokenBucket;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** Answers introductions: lets a new node in or says why not, and tells every node how much of its own feed is held. */
public final class IntroductionHandler {
    /** Maximum introductions processed per second; each costs a key agreement. */
    public static final int MAX_INTRODUCTIONS_PER_SECOND = 200;

    /**
     * Maximum packets of entries sent with the response to an introduction; a starting node asks again until it has its
     * whole feed.
     */
    static final int MAX_ANSWER_PACKETS = 2;

    /**
     * Minimum interval for sending those packets. An introduction's source address is unverified, and a recorded
     * introduction can be replayed, so most responses are not much larger than the request.
     */
    static final long PACKETS_PERIOD_MILLIS = 100;

    /** Minimum interval between notices to a node that it is being ignored. */
    public static final long ANSWER_PERIOD_MILLIS = 1_000;

    /** Maximum nodes for which these intervals are tracked. */
    private static final int MAX_ANSWERED = 1_024;

    private final NodeId self;
    private final CoreClock clock;
    private final Ledger ledger;
    private final SealedDatagrams sealed;
    private final EntryIntake intake;
    private final SyncEngine sync;
    private final Transmitter transmitter;
    private final Reachability reachability;
    private final MissedMembers missed;
    private final Outbox outbox;
    private final LruMap<NodeId, Long> answeredAt = new LruMap<>(MAX_ANSWERED);
    private final LruMap<NodeId, Long> packetsAt = new LruMap<>(MAX_ANSWERED);
    private final LruMap<NodeId, Long> recoveryAt = new LruMap<>(MAX_ANSWERED);
    private final ThrottledLog refusals;

    private final TokenBucket introductions =
            new TokenBucket(MAX_INTRODUCTIONS_PER_SECOND, MAX_INTRODUCTIONS_PER_SECOND);

    public IntroductionHandler(
            NodeId self,
            CoreClock clock,
            Ledger ledger,
            SealedDatagrams sealed,
            EntryIntake intake,
            SyncEngine sync,
            Transmitter transmitter,
            Reachability reachability,
            MissedMembers missed,
            Outbox outbox) {
        this.self = self;
        this.clock = clock;
        this.ledger = ledger;
        this.sealed = sealed;
        this.intake = intake;
        this.sync = sync;
        this.transmitter = transmitter;
        this.reachability = reachability;
        this.missed = missed;
        this.outbox = outbox;
        this.refusals = new ThrottledLog(clock);
    }

    /** Handles an introduction datagram. */
    public void receive(byte[] datagram, boolean isMasked, InetSocketAddress from) {
        if (!introductions.take(clock.millis())) {
            drop(DropReason.INTRODUCTION_RATE);
            return;
        }
        SealedDatagrams.Opened opened = sealed.openIntroduction(datagram);
        if (opened.dropReason() != null) {
            drop(opened.dropReason());
            return;
        }
        outbox.count("received." + Message.INTRODUCTION);
        transmitter.heard(opened.sender(), isMasked);
        try {
            Introduction introduction = Introduction.decode(opened.plaintext());
            Entry admission = firstOf(introduction.admission());
            if (!admission.author().equals(opened.sender())) {
                drop(DropReason.MALFORMED);
                return;
            }
            if (introduction.hasVoucher()) {
                vouch(firstOf(introduction.voucher()), from);
            }
            welcome(admission, introduction, from);
        } catch (MalformedException | IllegalArgumentException e) {
            drop(DropReason.MALFORMED);
        }
    }

    /** Decodes the first entry of another node's feed. */
    private Entry firstOf(byte[] wire) throws MalformedException {
        Entry first = Entry.decode(wire, LedgerLimits.MAX_ENTRY_BYTES);
        if (first.sequence() != 1 || first.author().equals(self)) {
            throw new MalformedException("no first entry of another node");
        }
        return first;
    }

    /** Treats an unknown node as if it had introduced itself: it must pass the same checks. */
    private void vouch(Entry voucher, InetSocketAddress from) {
        NodeId node = voucher.author();
        boolean isNews =
                ledger.record(node).isEmpty() && ledger.overruledBy(node).isEmpty();
        if (isNews
                && AdmissionCheck.refusal(ledger, voucher, clock.wallMillis()).isEmpty()) {
            outbox.count("introductions.vouched");
            intake.take(voucher, node, from);
        }
        if (isNews && ledger.record(node).isEmpty()) {
            missed.vouched(voucher);
        }
    }

    private void welcome(Entry admission, Introduction introduction, InetSocketAddress from) throws MalformedException {
        NodeId node = admission.author();
        Optional<Entry> overruling = ledger.overruledBy(node);
        if (overruling.isPresent()) {
            refuse(admission, from, "revoked", overruling);
            return;
        }
        if (ledger.record(node).isEmpty()) {
            if (introduction.hasNews()
                    && missed.accepts(admission, Entry.decode(introduction.news(), LedgerLimits.MAX_ENTRY_BYTES))) {
                outbox.count("introductions.missed");
                // Its answer starts a sync, which brings its admission with all that it builds on.
                transmitter.introduceAt(node, List.of(from));
                return;
            }
            String refusal = AdmissionCheck.refusal(ledger, admission, clock.wallMillis());
            if (!refusal.isEmpty()) {
                refuse(admission, from, refusal, ledger.usedUpBefore(admission));
                return;
            }
            Verdict verdict = intake.take(admission, node, from);
            if (!verdict.isHarmless()) {
                refuse(admission, from, verdict.word(), AdmissionCheck.overruling(ledger, admission));
                return;
            }
            if (verdict == Verdict.UNKNOWN_INVITER) {
                if (!introduction.hasVoucher()) {
                    // If the node has its inviter's admission, it retries with that.
                    answerStranger(admission, from, new Refused(verdict.word()), Optional.empty());
                }
                return;
            }
        }
        reachability.introducedFrom(node, from);
        long theirHead = introduction.headSequence();
        long held = ledger.feeds().headSequence(node);
        sendHead(admission, from);
        if (held > theirHead && isDue(node, packetsAt, PACKETS_PERIOD_MILLIS)) {
            sync.answer(new Want(0, List.of(new Range(node, theirHead, held))), MAX_ANSWER_PACKETS)
                    .forEach(packet -> transmitter.reply(node, from, packet));
        }
        offerRecovery(node, from);
    }

    /** For a machine that a thief may have revoked, or that refuses this one on a thief's word. */
    public void offerRecovery(NodeId node, InetSocketAddress to) {
        if (ledger.recoveryKeys().signer() != null && isDue(node, recoveryAt, ANSWER_PERIOD_MILLIS)) {
            RecoverySpread.packets(ledger, clock.millis()).forEach(packet -> transmitter.reply(node, to, packet));
        }
    }

    /**
     * Includes the last entry itself, since a starting node waits indefinitely for entries that it knows exist. A node
     * that has written only its admission gets the entries it needs instead.
     */
    private void sendHead(Entry admission, InetSocketAddress to) {
        NodeId node = admission.author();
        long held = ledger.feeds().headSequence(node);
        List<Entry> head = head(node);
        List<Entry> toSend = head.contains(admission) ? NewcomerEntries.of(admission, ledger) : head;
        transmitter.reply(node, to, Packet.of(new Introduced(held, ledger.digest()), toSend));
    }

    private List<Entry> head(NodeId node) {
        return ledger.feeds().head(node).map(List::of).orElse(List.of());
    }

    /** Notifies a member that its session is stale: it was rolled back, and does not know how far its feed goes. */
    public void remind(NodeId node, InetSocketAddress to) {
        if (answersTo(node)) {
            transmitter.reply(node, to, Packet.of(new Stale(sealed.sessionOf(node)), head(node)));
        }
    }

    /** Tells an expelled node that is still sending why it gets no responses. */
    public void notifyOverruled(NodeId node, InetSocketAddress to, Entry overruling) {
        if (answersTo(node)) {
            Optional<Entry> admission = ledger.feeds().first(node);
            transmitter.reply(node, to, Packet.of(new Refused("revoked"), grounds(overruling, admission)));
        }
    }

    private List<Entry> grounds(Entry overruling, Optional<Entry> admission) {
        return ExpulsionProof.of(overruling, admission, ledger, clock.wallMillis());
    }

    private boolean answersTo(NodeId node) {
        return isDue(node, answeredAt, ANSWER_PERIOD_MILLIS);
    }

    private boolean isDue(NodeId node, LruMap<NodeId, Long> lastAt, long periodMillis) {
        Long last = lastAt.get(node);
        if (last != null && clock.millis() - last < periodMillis) {
            return false;
        }
        lastAt.put(node, clock.millis());
        return true;
    }

    private void refuse(Entry admission, InetSocketAddress from, String reason, Optional<Entry> overruling) {
        NodeId node = admission.author();
        drop(DropReason.INTRODUCTION_REFUSED);
        if (refusals.isDue(node + " " + reason)) {
            outbox.warn("introduction.refused", "node", node.shortText(), "from", from, "reason", reason);
        }
        answerStranger(admission, from, new Refused(reason), overruling);
    }

    private void answerStranger(Entry admission, InetSocketAddress from, Refused refused, Optional<Entry> overruling) {
        NodeId node = admission.author();
        byte[] answer = PacketCodec.encode(Packet.of(
                refused,
                overruling.map(cause -> grounds(cause, Optional.of(admission))).orElse(List.of())));
        if (sealed.hasSession()) {
            AdmissionCheck.controlKey(admission)
                    .flatMap(key -> sealed.seal(node, key, answer))
                    .ifPresent(datagram -> outbox.send(refused.kind().word(), from, datagram, null));
            // It is not a member, and there may be many such nodes.
            sealed.forget(node);
        }
    }

    private void drop(DropReason reason) {
        outbox.count(reason.counter());
    }
}
