package dev.weft.chat.agent;

import dev.weft.controlplane.identity.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The member list, built from the events so far. A reason is fetched for each status change, but not for the initial
 * list.
 */
final class Members {
    /** How many changed members of one reset are explained; the others keep an empty reason. */
    static final int MAX_EXPLAINED = 16;

    /** Asks the agent why a member has its status. */
    interface Explainer {
        AgentMember explain(AgentMember member, String entry);
    }

    private final Explainer explainer;
    private Map<NodeId, AgentMember> members = new LinkedHashMap<>();

    Members(Explainer explainer) {
        this.explainer = explainer;
    }

    List<AgentMember> all() {
        return List.copyOf(members.values());
    }

    void apply(String event, JsonNode data) {
        if (event.equals("reset")) {
            reset(MemberReader.all(data.path("members")));
        } else if (data.has("member")) {
            // Even an event of an unknown kind carries the member's current state.
            MemberReader.one(data.path("member")).ifPresent(member -> {
                AgentMember before = members.get(member.id());
                members.put(
                        member.id(),
                        isNews(before, member)
                                ? explain(before, member, data.path("entry").asString(""))
                                : keepReason(before, member));
            });
        }
    }

    private void reset(List<AgentMember> reported) {
        boolean first = members.isEmpty();
        Map<NodeId, AgentMember> next = new LinkedHashMap<>();
        int explained = 0;
        for (AgentMember member : reported) {
            AgentMember before = members.get(member.id());
            boolean explain = !first && isNews(before, member) && explained < MAX_EXPLAINED;
            explained += explain ? 1 : 0;
            next.put(member.id(), explain ? explain(before, member, "") : keepReason(before, member));
        }
        members = next;
    }

    /** The ledger explains joining and leaving; its newest entry need not be the cause of an absence or a return. */
    private AgentMember explain(@Nullable AgentMember before, AgentMember member, String entry) {
        AgentMember explained = explainer.explain(member, entry);
        boolean isInLedger = before == null || member.status().isGone();
        return isInLedger ? explained : member.because(explained.entry(), member.reason());
    }

    private static boolean isNews(@Nullable AgentMember before, AgentMember member) {
        return before == null || before.status() != member.status();
    }

    private static AgentMember keepReason(@Nullable AgentMember before, AgentMember member) {
        return before == null || before.status() != member.status()
                ? member
                : member.because(before.entry(), member.reason().isEmpty() ? before.reason() : member.reason());
    }
}
