package dev.weft.controlplane;

import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import java.time.Instant;

/**
 * Access rules signed by a member. They bind that member and every node that joined through it.
 *
 * @param author the signer
 * @param entry the last of the entries that hold them
 * @param since when they were signed, by the author's clock; for display only
 * @param trialMillis the time after which they expire unless the author keeps them; 0 for no expiry
 * @param text the rules in the format of {@code controlplane.rules.RuleFile}, with ids instead of names
 */
public record SignedRules(NodeId author, EntryRef entry, Instant since, long trialMillis, String text) {
    public boolean isTrial() {
        return trialMillis > 0;
    }
}
