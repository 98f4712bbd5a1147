package dev.weft.chat.conversation;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the core's state, apart from the conversation.
 *
 * @param self this node's chat id
 * @param startNumber how many times this node has been started
 * @param isReady whether group messages can be written: this node's feed is known to be complete
 * @param isAgentReachable whether the agent answers
 * @param members all members reported by the agent, plus their former chat ids
 * @param gaps missing messages, in conversation order
 * @param outBecause why messages written here reach nobody (this machine left or was revoked); empty while it is a
 *     member
 * @param queued direct messages that have not been sent yet
 * @param unknown direct messages whose connection broke
 * @param rooms all known rooms, including those this node has left
 * @param people who uses which machines, according to the machines' own claims
 */
public record ChatView(
        NodeId self,
        long startNumber,
        boolean isReady,
        boolean isAgentReachable,
        List<MemberView> members,
        List<Gap> gaps,
        String outBecause,
        int queued,
        int unknown,
        List<Room> rooms,
        List<Person> people) {
    public ChatView {
        members = List.copyOf(members);
        gaps = List.copyOf(gaps);
        rooms = List.copyOf(rooms);
        people = List.copyOf(people);
    }

    /**
     * The others that a message to a room counts: those that have it, and those that the room lists and that may read
     * it, even if they cannot get it. A reinstalled chat counts until its successor is a reader.
     */
    public List<NodeId> readers(Room room, long time, Set<NodeId> holders) {
        Set<NodeId> readers = new TreeSet<>(holders);
        room.members().stream().filter(member -> room.isIn(member, time)).forEach(readers::add);
        List<MemberView> known = members.stream()
                .filter(member -> member.chatId != null && readers.contains(member.chatId))
                .toList();
        for (MemberView former : known) {
            if (former.isReplaced
                    && known.stream().anyMatch(next -> !next.isReplaced && next.member.equals(former.member))) {
                readers.remove(former.chatId);
            }
        }
        readers.remove(self);
        return List.copyOf(readers);
    }

    /**
     * One member, or one former chat id of a member.
     *
     * @param member node id in the mesh
     * @param name its name
     * @param status its membership state
     * @param reason the agent's explanation of the status
     * @param chatId its id in the chat; null when it has no chat
     * @param isSelf whether it is this node
     * @param isConnected whether there is a connection to it now
     * @param isReplaced whether another chat id has replaced this one
     * @param isForked whether it has signed two messages with the same number
     * @param lastHeardAtMillis when it was last heard from in this run, by this machine's clock; 0 for never
     * @param queued direct messages to it that have no receipt yet
     */
    public record MemberView(
            NodeId member,
            String name,
            MemberStatus status,
            String reason,
            @Nullable NodeId chatId,
            boolean isSelf,
            boolean isConnected,
            boolean isReplaced,
            boolean isForked,
            long lastHeardAtMillis,
            int queued) {}
}
