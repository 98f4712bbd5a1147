package dev.weft.chat.core;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.ConversationItem.Change;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.core.step.Peers;
import dev.weft.chat.store.StoreWrite;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import org.jspecify.annotations.Nullable;

/** Applies the agent's member list and records the changes in the conversation. */
final class RosterChanges {
    /** The most members that are tracked; any others are ignored. */
    private static final int MAX_MEMBERS = 2 * ChatLimits.MAX_AUTHORS;

    private final CoreContext context;
    private final Peers peers;

    RosterChanges(CoreContext context, Peers peers) {
        this.context = context;
        this.peers = peers;
    }

    void take(Roster roster, Moment now) {
        boolean isFirst = peers.members().isEmpty();
        for (Roster.Member member : roster.members()) {
            take(member, isFirst, now);
        }
    }

    private void take(Roster.Member member, boolean isFirst, Moment now) {
        StoreWrite.MemberKnown before = peers.member(member.id());
        if (before == null && peers.members().size() >= MAX_MEMBERS) {
            context.counters.count("members.too-many");
            return;
        }
        NodeId chatId = chatOf(member, before);
        boolean isSelf = context.self.equals(chatId);
        StoreWrite.MemberKnown after = new StoreWrite.MemberKnown(
                member.id(), member.name(), member.status(), member.reason(), member.entry(), chatId);
        if (after.equals(before)) {
            return;
        }
        // The agent shows a short id until a member announces its name; the join is shown once the name is known.
        MemberStatus shown = before == null || isNameless(before.member(), before.name()) ? null : before.status();
        Change change =
                isFirst || isSelf || isNameless(member.id(), member.name()) ? null : change(shown, member.status());
        if (change != null) {
            note(member, change, member.reason(), now);
        }
        NodeId former = before == null ? null : before.chatId();
        if (former != null && !former.equals(chatId)) {
            replace(former);
            note(member, Change.REPLACED, "messages for its former key cannot be delivered any more", now);
        }
        peers.put(after);
        context.outbox.viewChanged();
    }

    /** The member's current chat id, or its previous one if it announces none or announces another member's. */
    private @Nullable NodeId chatOf(Roster.Member member, StoreWrite.@Nullable MemberKnown before) {
        NodeId former = before == null ? null : before.chatId();
        Announcement chat = member.chat();
        if (chat == null) {
            return former;
        }
        NodeId chatId = chat.chatId();
        StoreWrite.PeerKnown known = peers.get(chatId).orElse(null);
        if (known == null && peers.all().size() >= ChatLimits.MAX_AUTHORS) {
            context.counters.count("peers.too-many");
            return former;
        }
        NodeId owner = known == null ? member.id() : known.member();
        if (!owner.equals(member.id()) && isGone(member.status())) {
            return former;
        }
        if (!owner.equals(member.id()) && !inherits(chatId, owner)) {
            context.counters.count("peers.key-of-another");
            return former;
        }
        StoreWrite.PeerKnown now = new StoreWrite.PeerKnown(
                chatId,
                chat.key(),
                chat.seal(),
                member.id(),
                member.name(),
                false,
                known == null ? 0 : known.highestStart());
        if (!now.equals(known)) {
            peers.put(now);
        }
        peers.announced(chatId, chat.rooms());
        return chatId;
    }

    private static boolean isGone(MemberStatus status) {
        return status == MemberStatus.LEFT || status == MemberStatus.REVOKED;
    }

    /**
     * A machine that leaves and rejoins is a new member with the same chat, as the chat key's signature proves. While
     * the former member is still in the network, a second one with that key would be a copy.
     */
    private boolean inherits(NodeId chatId, NodeId owner) {
        StoreWrite.MemberKnown before = peers.member(owner);
        if (before == null || !isGone(before.status())) {
            return false;
        }
        if (chatId.equals(before.chatId())) {
            peers.put(new StoreWrite.MemberKnown(
                    before.member(), before.name(), before.status(), before.reason(), before.entry(), null));
        }
        return true;
    }

    private void replace(NodeId former) {
        peers.get(former)
                .ifPresent(peer -> peers.put(new StoreWrite.PeerKnown(
                        peer.chatId(),
                        peer.key(),
                        peer.seal(),
                        peer.member(),
                        peer.name(),
                        true,
                        peer.highestStart())));
    }

    private static boolean isNameless(NodeId member, String name) {
        return name.equals(member.shortText());
    }

    /** The conversation event for a status change; null for changes that are not shown. */
    private static @Nullable Change change(@Nullable MemberStatus before, MemberStatus after) {
        if (before == after) {
            return null;
        }
        return switch (after) {
            case LEFT -> before == null ? null : Change.LEFT;
            case REVOKED -> before == null ? null : Change.REVOKED;
            case DEAD -> before == null ? null : Change.FAILED;
            case ALIVE, SUSPECT, UNKNOWN -> before == null ? Change.JOINED : before.isPresent() ? null : Change.BACK;
        };
    }

    private void note(Roster.Member member, Change change, String reason, Moment now) {
        ConversationItem.Membership item = new ConversationItem.Membership(
                new Position(context.nextTime(now), context.self, 0),
                context.nextArrival(),
                now.wallMillis(),
                member.id(),
                member.name(),
                change,
                reason,
                member.entry());
        context.outbox.write(new StoreWrite.ItemAdded(item));
        context.outbox.notice(new Notice.ItemAdded(item));
        context.outbox.log(
                false,
                "member-" + change.word(),
                "member",
                member.id(),
                "name",
                member.name(),
                "cause",
                shortEntry(member.entry()),
                "reason",
                reason);
    }

    /** Shortens the author's id as the agent's log does, so that the two logs can be correlated. */
    private static String shortEntry(String entry) {
        return entry.replaceFirst("^(.{8})[^/]*", "$1");
    }
}
