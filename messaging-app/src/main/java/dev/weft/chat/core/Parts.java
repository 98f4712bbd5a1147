package dev.weft.chat.core;

import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.attention.Additions;
import dev.weft.chat.core.attention.Notifier;
import dev.weft.chat.core.attention.Targets;
import dev.weft.chat.core.direct.DirectInbox;
import dev.weft.chat.core.direct.DirectOutbox;
import dev.weft.chat.core.files.FileExchange;
import dev.weft.chat.core.group.DeliveryMarks;
import dev.weft.chat.core.group.Feeds;
import dev.weft.chat.core.group.Gaps;
import dev.weft.chat.core.group.GroupIntake;
import dev.weft.chat.core.group.Haves;
import dev.weft.chat.core.group.OwnFeed;
import dev.weft.chat.core.group.Parents;
import dev.weft.chat.core.group.PullServer;
import dev.weft.chat.core.group.Pulls;
import dev.weft.chat.core.group.Resends;
import dev.weft.chat.core.group.Retention;
import dev.weft.chat.core.group.Signatures;
import dev.weft.chat.core.people.People;
import dev.weft.chat.core.rooms.Rooms;
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Peers;
import dev.weft.chat.store.ChatStore;
import dev.weft.chat.store.StoredState;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;

/** The parts of one core, in dependency order. */
final class Parts {
    final Feeds feeds;
    final Peers peers;
    final Connections connections = new Connections();
    final Parents parents;
    final Signatures signatures;
    final GroupIntake intake;
    final DeliveryMarks marks;
    final Haves haves;
    final Retention retention;
    final Pulls pulls;
    final PullServer pullServer;
    final Gaps gaps;
    final OwnFeed ownFeed;
    final Resends resends;
    final RosterChanges rosterChanges;
    final DirectOutbox directOutbox;
    final DirectInbox directInbox;
    final People people;
    final Notifier attention;
    final Targets targets;
    final Additions additions;
    final Rooms rooms;
    final Eraser eraser;
    final TimeExchange times;
    final FileExchange files;

    /** Whether the local messages, or those that peers report, have changed since the last check. */
    private boolean isChanged = true;

    Parts(CoreContext context, StoredState state, Moment now) {
        eraser = new Eraser(context, this);
        times = new TimeExchange(context, this, now);
        feeds = new Feeds(context.store, state);
        peers = new Peers(context, state);
        parents = new Parents(context, feeds, peers);
        signatures = new Signatures(context, feeds);
        intake = new GroupIntake(context, feeds, peers, parents, signatures, eraser::backing);
        marks = new DeliveryMarks(context, feeds, state);
        haves = new Haves(context, feeds, connections);
        retention = new Retention(context, feeds, marks, haves);
        pulls = new Pulls(context, feeds, peers, connections, marks);
        pullServer = new PullServer(context, feeds, peers);
        gaps = new Gaps(context, feeds, peers, connections);
        ownFeed = new OwnFeed(context, feeds, parents, peers, connections, now);
        resends = new Resends(context, feeds, ownFeed, haves);
        rosterChanges = new RosterChanges(context, peers, chatId -> lastGiven(context.store, chatId));
        directOutbox = new DirectOutbox(context, peers, connections, state, now);
        directInbox = new DirectInbox(context, peers);
        people = new People(context, peers, connections, state.claims(), this::peopleChanged);
        MemberViews views = new MemberViews(context, this);
        targets = new Targets(context, peers, feeds);
        additions = new Additions(context, targets);
        attention = new Notifier(context, targets, additions, state.preferences(), views::self);
        rooms = new Rooms(context, peers, connections, eraser::backing);
        files = new FileExchange(context, connections, this::mayRead);
    }

    private boolean mayRead(NodeId with, NodeId reader, long time) {
        return with.equals(reader) ? !peers.hasLost(reader, time) : rooms.mayRead(with, reader, time);
    }

    /** The hybrid time of the chat's latest place in a room, link to a person, or direct message. */
    private long lastGiven(ChatStore store, NodeId chatId) {
        long direct = store.conversation(Scope.with(chatId), null, null, 1).items().stream()
                .mapToLong(item -> item.position().time())
                .max()
                .orElse(0);
        return Math.max(direct, Math.max(rooms.lastEntry(chatId), people.lastNamed(chatId)));
    }

    private void peopleChanged() {
        attention.namesChanged();
    }

    void changed() {
        isChanged = true;
    }

    boolean takeChanged() {
        boolean was = isChanged;
        isChanged = false;
        return was;
    }
}
