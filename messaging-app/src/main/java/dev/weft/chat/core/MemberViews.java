package dev.weft.chat.core;

import dev.weft.chat.conversation.ChatView;
import dev.weft.chat.conversation.PersonLabels;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.text.Mentions;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the views of members and their chats for front ends. */
final class MemberViews {
    private final CoreContext context;
    private final Parts parts;

    MemberViews(CoreContext context, Parts parts) {
        this.context = context;
        this.parts = parts;
    }

    List<ChatView.MemberView> all() {
        List<ChatView.MemberView> views = new ArrayList<>();
        for (StoreWrite.MemberKnown member : parts.peers.members()) {
            views.add(view(member, member.chatId()));
        }
        for (StoreWrite.PeerKnown peer : parts.peers.all()) {
            StoreWrite.MemberKnown member = parts.peers.member(peer.member());
            if (member != null && !peer.chatId().equals(member.chatId())) {
                views.add(view(member, peer.chatId()));
            }
        }
        return views;
    }

    /** The names that count as a mention of this machine, including those of its user's other machines. */
    Mentions.Callee self() {
        return new PersonLabels(parts.people.all(), all()).callee(context.self);
    }

    private ChatView.MemberView view(StoreWrite.MemberKnown member, @Nullable NodeId chatId) {
        boolean isReplaced = chatId != null && !chatId.equals(member.chatId());
        MemberStatus status = member.status();
        return new ChatView.MemberView(
                member.member(),
                member.name(),
                status,
                member.reason(),
                chatId,
                context.self.equals(chatId),
                chatId != null && parts.connections.to(chatId).isPresent(),
                isReplaced,
                chatId != null && parts.feeds.isForked(chatId),
                chatId == null ? 0 : parts.peers.heardAt(chatId),
                chatId == null ? 0 : parts.directOutbox.openTo(chatId));
    }
}
