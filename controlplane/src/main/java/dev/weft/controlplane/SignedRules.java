package dev.weft.controlplane;

import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import java.time.Instant;
import java.util.Set;

/**
 * Access rules signed by a member. They bind that member and every node that joined through it.
 *
 * @param author the signer; for the network's rules the founder, whichever owner wrote {@code entry}
 * @param entry the last of the entries that hold them
 * @param since when they were signed, by the author's clock; for display only
 * @param trialMillis the time after which they expire unless the author keeps them; 0 for no expiry
 * @param text the rules in the format of {@code controlplane.rules.RuleFile}, with ids instead of names
 * @param concurrent the earlier rules of this author that these do not replace, because they are on another branch of
 *     its forked feed: their positions among the author's rules in {@link View#rules}
 */
public record SignedRules(
        NodeId author, EntryRef entry, Instant since, long trialMillis, String text, Set<Integer> concurrent) {
    public SignedRules {
        concurrent = Set.copyOf(concurrent);
    }

    public boolean isTrial() {
        return trialMillis > 0;
    }
}
