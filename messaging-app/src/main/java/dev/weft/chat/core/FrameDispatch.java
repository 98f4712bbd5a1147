package dev.weft.chat.core;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.Origin;
import dev.weft.chat.conversation.Stubs;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.frame.FrameCodec;
import dev.weft.chat.core.group.GroupIntake;
import dev.weft.chat.core.group.GroupIntake.Verdict;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.store.StoreWrite;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Dispatches each incoming frame to the part of the core that handles it. */
final class FrameDispatch {
    /** Live messages per step; the runtime takes a step long before this is reached. */
    private static final int MAX_LIVE = 4_096;

    private final CoreContext context;
    private final Parts parts;
    private List<Live> live = new ArrayList<>();

    /** A newly written message and the connection to its author. */
    private record Live(Connection from, Entry entry) {}

    FrameDispatch(CoreContext context, Parts parts) {
        this.context = context;
        this.parts = parts;
    }

    /**
     * Handles one frame.
     *
     * @return the reason to close the connection; empty when it may stay open
     */
    Optional<String> take(Connection connection, byte[] bytes, Moment now) {
        if (!connection.frames.take(now.millis())) {
            context.counters.count("frames.too-many");
            return Optional.empty();
        }
        try {
            FrameCodec.Received received = FrameCodec.decode(bytes);
            if (received.frame() instanceof Frame.Unknown) {
                context.counters.count("frames.unknown-type");
                return Optional.empty();
            }
            if (isOld(connection, received.start())) {
                context.counters.count("frames.old-incarnation");
                return Optional.empty();
            }
            parts.peers.heard(connection.peer, now);
            return take(connection, received.frame(), now);
        } catch (MalformedException e) {
            context.counters.count("frames.malformed");
            context.outbox.log(
                    true,
                    "frame-malformed",
                    "peer",
                    connection.peer,
                    "connection",
                    connection.id,
                    "why",
                    String.valueOf(e.getMessage()));
            return Optional.of("malformed");
        }
    }

    /** Whether its sender has been seen with a higher start number. */
    private boolean isOld(Connection connection, long start) {
        StoreWrite.PeerKnown peer = parts.peers.get(connection.peer).orElse(null);
        if (peer == null || start < peer.highestStart()) {
            return true;
        }
        parts.peers.sawStart(peer, start);
        return false;
    }

    private Optional<String> take(Connection connection, Frame frame, Moment now) throws MalformedException {
        switch (frame) {
            case Frame.Have have -> have(connection, have);
            case Frame.Stored stored -> parts.marks.confirmed(connection, stored);
            case Frame.Pull pull -> parts.pullServer.answer(connection, pull, now);
            case Frame.Entries entries -> entries(connection, entries, now);
            case Frame.Live live -> {
                return live(connection, live);
            }
            case Frame.Direct direct -> parts.directInbox.take(connection, direct.wire(), now);
            case Frame.ReceiptGiven receipt -> parts.directOutbox.receipt(connection, receipt.wire(), now);
            case Frame.ReceiptAsked asked -> parts.directInbox.asked(connection, asked.id(), now);
            case Frame.Outdated outdated -> outdated(outdated.highestStart());
            case Frame.Files files -> parts.files.advertised(connection, files, now);
            case Frame.FilesGone gone -> parts.files.gone(connection, gone, now);
            case Frame.PieceAsked asked -> parts.files.asked(connection, asked);
            case Frame.Piece piece -> parts.files.piece(connection, piece, now);
            case Frame.Sealed sealed -> {
                parts.rooms.take(connection, sealed.bytes(), now);
                parts.changed();
            }
            case Frame.Claims claims -> parts.people.take(connection, claims, now);
            case Frame.Time time -> parts.times.take(connection, time, now);
            case Frame.Unknown _ -> context.counters.count("frames.unknown-type");
        }
        return Optional.empty();
    }

    private void have(Connection connection, Frame.Have have) {
        if (have.isComplete()) {
            connection.has.clear();
            connection.hasReportedAll = true;
        }
        for (Frame.Held held : have.feeds()) {
            if (connection.has.size() < ChatLimits.MAX_AUTHORS || connection.has.containsKey(held.author())) {
                connection.has.put(held.author(), held);
            }
        }

        parts.pulls.said(connection);
        parts.changed();
    }

    /** Defers the message to the end of the step, since a successor in the same step saves checking its signature. */
    private Optional<String> live(Connection connection, Frame.Live frame) {
        Entry entry = GroupIntake.read(frame.wire()).orElse(null);
        if (entry == null || !entry.author().equals(connection.peer)) {
            context.counters.count("entries.not-of-the-sender");
            return Optional.of("bad-entry");
        }
        if (live.size() < MAX_LIVE) {
            live.add(new Live(connection, entry));
            parts.signatures.came(entry);
        } else {
            context.counters.count("frames.too-many");
        }
        return Optional.empty();
    }

    /** Processes the deferred live messages; returns the connections that delivered forged ones. */
    Set<Connection> takeLive(Moment now) {
        Set<Connection> forgers = new LinkedHashSet<>();
        List<Live> came = live;
        live = new ArrayList<>();
        for (Live each : came) {
            if (!forgers.contains(each.from)) {
                Verdict verdict = parts.intake.take(each.entry, each.from, Origin.LIVE, now);
                taken(each.from, each.entry, verdict, now);
                if (verdict == Verdict.FORGED) {
                    forgers.add(each.from);
                }
            }
        }
        return forgers;
    }

    /**
     * A bad entry discredits the peer as a source but keeps the connection open, as the peer may only be relaying it.
     */
    private void entries(Connection connection, Frame.Entries answer, Moment now) {
        List<Entry> given = new ArrayList<>(parts.pulls.answered(connection, answer));
        given.forEach(parts.signatures::came);
        // A stub is accepted on account of its deletion, which has a higher number.
        given.sort(Comparator.comparing(entry -> Stubs.isStub(entry.wire())));
        for (Entry entry : given) {
            if (entry.author().equals(context.self)) {
                returned(connection, entry, now);
            } else {
                taken(connection, entry, parts.intake.take(entry, connection, Origin.RECOVERED, now), now);
            }
        }
        parts.changed();
    }

    /** An entry of this node's own feed proves a delivery, or reveals a history that was lost. */
    private void returned(Connection connection, Entry entry, Moment now) {
        Verdict verdict = parts.intake.take(entry, connection, Origin.RECOVERED, now);
        parts.marks.returned(connection, entry);
        if (verdict == Verdict.UNBACKED) {
            parts.resends.stubCameBack(now);
        }
        if (verdict == Verdict.MISFIT) {
            parts.resends.conflictsWith(entry, now);
        } else if (verdict != Verdict.KNOWN) {
            taken(connection, entry, verdict, now);
        }
    }

    private void taken(Connection connection, Entry entry, Verdict verdict, Moment now) {
        NodeId author = entry.author();
        switch (verdict) {
            case STORED -> {
                connection.addHeld(author, entry.sequence());
                parts.haves.stored(entry, now);
                parts.retention.stored(author, now);
                parts.changed();
            }
            case KNOWN -> {
                connection.addHeld(author, entry.sequence());
                parts.haves.changed(author, now);
            }
            // The peer does hold what it reported, and must remain a source for the author's other entries.
            case MISFIT -> parts.changed();
            case UNBACKED -> connection.removeHeld(author, entry.sequence(), entry.sequence(), false);
            case NOBODYS, FORGED -> parts.pulls.rejectEntry(connection, entry);
        }
    }

    /**
     * A peer reports that this node's store is an old copy, so continue above the start number that the peer has seen.
     */
    private void outdated(long highestStart) {
        boolean isCredible = highestStart <= context.start() + ChatLimits.MAX_START_JUMP;
        if (highestStart >= context.start() && isCredible) {
            context.raiseStart(highestStart);
            context.outbox.log(true, "start-number-raised", "to", context.start());
        } else if (!isCredible) {
            context.counters.count("frames.outdated-incredible");
        }
    }
}
