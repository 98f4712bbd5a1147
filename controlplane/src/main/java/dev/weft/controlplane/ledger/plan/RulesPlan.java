package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.rules.RuleFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Works out the entries that sign access rules. The admission tree determines which members they bind. */
final class RulesPlan {
    private RulesPlan() {}

    /**
     * Replaces the rules that this node signed before, on every branch of its feed that it knows. An owner replaces the
     * network's rules, whoever signed them.
     */
    static List<AccessRules> sign(Ledger ledger, TrustChange.SignRules rules) {
        NodeId self = ledger.self();
        long trialMillis = rules.trialMillis();
        if (trialMillis < 0 || trialMillis > AccessRules.MAX_TRIAL_MILLIS) {
            throw new ControlPlaneException(
                    "a trial can last at most " + AccessRules.MAX_TRIAL_MILLIS / 86_400_000 + " days");
        }
        RuleFile.parseSigned(rules.text());
        boolean isOwner = ledger.rights().may(self, Act.GOVERN);
        if (ledger.founder().equals(Optional.of(self)) && (rules.onlyOwn() || !isOwner)) {
            throw new ControlPlaneException(
                    "the founder's rules are the network's, and need the role of an owner; the section [rules] of weft.toml restricts this machine alone");
        }
        requireSeen(ledger, isOwner && !rules.onlyOwn() ? ledger.founder().orElse(self) : self, rules.seen());
        String placed = isOwner && !rules.onlyOwn()
                ? ledger.publishedRules()
                        .asNetworkRules(self, rules.text(), ledger.retaggings().seenByRules(self))
                : ledger.publishedRules().asOwnRules(self, rules.text());
        List<AccessRules> parts = RulesText.split(placed, trialMillis);
        boolean isAdmin = ledger.rights().may(self, Act.INVITE);
        if (!isAdmin && parts.size() > RulesText.MAX_OWN_PARTS) {
            throw new ControlPlaneException("the rules take " + parts.size()
                    + " entries, but a member that is not an admin is limited to " + RulesText.MAX_OWN_PARTS
                    + ": its rules apply only to this machine, so a few lines are enough");
        }
        return parts;
    }

    private static void requireSeen(Ledger ledger, NodeId author, @Nullable List<SignedRules> seen) {
        if (seen != null
                && ledger.rules().stream()
                        .anyMatch(present -> present.author().equals(author)
                                && seen.stream().map(SignedRules::entry).noneMatch(present.entry()::equals))) {
            throw new ControlPlaneException(
                    "the rules have changed this very moment, so nothing was signed: try again");
        }
    }

    /** These texts as the network's rules, to apply beside all that the ledger has. */
    static List<Event> beside(Ledger ledger, List<String> texts) {
        return beside(ledger, texts, Set.of());
    }

    /**
     * The same, but in place of the texts of other owners whose last entries have these short hashes. Only the last
     * text replaces them, so that none is missing in between.
     */
    static List<Event> beside(Ledger ledger, List<String> texts, Set<Long> replaced) {
        List<Event> events = new ArrayList<>();
        for (int at = 0; at < texts.size(); at++) {
            Set<Long> named = at == texts.size() - 1 ? replaced : Set.of();
            events.addAll(parts(ledger.publishedRules().besideNetworkRules(ledger.self(), texts.get(at), named)));
        }
        return events;
    }

    /**
     * Each of these texts replaces what it did at first, which would otherwise return and block what it had granted.
     */
    static List<Event> again(Ledger ledger, List<String> texts) {
        return texts.stream()
                .flatMap(text -> beside(
                        ledger,
                        List.of(RulesText.withoutPlace(text)),
                        RulesText.edition(text).orElse(RulesText.Edition.FIRST).replaces())
                        .stream())
                .toList();
    }

    static List<AccessRules> parts(String text) {
        try {
            return RulesText.split(text, 0);
        } catch (IllegalArgumentException e) {
            throw new ControlPlaneException(
                    "the network's rules are too long to be signed again: apply shorter ones first", e);
        }
    }
}
