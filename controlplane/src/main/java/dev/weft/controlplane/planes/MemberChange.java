package dev.weft.controlplane.planes;

import dev.weft.controlplane.identity.NodeId;

/**
 * A change that another control plane would make to one member.
 *
 * @param member the member's id
 * @param name its display name
 * @param text the change, worded for the user: {@code joins}, {@code has another WireGuard key}, …
 */
public record MemberChange(NodeId member, String name, String text) {}
