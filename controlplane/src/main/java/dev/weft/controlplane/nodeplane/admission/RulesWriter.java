package dev.weft.controlplane.nodeplane.admission;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Owners;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.FeedWriter;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.rules.RuleFile;
import java.util.List;

/** Signs access rules. The admission tree determines which members they bind. */
public final class RulesWriter {
    private final NodeId self;
    private final Ledger ledger;
    private final FeedWriter feed;

    public RulesWriter(NodeId self, Ledger ledger, FeedWriter feed) {
        this.self = self;
        this.ledger = ledger;
        this.feed = feed;
    }

    /**
     * Replaces the rules that this node signed before, on every branch of its feed that it knows. An owner replaces the
     * network's rules, whoever signed them.
     *
     * @param text the rules, with ids instead of names
     * @param trialMillis after how long they lapse; 0 when they do not
     * @param onlyOwn whether an owner means its own rules, instead of the network's
     */
    public void sign(String text, long trialMillis, boolean onlyOwn) {
        if (trialMillis < 0 || trialMillis > AccessRules.MAX_TRIAL_MILLIS) {
            throw new ControlPlaneException(
                    "a trial can last at most " + AccessRules.MAX_TRIAL_MILLIS / 86_400_000 + " days");
        }
        RuleFile.parseSigned(text);
        Owners owners = ledger.view().owners();
        if (self.equals(owners.founder()) && (onlyOwn || !owners.contains(self))) {
            throw new ControlPlaneException(
                    "the founder's rules are the network's, and need the role of an owner; the section [rules] of weft.toml restricts this machine alone");
        }
        String placed = owners.contains(self) && !onlyOwn ? ledger.asNetworkRules(self, text) : text;
        List<AccessRules> parts =
                RulesText.split(RulesText.replacing(placed, ledger.rulesSinceFork(self)), trialMillis);
        boolean isAdmin = ledger.record(self).filter(NodeRecord::isAdmin).isPresent();
        if (!isAdmin && parts.size() > RulesText.MAX_OWN_PARTS) {
            throw new ControlPlaneException("the rules take " + parts.size()
                    + " entries, but a member that is not an admin is limited to " + RulesText.MAX_OWN_PARTS
                    + ": its rules apply only to this machine, so a few lines are enough");
        }
        parts.forEach(feed::publish);
    }
}
