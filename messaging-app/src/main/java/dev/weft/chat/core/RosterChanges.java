package dev.weft.chat.core;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.ConversationItem.Change;
import dev.weft.chat.conversation.Position;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Peers;
import dev.weft.chat.store.StoreWrite;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Applies the agent's member list and records the changes in the conversation. */
final class RosterChanges {
    /** The most members that are tracked; any others are ignored. */
    private static final int MAX_MEMBERS = 2 * ChatLimits.MAX_AUTHORS;

    /** A restart that takes longer is an absence. The agent waits as long before it alerts anybody. */
    private static final long RESTART_MILLIS = 60_000;

    private final CoreContext context;
    private final Peers peers;
    private final ToLongFunction<NodeId> lastGiven;

    /** The absent members whose absence is not shown yet; at most {@link #MAX_MEMBERS}. */
    private final Map<NodeId, Restart> restarts = new TreeMap<>();

    private record Restart(Roster.Member member, long untilMillis) {}

    /** @param lastGiven the hybrid time of the latest thing that a chat is known here to have been given */
    RosterChanges(CoreContext context, Peers peers, ToLongFunction<NodeId> lastGiven) {
        this.context = context;
        this.peers = peers;
        this.lastGiven = lastGiven;
    }

    void take(Roster roster, Moment now) {
        boolean isFirst = peers.members().isEmpty();
        List<Roster.Member> members = new ArrayList<>(roster.members());
        members.addAll(forgotten(roster));
        // One list may hold both a member's end and the member that takes its chat over.
        members.sort(Comparator.comparing(member -> !member.status().isGone()));
        for (Roster.Member member : members) {
            StoreWrite.MemberKnown before = peers.member(member.id());
            take(member, isFirst, now);
            if (member.status() == MemberStatus.REVOKED) {
                revoke(member, before == null || before.status() != MemberStatus.REVOKED, now);
            }
        }
    }

    /** Shows the absence of those that have not come back from a restart. */
    void noteOverdue(Moment now) {
        for (Restart restart : List.copyOf(restarts.values())) {
            if (now.millis() >= restart.untilMillis) {
                restarts.remove(restart.member.id());
                note(restart.member, Change.FAILED, restart.member.reason(), now);
            }
        }
    }

    /**
     * The members that the agent no longer lists and whose chat another member announces. This chat has missed their
     * end, so it assumes a revocation.
     */
    private List<Roster.Member> forgotten(Roster roster) {
        Set<NodeId> listed = roster.members().stream().map(Roster.Member::id).collect(Collectors.toSet());
        List<Roster.Member> forgotten = new ArrayList<>();
        for (Roster.Member member : roster.members()) {
            Announcement chat = member.chat();
            if (chat != null) {
                peers.get(chat.chatId())
                        .map(peer -> peers.member(peer.member()))
                        .filter(owner -> !listed.contains(owner.member())
                                && !owner.status().isGone())
                        .ifPresent(owner -> forgotten.add(new Roster.Member(
                                owner.member(), owner.name(), MemberStatus.REVOKED, "it was forgotten", "", null)));
            }
        }
        return forgotten;
    }

    /** Concerns every chat that the member has had, also one that it has replaced or passed on. */
    private void revoke(Roster.Member member, boolean isNews, Moment now) {
        Announcement chat = member.chat();
        NodeId announced = chat == null ? null : chat.chatId();
        long at = Math.max(1, HybridTime.of(Math.min(member.sinceMillis(), now.wallMillis())) - 1);
        for (StoreWrite.PeerKnown peer : peers.all()) {
            boolean isIts = peer.member().equals(member.id()) || peer.chatId().equals(announced);
            if (isIts && (isNews || peers.revokedAt(peer.chatId()) == 0)) {
                peers.revoke(peer.chatId(), at, at);
            }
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
        boolean wasRestarting = member.status() != MemberStatus.DEAD && restarts.remove(member.id()) != null;
        if (change == Change.FAILED && member.isRestarting()) {
            restarts.put(member.id(), new Restart(member, now.millis() + RESTART_MILLIS));
        } else if (change != null && !(change == Change.BACK && wasRestarting)) {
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
        if (!owner.equals(member.id()) && member.status().isGone()) {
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
                known == null ? 0 : known.highestStart(),
                chat.erases());
        if (!now.equals(known)) {
            peers.put(now);
        }
        return chatId;
    }

    /**
     * A machine that leaves and rejoins is a new member with the same chat, as the chat key's signature proves. While
     * the former member is still in the network, a second one with that key would be a copy.
     */
    private boolean inherits(NodeId chatId, NodeId owner) {
        StoreWrite.MemberKnown before = peers.member(owner);
        if (before == null || !before.status().isGone()) {
            return false;
        }
        if (before.status() == MemberStatus.REVOKED) {
            // All that the chat was given so far was meant for the revoked machine.
            peers.revoke(chatId, 1, lastGiven.applyAsLong(chatId));
        }
        if (chatId.equals(before.chatId())) {
            peers.put(new StoreWrite.MemberKnown(
                    before.member(), before.name(), before.status(), before.reason(), before.entry(), null));
        }
        return true;
    }

    private void replace(NodeId former) {
        peers.get(former).ifPresent(peer -> peers.put(peer.with(true, peer.highestStart())));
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
        context.outbox.add(item);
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
