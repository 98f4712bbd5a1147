package dev.weft.chat.conversation;

import dev.weft.chat.conversation.ChatView.MemberView;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Unambiguous labels for machines: the name if it is unique, otherwise the name followed by a short id, as in the
 * agent's hosts file. A member that has left or was revoked does not make a current member's name ambiguous.
 */
public final class Labels {
    /** Leaves room for '-' and a short id after the name. */
    private static final int MAX_STEM = NodeName.MAX_LENGTH - 9;

    private final Map<NodeId, String> ofMembers = new HashMap<>();
    private final Map<NodeId, String> ofChats = new HashMap<>();

    public Labels(List<MemberView> all) {
        List<MemberView> members =
                all.stream().filter(member -> !member.isReplaced()).toList();
        Map<String, Long> present = members.stream()
                .filter(member -> !member.status().isGone())
                .collect(Collectors.groupingBy(MemberView::name, Collectors.counting()));
        Map<String, Long> known =
                members.stream().collect(Collectors.groupingBy(MemberView::name, Collectors.counting()));
        for (MemberView member : members) {
            Map<String, Long> rivals = member.status().isGone() ? known : present;
            boolean isAlone = rivals.getOrDefault(member.name(), 0L) == 1;
            ofMembers.put(
                    member.member(),
                    isAlone
                            ? member.name()
                            : withId(member.name(), member.member().shortText()));
        }
        // A member may have generated an id with the same prefix as another's.
        Set<String> seen = new HashSet<>();
        Set<String> twice =
                ofMembers.values().stream().filter(label -> !seen.add(label)).collect(Collectors.toSet());
        ofMembers.replaceAll((member, label) -> twice.contains(label) ? withId(label, member.toString()) : label);
        for (MemberView member : all) {
            NodeId chatId = member.chatId();
            if (chatId != null) {
                ofChats.put(
                        chatId,
                        member.isReplaced()
                                ? withId(member.name(), chatId.shortText())
                                : ofMember(member.member(), ""));
            }
        }
    }

    private static String withId(String name, String id) {
        return name.substring(0, Math.min(name.length(), MAX_STEM)) + "-" + id;
    }

    /** @param name the name recorded at the time; the fallback for a member that is no longer known */
    public String ofMember(NodeId member, String name) {
        return ofMembers.getOrDefault(member, name);
    }

    public String ofChat(NodeId chatId) {
        String label = ofChats.getOrDefault(chatId, "");
        return label.isEmpty() ? chatId.shortText() : label;
    }

    public String of(MemberView member) {
        NodeId chatId = member.chatId();
        return chatId == null ? ofMember(member.member(), member.name()) : ofChat(chatId);
    }
}
