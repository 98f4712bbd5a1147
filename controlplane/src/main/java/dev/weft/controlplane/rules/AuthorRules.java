package dev.weft.controlplane.rules;

import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.identity.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * One member's set of access rules.
 *
 * @param signed null for unsigned rules: a draft, or local settings
 */
public record AuthorRules(
        NodeId author, RuleFile file, @Nullable SignedRules signed) {}
