package dev.weft.chat.core;

import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ChatView;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.DirectState;
import dev.weft.chat.conversation.Gap;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.conversation.Preferences;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.attention.Additions;
import dev.weft.chat.core.attention.Targets;
import dev.weft.chat.core.attention.UnreadTexts;
import dev.weft.chat.core.files.FileExchange;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.people.People;
import dev.weft.chat.core.rooms.Rooms;
import dev.weft.chat.core.step.ChatConfig;
import dev.weft.chat.core.step.ChatStep;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.store.ChatStore;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.store.StoredState;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * One chat node: tracks which messages it has, which are missing, and which were delivered. It is given frames,
 * commands and the time, and {@link #takeStep} returns what to store and send. Several frames and messages may be
 * batched into one step; any other input requires that no step is pending. A step that has been taken must be carried
 * out before the core gets more input. Not thread-safe.
 */
public final class ChatCore {
    private static final long HOUSEKEEPING_MILLIS = 5_000;

    private final CoreContext context;
    private final Parts parts;
    private final FrameDispatch dispatch;
    private Moment now;
    private boolean isAgentReachable;
    private long housekeepingAt;
    private List<Gap> gaps = List.of();

    /** Resumes from the store with the next start number. The first step must be taken before anything is sent. */
    public ChatCore(
            ChatConfig config,
            ChatIdentity identity,
            Crypto crypto,
            RandomGenerator random,
            ChatStore store,
            Moment now) {
        StoredState state = store.load();
        this.context = new CoreContext(config, identity, crypto, random, store, state);
        this.parts = new Parts(context, state, now);
        this.dispatch = new FrameDispatch(context, parts);
        this.now = now;
        this.housekeepingAt = now.millis();
    }

    public ChatConfig config() {
        return context.config;
    }

    /** The start number for the next hello; it may increase while the node runs. */
    public long startNumber() {
        return context.start();
    }

    /** Applies the agent's current member list. */
    public void roster(Roster roster, Moment time) {
        now = time;
        isAgentReachable = roster.isAgentReachable();
        parts.ownFeed.rosterCame();
        parts.pulls.rosterCame();
        parts.rosterChanges.take(roster, now);
        for (Connection connection : parts.connections.list()) {
            if (!parts.peers.isWelcome(connection.peer)) {
                close(connection, "not-welcome");
            }
        }
        parts.directOutbox.expireAndRetry(now);
        parts.directOutbox.flagNamesakes();
        parts.people.rosterCame();
        parts.rooms.rosterCame(now);
        parts.attention.rosterChanged();
        parts.changed();
        context.outbox.viewChanged();
    }

    /**
     * A connection is established, and the peer has proven its key.
     *
     * @param connection any positive number not used since the start
     */
    public void connected(long connection, NodeId chatId, long startNumber, Moment time) {
        now = time;
        StoreWrite.PeerKnown peer = parts.peers.get(chatId).orElse(null);
        if (peer == null || !parts.peers.isWelcome(chatId)) {
            context.counters.count("connections.not-welcome");
            context.outbox.close(connection, "not-welcome");
            return;
        }
        if (startNumber < peer.highestStart()) {
            context.counters.count("connections.old-incarnation");
            context.outbox.send(connection, context.start(), new Frame.Outdated(peer.highestStart()));
            context.outbox.close(connection, "old-incarnation");
            return;
        }
        parts.connections.to(chatId).ifPresent(former -> close(former, "duplicate"));
        parts.peers.sawStart(peer, startNumber);
        parts.peers.heard(chatId, now);
        Connection made = new Connection(connection, chatId);
        made.fullReportAtMillis = now.millis();
        parts.connections.add(made);
        context.outbox.log(
                false,
                "connected",
                "connection",
                connection,
                "peer",
                chatId,
                "name",
                peer.name(),
                "start",
                startNumber);
        parts.directOutbox.connected(made, now);
        parts.files.connected(made);
        parts.people.connected(made);
        parts.changed();
        context.outbox.viewChanged();
    }

    /** A connection has closed; also called when the core asked for that. */
    public void disconnected(long connection, String cause, Moment time) {
        now = time;
        parts.connections.remove(connection).ifPresent(gone -> {
            parts.pulls.disconnected(connection);
            parts.directOutbox.disconnected(gone, cause, now);
            parts.files.disconnected(gone, now);
            parts.rooms.disconnected(gone, now);
            parts.people.disconnected(gone);
            parts.peers.seen(gone.peer, now);
            context.outbox.log(false, "disconnected", "connection", connection, "peer", gone.peer, "cause", cause);
            parts.changed();
            context.outbox.viewChanged();
        });
    }

    private void close(Connection connection, String reason) {
        context.counters.count("connections.closed-" + reason);
        context.outbox.close(connection.id, reason);
        disconnected(connection.id, reason, now);
    }

    /** Handles a frame, given without its length prefix. */
    public void received(long connection, byte[] frame, Moment time) {
        now = time;
        parts.connections
                .get(connection)
                .ifPresent(from -> dispatch.take(from, frame, now).ifPresent(reason -> close(from, reason)));
    }

    /** Writes one message to everyone, with exactly this text field. */
    public ConversationItem.Group sendGroup(String text, Moment time) throws ChatRefusedException {
        return (ConversationItem.Group) composer(time).writeOne(Scope.GROUP, text);
    }

    /** Writes one message to a chat or a room, with exactly this text field. */
    public ConversationItem.Direct sendDirect(NodeId to, String text, Moment time) throws ChatRefusedException {
        return (ConversationItem.Direct) composer(time).writeOne(Scope.with(to), text);
    }

    /** Writes texts of any length, replies, reactions, edits and deletions at the given time. */
    public Composer composer(Moment time) {
        now = time;
        return new Composer(context, parts, time);
    }

    /** Who uses which machines. */
    public People people() {
        return parts.people;
    }

    /** Who is in which room. */
    public Rooms rooms() {
        return parts.rooms;
    }

    /** Marks messages as read because the user has been shown them. Ids of other messages are ignored. */
    public void markShown(Collection<MessageId> messages, Moment time) {
        now = time;
        parts.attention.shown(messages);
    }

    /** Marks all of a part of the conversation as read up to a position, shown or not, because the user says so. */
    public void markRead(Scope scope, Position upTo, Moment time) {
        now = time;
        context.outbox.write(new StoreWrite.MarkedRead(scope, upTo));
        context.outbox.notice(new Notice.MarkedRead(scope, upTo));
    }

    /** Files that messages offer. */
    public FileExchange files() {
        return parts.files;
    }

    /** Which message an operation refers to. */
    public Targets targets() {
        return parts.targets;
    }

    /** Additions to messages: reactions and edits. */
    public Additions additions() {
        return parts.additions;
    }

    /** Whether a chat erases what is deleted. One of version 0.8 only hides it, and one that is not known here may. */
    public boolean erases(NodeId chatId) {
        return chatId.equals(context.self) || parts.peers.erases(chatId);
    }

    /** The user's notification preferences. */
    public Preferences preferences() {
        return parts.attention.preferences();
    }

    public void prefer(Preferences preferences, Moment time) {
        now = time;
        parts.attention.prefer(preferences);
    }

    /** The counts of unread messages, and the unread mentions. */
    public UnreadTexts unread() {
        return parts.attention.unread();
    }

    /** How many unread messages mention this machine, in all conversations. */
    public int unreadMentions() {
        return unread().mentions(Scope.ALL).size();
    }

    /** Runs the timers; called when {@link #nextWakeMillis} is reached. */
    public void wake(Moment time) {
        now = time;
        parts.pulls.giveUp(now);
        parts.directOutbox.expireAndRetry(now);
        parts.ownFeed.checkSettled(now);
        if (parts.resends.writeDueCopies(now)) {
            parts.retention.stored(context.self, now);
            parts.changed();
        }
        parts.files.wake(now);
        if (now.millis() >= housekeepingAt) {
            housekeepingAt = now.millis() + HOUSEKEEPING_MILLIS;
            parts.times.askIfDue(now);
            parts.retention.age(now);
            parts.rosterChanges.noteOverdue(now);
            parts.changed();
        }
    }

    /** When to call {@link #wake}, on the {@link Moment#millis} clock. */
    public long nextWakeMillis() {
        long next = Math.min(housekeepingAt, parts.ownFeed.nextWakeMillis(now));
        next = Math.min(next, Math.min(parts.haves.nextWakeMillis(), parts.pulls.nextWakeMillis()));
        next = Math.min(next, Math.min(parts.marks.nextWakeMillis(), parts.attention.nextWakeMillis()));
        next = Math.min(next, Math.min(parts.files.nextWakeMillis(), parts.rooms.nextWakeMillis()));
        return Math.min(next, Math.min(parts.directOutbox.nextWakeMillis(), parts.resends.nextWakeMillis()));
    }

    /** Returns the work accumulated since the last step. */
    public ChatStep takeStep() {
        // Messages accepted below are reported to peers in the next step, so this one need not wait for the disk.
        parts.haves.report(now);
        dispatch.takeLive(now).forEach(connection -> close(connection, "bad-entry"));
        parts.marks.writeDueMarks(now);
        if (parts.takeChanged()) {
            parts.pulls.ask(now);
            parts.ownFeed.checkSettled(now);
            List<Gap> found = new ArrayList<>(parts.gaps.all(now));
            found.addAll(parts.rooms.gaps(ChatLimits.MAX_GAPS, now));
            if (!found.equals(gaps)) {
                gaps = found;
                context.outbox.viewChanged();
            }
        }
        parts.rooms.runDueWork(now);
        parts.additions.processStep();
        parts.eraser.processStep(now);
        parts.attention.processStep(now);
        parts.files.processStep(now);
        context.noteAge(now);
        ChatStep step = context.outbox.take();
        parts.feeds.settle();
        parts.signatures.settle();
        parts.directInbox.settle();
        parts.rooms.settle();
        return step;
    }

    /** The arrival number of the newest item. */
    public long lastArrival() {
        return context.lastArrival();
    }

    /** Event counts since this core started, by name. */
    public Map<String, Long> counters() {
        return context.counters.all();
    }

    /** The core's state, apart from the conversation. */
    public ChatView view() {
        return new ChatView(
                context.self,
                context.start(),
                parts.ownFeed.isSettled(),
                isAgentReachable,
                new MemberViews(context, parts).all(),
                gaps,
                parts.peers.outBecause(),
                parts.directOutbox.count(DirectState.QUEUED),
                parts.directOutbox.count(DirectState.UNKNOWN),
                List.copyOf(parts.rooms.all()),
                parts.people.all());
    }
}
