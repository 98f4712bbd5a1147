package dev.weft.controlplane.rules;

import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.identity.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * One member's set of access rules.
 *
 * @param signed null for unsigned rules: a draft, or local settings
 * @param isSettings whether they come from this machine's settings
 */
public record AuthorRules(
        NodeId author, RuleFile file, @Nullable SignedRules signed, boolean isSettings) {
    /** Signed rules, or a draft. */
    public AuthorRules(NodeId author, RuleFile file, @Nullable SignedRules signed) {
        this(author, file, signed, false);
    }

    /** The member that wrote them, which for the network's rules may be any owner. */
    public NodeId signer() {
        return signed == null ? author : signed.entry().author();
    }
}
