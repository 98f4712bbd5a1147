package dev.weft.agent.decision.json;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;

/**
 * A node's id and name.
 *
 * @param id 26 characters
 * @param name its display name
 */
public record NamedNodeJson(String id, String name) {
    public static NamedNodeJson of(Member member) {
        return new NamedNodeJson(member.id().toString(), member.name());
    }

    public static NamedNodeJson of(NodeId node, LedgerCopy ledger) {
        return new NamedNodeJson(node.toString(), ledger.nameOf(node));
    }

    /** A node that is not in the view is called by its short id. */
    public static NamedNodeJson of(NodeId node, View view) {
        return new NamedNodeJson(
                node.toString(), view.member(node).map(Member::name).orElse(node.shortText()));
    }
}
