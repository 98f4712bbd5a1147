package dev.weft.controlplane.nodeplane.core;

import dev.weft.controlplane.detector.FailureDetector;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.nodeplane.admission.Calling;
import dev.weft.controlplane.nodeplane.admission.IntroductionHandler;
import dev.weft.controlplane.nodeplane.delivery.PeerDirectory;
import dev.weft.controlplane.nodeplane.delivery.Transmitter;
import dev.weft.controlplane.nodeplane.reach.Reachability;
import dev.weft.controlplane.nodeplane.replication.EntryIntake;
import dev.weft.controlplane.nodeplane.replication.SyncDialogue;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.step.Outbox;
import dev.weft.controlplane.nodeplane.wire.Calls;
import dev.weft.controlplane.nodeplane.wire.MaskedDatagrams;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.Message.Ack;
import dev.weft.controlplane.nodeplane.wire.Message.Buckets;
import dev.weft.controlplane.nodeplane.wire.Message.Gossip;
import dev.weft.controlplane.nodeplane.wire.Message.Guests;
import dev.weft.controlplane.nodeplane.wire.Message.GuestsRequest;
import dev.weft.controlplane.nodeplane.wire.Message.Have;
import dev.weft.controlplane.nodeplane.wire.Message.Heads;
import dev.weft.controlplane.nodeplane.wire.Message.Introduced;
import dev.weft.controlplane.nodeplane.wire.Message.Nack;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import dev.weft.controlplane.nodeplane.wire.Message.PingRequest;
import dev.weft.controlplane.nodeplane.wire.Message.Refused;
import dev.weft.controlplane.nodeplane.wire.Message.RelayAnswer;
import dev.weft.controlplane.nodeplane.wire.Message.RelayRequest;
import dev.weft.controlplane.nodeplane.wire.Message.RelayedAck;
import dev.weft.controlplane.nodeplane.wire.Message.Sighted;
import dev.weft.controlplane.nodeplane.wire.Message.Stale;
import dev.weft.controlplane.nodeplane.wire.Message.SyncEntries;
import dev.weft.controlplane.nodeplane.wire.Message.Time;
import dev.weft.controlplane.nodeplane.wire.Message.Tunnels;
import dev.weft.controlplane.nodeplane.wire.Message.TunnelsRequest;
import dev.weft.controlplane.nodeplane.wire.Message.Want;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.nodeplane.wire.PacketCodec;
import dev.weft.controlplane.nodeplane.wire.PaddedDatagrams;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import dev.weft.controlplane.nodeplane.wire.ShortDatagrams;
import dev.weft.controlplane.nodeplane.wire.SourceLimits;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Opens incoming datagrams and dispatches each message to the responsible part. Dropped datagrams are counted by
 * reason.
 *
 * <p>Probes pass before bulk work: once a step has accepted its share of entries, other packets wait for the next,
 * while probes and their answers are still handled at once.
 */
final class Inbox {
    /** Checking this many signatures takes a cold or starved JVM about as long as a probe may wait. */
    private static final int ENTRIES_PER_STEP = 8;

    /** A newcomer is excused for slow answers, and each step costs a transaction of the store. */
    private static final int FIRST_ENTRIES_PER_STEP = 32;

    private static final int MAX_BACKLOG = 256;

    /** More than an answer to a sync; one member must not crowd out the others. */
    private static final int MAX_BACKLOG_PER_SENDER = 128;

    private static final Set<Message.Kind> PROBE_KINDS = EnumSet.of(
            Message.Kind.PING,
            Message.Kind.ACK,
            Message.Kind.PING_REQUEST,
            Message.Kind.RELAYED_ACK,
            Message.Kind.NACK);

    private final CoreClock clock;
    private final Ledger ledger;
    private final SealedDatagrams sealed;
    private final SessionRenewal renewal;
    private final PeerDirectory directory;
    private final Transmitter transmitter;
    private final Reachability reachability;
    private final EntryIntake intake;
    private final IntroductionHandler introductionHandler;
    private final Calling calling;
    private final SyncDialogue dialogue;
    private final FailureDetector detector;
    private final Answers answers;
    private final Outbox outbox;
    private final RandomGenerator random;
    private final IndirectPings relays = new IndirectPings();
    private final SourceLimits sources = new SourceLimits();
    private final Queue<Waiting> backlog = new ArrayDeque<>();
    private long acceptedLimit = ENTRIES_PER_STEP;

    /** @param message null if it was a probe's, and has been handled */
    private record Waiting(
            NodeId sender,
            InetSocketAddress from,
            List<Entry> entries,
            @Nullable Message message) {}

    /** Receives peers' responses to this node's introductions and digests. */
    interface Answers {
        /** Whether this node's token names the sender, and its first sync is not complete. */
        boolean areAwaitedFrom(NodeId sender);

        /** A member's datagram has been authenticated. */
        void heardFrom(NodeId sender, InetSocketAddress from);

        /** A peer holds exactly the same entries. */
        void isEqual();

        /** A peer has shown the digest of this node's ledger, in any message. */
        void holdsAllOf(NodeId sender);

        /** These entries of a first sync have to wait for their turn. */
        void willTake(List<Entry> entries);

        void introduced(NodeId sender, InetSocketAddress from, Introduced introduced);

        void refused(NodeId sender, Refused refused);

        /** A member has refused this node, in any of its sessions. */
        void doubted(NodeId sender, InetSocketAddress from, Refused refused);
    }

    Inbox(
            CoreClock clock,
            Ledger ledger,
            SealedDatagrams sealed,
            SessionRenewal renewal,
            PeerDirectory directory,
            Transmitter transmitter,
            Reachability reachability,
            EntryIntake intake,
            IntroductionHandler introductionHandler,
            Calling calling,
            SyncDialogue dialogue,
            FailureDetector detector,
            Answers answers,
            Outbox outbox,
            RandomGenerator random) {
        this.clock = clock;
        this.ledger = ledger;
        this.sealed = sealed;
        this.renewal = renewal;
        this.directory = directory;
        this.transmitter = transmitter;
        this.reachability = reachability;
        this.intake = intake;
        this.introductionHandler = introductionHandler;
        this.calling = calling;
        this.dialogue = dialogue;
        this.detector = detector;
        this.answers = answers;
        this.outbox = outbox;
        this.random = random;
    }

    void receive(byte[] received, InetSocketAddress from) {
        if (!sources.allows(from, clock.millis())) {
            drop(DropReason.SOURCE_RATE);
            return;
        }
        byte[] whole = PaddedDatagrams.strip(received);
        byte[] datagram = sealed.unmask(whole);
        boolean isMasked = MaskedDatagrams.isMasked(whole);
        if (datagram.length > SealedDatagrams.MAX_DATAGRAM_BYTES) {
            drop(DropReason.TOO_LONG);
        } else if (datagram.length < 2) {
            drop(DropReason.TOO_SHORT);
        } else if (ShortDatagrams.isShort(datagram)) {
            receiveShort(datagram, isMasked, from);
        } else if (datagram[0] != SealedDatagrams.VERSION) {
            drop(DropReason.WRONG_VERSION);
        } else if (datagram[1] == SealedDatagrams.SEALED) {
            receiveSealed(datagram, isMasked, from);
        } else if (datagram[1] == SealedDatagrams.INTRODUCTION) {
            introductionHandler.receive(datagram, isMasked, from);
        } else if (isMasked) {
            // It was masked for another key, such as that of the last machine at this address.
            drop(DropReason.NOT_OPENED);
        } else if (Calls.isCall(datagram)) {
            calling.receive(datagram, from);
        } else {
            drop(DropReason.UNKNOWN_TYPE);
        }
    }

    /** An expelled node answers nothing, and listens only for a recovery. */
    void receiveExpelled(byte[] received, InetSocketAddress from) {
        byte[] datagram = sealed.unmask(received);
        boolean isSealed = datagram.length >= 2
                && datagram.length <= SealedDatagrams.MAX_DATAGRAM_BYTES
                && datagram[0] == SealedDatagrams.VERSION
                && datagram[1] == SealedDatagrams.SEALED;
        if (isSealed && ledger.recoveryKeys().exists() && sources.allows(from, clock.millis())) {
            SealedDatagrams.Opened opened = sealed.open(datagram, directory::controlKeyOfSender);
            if (opened.dropReason() == null) {
                hearReversal(opened.plaintext(), true);
            }
        }
    }

    private void hearReversal(byte[] plaintext, boolean isExpelled) {
        try {
            intake.takeReversing(PacketCodec.decode(plaintext).entries(), isExpelled);
        } catch (MalformedException | IllegalArgumentException e) {
            // Whoever goes on with the datagram counts it.
        }
    }

    /**
     * A part of the ledger can show a member as expelled, for example a demotion of its inviter without the later
     * promotion. That member may be a newcomer's only source of the rest. In case it really is expelled, its requests
     * for entries are ignored, and its digest does not end the first sync.
     */
    private void continueFirstSync(NodeId contact, InetSocketAddress from, byte[] plaintext) {
        Packet packet;
        try {
            packet = PacketCodec.decode(plaintext);
        } catch (MalformedException | IllegalArgumentException e) {
            return; // The caller counts the datagram.
        }
        intake.take(intake.decode(packet.entries()), contact, from);
        Message message = packet.message();
        switch (message) {
            case Introduced introduced -> compare(contact, from, introduced.digest());
            case Buckets buckets -> dialogue.answer(contact, from, buckets);
            case Heads heads -> dialogue.answer(contact, from, new Have(heads.heads()));
            case Have have -> dialogue.answer(contact, from, have);
            case SyncEntries entries -> dialogue.received(contact, from, entries);
            default -> {}
        }
    }

    private void receiveSealed(byte[] datagram, boolean isMasked, InetSocketAddress from) {
        SealedDatagrams.Opened opened = sealed.open(datagram, directory::controlKeyOfSender);
        if (opened.dropReason() != null) {
            drop(opened.dropReason());
            if (opened.dropReason() == DropReason.STALE_SESSION) {
                hearStale(opened.plaintext(), true, opened.sender(), from);
                introductionHandler.remind(opened.sender(), from);
            }
            return;
        }
        transmitter.heard(opened.sender(), isMasked);
        if (ledger.overruledBy(opened.sender()).isPresent()) {
            if (answers.areAwaitedFrom(opened.sender())) {
                continueFirstSync(opened.sender(), from, opened.plaintext());
            } else {
                hearReversal(opened.plaintext(), false);
            }
        }
        if (isOverruled(opened, from, () -> hearStale(opened.plaintext(), false, opened.sender(), from))) {
            return;
        }
        Packet packet;
        try {
            packet = PacketCodec.decode(opened.plaintext());
        } catch (MalformedException | IllegalArgumentException e) {
            drop(DropReason.MALFORMED);
            return;
        }
        take(opened.sender(), from, packet);
    }

    private void receiveShort(byte[] datagram, boolean isMasked, InetSocketAddress from) {
        SealedDatagrams.Opened opened = sealed.shortForm().open(datagram, directory::controlKeyOf);
        NodeId sender = opened.sender();
        if (opened.dropReason() != null) {
            drop(opened.dropReason());
            return;
        }
        transmitter.heard(sender, isMasked);
        if (isOverruled(opened, from, () -> {})) {
            return;
        }
        Message message;
        try {
            message = sealed.shortForm().read(datagram, sender, opened.plaintext());
        } catch (MalformedException e) {
            drop(DropReason.MALFORMED);
            return;
        }
        take(sender, from, new Packet(message, List.of()));
    }

    /**
     * Whether the sender has been expelled. If so, runs {@code hear} for the messages that still count, then tells the
     * sender why.
     */
    private boolean isOverruled(SealedDatagrams.Opened opened, InetSocketAddress from, Runnable hear) {
        Optional<Entry> overruling = ledger.overruledBy(opened.sender());
        if (overruling.isPresent()) {
            drop(DropReason.REVOKED_SENDER);
            hear.run();
            introductionHandler.notifyOverruled(opened.sender(), from, overruling.get());
            return true;
        }
        return false;
    }

    private void take(NodeId sender, InetSocketAddress from, Packet packet) {
        sources.isMember(from);
        answers.heardFrom(sender, from);
        dialogue.heardFrom(sender);
        reachability.heardFrom(sender, from);
        detector.heardFrom(sender, clock.millis());
        // The entries of a first sync always wait, so that other threads get ahead with their signatures.
        boolean isFirstSync = intake.isCatchingUp() && !packet.entries().isEmpty();
        if (!isFirstSync && backlog.isEmpty() && intake.accepted() < acceptedLimit) {
            work(new Waiting(sender, from, intake.decode(packet.entries()), packet.message()));
            return;
        }
        boolean isProbe = PROBE_KINDS.contains(packet.message().kind());
        if (!isProbe || !packet.entries().isEmpty()) {
            if (hasRoomFor(sender)) {
                List<Entry> entries = intake.decode(packet.entries());
                backlog.add(new Waiting(sender, from, entries, isProbe ? null : packet.message()));
                if (isFirstSync) {
                    answers.willTake(entries);
                }
            } else {
                drop(DropReason.BACKLOG);
            }
        }
        if (isProbe) {
            handle(sender, from, packet.message());
        }
    }

    private boolean hasRoomFor(NodeId sender) {
        return backlog.size() < MAX_BACKLOG_PER_SENDER
                || (backlog.size() < MAX_BACKLOG
                        && backlog.stream()
                                        .filter(waiting -> waiting.sender.equals(sender))
                                        .count()
                                < MAX_BACKLOG_PER_SENDER);
    }

    private void work(Waiting waiting) {
        intake.take(waiting.entries, waiting.sender, waiting.from);
        if (waiting.message != null) {
            handle(waiting.sender, waiting.from, waiting.message);
        }
        if (backlog.isEmpty()) {
            pull(clock.millis());
        }
    }

    private void pull(long now) {
        dialogue.wake(now);
        intake.reportIfDue();
    }

    /** A difference means little while entries are waiting here. */
    private void compare(NodeId peer, InetSocketAddress from, long digest) {
        if (backlog.isEmpty()) {
            dialogue.compare(peer, from, digest);
        }
    }

    /** Called when a step has been taken, and so its answers have been sent. */
    void stepTaken() {
        acceptedLimit = intake.accepted() + (intake.isCatchingUp() ? FIRST_ENTRIES_PER_STEP : ENTRIES_PER_STEP);
    }

    /** Drops the packets that are waiting. */
    void stop() {
        backlog.clear();
    }

    /**
     * Handles a message from an expelled node or a stale session. A notice that the sender knows a later session of
     * this node (from a clone, say) still counts. Otherwise the sender would never accept the response that explains
     * why it is ignored, and two nodes that each know a later session of the other would never communicate again. A
     * member that lost its disk may also need to learn who this node is first, since it ignores session notices from
     * strangers.
     */
    private void hearStale(byte[] plaintext, boolean isMember, NodeId sender, InetSocketAddress from) {
        try {
            Message message = PacketCodec.decode(plaintext).message();
            if (message instanceof Stale stale) {
                supersedeSession(stale);
            } else if (isMember && message instanceof Refused refused) {
                answers.doubted(sender, from, refused);
                if (refused.reason().equals(Verdict.UNKNOWN_INVITER.word())) {
                    answers.refused(sender, refused);
                }
            }
        } catch (MalformedException | IllegalArgumentException e) {
            drop(DropReason.MALFORMED);
        }
    }

    private void supersedeSession(Stale stale) {
        outbox.count("sessions.stale");
        sealed.supersedeSession(stale.session(), ledger.feeds().headSequence(sealed.self()));
    }

    private void handle(NodeId sender, InetSocketAddress from, Message message) {
        long millis = clock.millis();
        outbox.count("received." + message.kind().word());
        if (isInSync(message)) {
            transmitter.peerIsInSync();
            answers.isEqual();
        }
        if (isInSync(message) || endsSync(message)) {
            answers.holdsAllOf(sender);
        }
        switch (message) {
            case Gossip gossip -> compare(sender, from, gossip.digest());
            case Ping ping -> {
                detector.pinged(sender, millis);
                // Compare before sending the ack, which also carries a digest; otherwise both sides would start a sync.
                if (ping.digest() != Ping.NO_DIGEST) {
                    compare(sender, from, ping.digest());
                }
                transmitter.acknowledge(sender, from, ping);
            }
            case Ack ack -> acknowledged(sender, from, ack, millis);
            case PingRequest request -> relay(sender, request);
            case RelayedAck ack -> detector.acknowledgedByHelper(ack.target(), ack.probeId(), millis);
            case Nack nack -> detector.nacked(nack.target(), nack.probeId());
            case Buckets buckets -> dialogue.answer(sender, from, buckets);
            case Heads heads -> dialogue.answer(sender, from, heads);
            case Have have -> dialogue.answer(sender, from, have);
            case Want want -> dialogue.answer(sender, from, want);
            case SyncEntries entries -> dialogue.received(sender, from, entries);
            case Introduced introduced -> answers.introduced(sender, from, introduced);
            case Refused refused -> {
                answers.doubted(sender, from, refused);
                answers.refused(sender, refused);
                // A refusal is a sign of life, so its sender is never among the silent, who are sent the recovery.
                introductionHandler.offerRecovery(sender, from);
            }
            case Sighted sighted -> reachability.sighted(sender, sighted);
            case RelayRequest request -> reachability.requested(sender, request);
            case RelayAnswer answer -> reachability.answered(sender, answer);
            case TunnelsRequest _ -> reachability.surveyed(sender);
            case Tunnels tunnels -> reachability.answered(sender, tunnels);
            case GuestsRequest _ -> reachability.askedAboutGuests(sender);
            case Guests guests -> reachability.answered(sender, guests);
            case Stale stale -> supersedeSession(stale);
            case Time time -> {
                clock.age().hear(sender, time.reading());
                if (!time.isAnswer()) {
                    transmitter.reply(
                            sender, from, Packet.of(new Time(clock.age().reading(), true), List.of()));
                }
            }
        }
    }

    private void acknowledged(NodeId sender, InetSocketAddress from, Ack ack, long millis) {
        sealed.shortForm().answered(sender);
        renewal.acknowledged(sender);
        detector.acknowledged(sender, ack.probeId(), millis);
        reachability.acknowledged(sender, ack.probeId());
        relays.answered(sender, ack.probeId())
                .ifPresent(relay ->
                        transmitter.send(relay.requester, new RelayedAck(relay.probeId, relay.target), millis));
        compare(sender, from, ack.digest());
    }

    /** Whether the sender holds exactly the same entries as this node. */
    private boolean isInSync(Message message) {
        long own = ledger.digest();
        return (message instanceof Gossip gossip && gossip.digest() == own)
                || (message instanceof Ping ping && ping.digest() == own)
                || (message instanceof Ack ack && ack.digest() == own);
    }

    private boolean endsSync(Message message) {
        return (message instanceof SyncEntries entries && entries.digest() == ledger.digest())
                || (message instanceof Introduced introduced && introduced.digest() == ledger.digest());
    }

    private void relay(NodeId requester, PingRequest request) {
        long probeId = random.nextLong() >>> 1;
        long millis = clock.millis();
        if (relays.add(probeId, new IndirectPings.Relay(requester, request.probeId(), request.target(), millis))) {
            transmitter.send(request.target(), new Ping(probeId, ledger.digest()), millis);
        } else {
            drop(DropReason.RELAY_LIMIT);
        }
    }

    long nextWakeMillis() {
        return backlog.isEmpty() ? Math.min(relays.nextWakeMillis(), dialogue.nextWakeMillis()) : clock.millis();
    }

    /** Goes on with the backlog or with pending pulls, and sends nacks for unanswered indirect pings. */
    void wake(long now) {
        if (backlog.isEmpty()) {
            pull(now);
        }
        while (!backlog.isEmpty()) {
            Waiting next = backlog.remove();
            if (ledger.overruledBy(next.sender).isPresent()) {
                drop(DropReason.REVOKED_SENDER);
            } else {
                work(next);
            }
            if (intake.accepted() >= acceptedLimit) {
                break;
            }
        }
        relays.dueForNack(now)
                .forEach(relay -> transmitter.send(relay.requester, new Nack(relay.probeId, relay.target), now));
    }

    private void drop(DropReason reason) {
        outbox.count(reason.counter());
    }
}
