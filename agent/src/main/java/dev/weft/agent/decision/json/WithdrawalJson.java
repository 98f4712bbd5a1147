package dev.weft.agent.decision.json;

import java.util.List;

/**
 * A withdrawn invite.
 *
 * @param name of the invite
 * @param joined the nodes that already joined with it; they remain members
 */
public record WithdrawalJson(String name, List<NamedNodeJson> joined) {}
