package dev.weft.chat.core;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The members as reported by the agent.
 *
 * @param isAgentReachable whether the agent responds; if not, the members are from its last report
 * @param members all members, including this machine
 */
public record Roster(boolean isAgentReachable, List<Member> members) {
    public Roster {
        members = List.copyOf(members);
    }

    /**
     * One member.
     *
     * @param id its node id in the mesh
     * @param name its display name
     * @param status its membership state
     * @param sinceMillis when that state began, by the wall clock of whoever declared it
     * @param reason the agent's explanation of the status; may be empty
     * @param entry the agent's reference to the entry that caused the status; may be empty
     * @param chat its chat announcement, read by {@link Announcement#read}; null when it has none
     * @param isRestarting whether its agent has given notice that it will be right back
     */
    public record Member(
            NodeId id,
            String name,
            MemberStatus status,
            long sinceMillis,
            String reason,
            String entry,
            @Nullable Announcement chat,
            boolean isRestarting) {
        /** A member that has given no notice. */
        public Member(
                NodeId id,
                String name,
                MemberStatus status,
                long sinceMillis,
                String reason,
                String entry,
                @Nullable Announcement chat) {
            this(id, name, status, sinceMillis, reason, entry, chat, false);
        }

        /** A member whose state counts from the moment that it is reported. */
        public Member(
                NodeId id, String name, MemberStatus status, String reason, String entry, @Nullable Announcement chat) {
            this(id, name, status, Long.MAX_VALUE, reason, entry, chat);
        }
    }
}
