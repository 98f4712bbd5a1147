package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.Governance;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.inquiry.Aftermath;
import dev.weft.controlplane.routing.Guest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The revocation that a user's request comes to.
 *
 * @param keptOut what the member has closed after the cut, and the request does not restore
 */
public record Revoking(Member target, TrustChange.Revoke change, Readmissions keptOut) {
    /** The decision that stands for a change of the network's rules. */
    public static final String RULES = "rules";

    /** What it means that {@link #RULES} are kept. */
    public static final String RULES_KEPT =
            "the rules that it signed after the cutoff stay in force beside the earlier ones, so traffic has to pass both";

    private static final int MAX_LOSSES = 100;

    /**
     * Restores what the user names, and keeps the rest out.
     *
     * @param all what the member has closed after the cut
     */
    public static Revoking of(Member target, OptionalLong cut, Readmissions all, List<String> restore) {
        Readmissions restored = named(all, restore, target);
        Map<NodeId, String> members = new HashMap<>(all.members());
        members.keySet().removeAll(restored.members().keySet());
        return new Revoking(
                target,
                new TrustChange.Revoke(target.id(), cut, restored),
                new Readmissions(
                        members,
                        without(all.invites(), restored.invites()),
                        without(all.decisions(), restored.decisions())));
    }

    private static Set<String> without(Set<String> all, Set<String> some) {
        return all.stream().filter(word -> !some.contains(word)).collect(Collectors.toSet());
    }

    /** A machine chooses its own name, so a word that could mean two things restores neither. */
    private static Readmissions named(Readmissions all, List<String> words, Member target) {
        Map<NodeId, String> members = new HashMap<>();
        Set<String> invites = new HashSet<>();
        Set<String> decisions = new HashSet<>();
        for (String typed : words) {
            String word = String.valueOf(typed).strip().toLowerCase(Locale.ROOT);
            Map<NodeId, String> meant = new TreeMap<>(all.members());
            if (meant.keySet().stream().anyMatch(id -> id.toString().equals(word))) {
                meant.keySet().removeIf(id -> !id.toString().equals(word));
            } else {
                meant.entrySet()
                        .removeIf(each -> !each.getValue().equals(word)
                                && !each.getKey().shortText().equals(word));
            }
            List<String> invite = all.invites().stream().filter(word::equals).toList();
            // The kind before the colon may be left out.
            List<String> decision = all.decisions().stream()
                    .filter(each -> each.equals(word) || each.endsWith(":" + word))
                    .sorted()
                    .toList();
            int meanings = meant.size() + invite.size() + decision.size();
            if (meanings == 0) {
                List<String> possible = Stream.of(all.members().values(), all.invites(), all.decisions())
                        .flatMap(Collection::stream)
                        .sorted()
                        .toList();
                throw new RequestException(
                        "restore",
                        "'" + typed + "' is not among what " + target.name() + " revoked or withdrew after the cutoff: "
                                + (possible.isEmpty() ? "there is nothing to restore" : String.join(", ", possible)));
            } else if (meanings > 1 && !all.decisions().contains(word)) {
                throw new RequestException(
                        "restore",
                        "'" + typed + "' has several meanings; name a machine by its id"
                                + (decision.isEmpty() ? ": " : ", and anything else in full: ")
                                + Stream.concat(meant.keySet().stream().map(NodeId::toString), decision.stream())
                                        .collect(Collectors.joining(", ")));
            } else if (meanings > 1) {
                decisions.add(word);
                continue;
            }
            members.putAll(meant);
            invites.addAll(invite);
            decisions.addAll(decision);
        }
        return new Readmissions(members, invites, decisions);
    }

    /** The cut for a machine that was stolen at this time. */
    public static OptionalLong cutAt(Instant time, Member target, LedgerCopy ledger) {
        OptionalLong last = Revocation.lastEntryUntil(ledger, target.id(), time);
        if (last.isEmpty()) {
            throw new RequestException(
                    "since",
                    target.name() + " had not joined at " + time
                            + ": with a cutoff of 1 nothing but its admission counts");
        }
        return last;
    }

    /** Refuses a recovery that revokes too many machines, or whose cut or time fits none of them. */
    public static void checkLosses(int machines, boolean hasCut, boolean hasTime) {
        if (machines > MAX_LOSSES) {
            throw new RequestException(
                    "revoke", "a recovery revokes at most " + MAX_LOSSES + " machines; its owner can revoke more");
        }
        if (hasCut && (machines != 1 || hasTime)) {
            throw new RequestException("cut", "a cutoff is for a single machine, and excludes 'since'");
        }
        if (hasTime && machines == 0) {
            throw new RequestException("revoke", "name the machine that was stolen");
        }
    }

    /** Explains the cut, which a user who gave a time has never heard of, and names the guests that outlast it. */
    public List<String> notes(Governance.Preview preview) {
        List<String> notes = new ArrayList<>();
        change.cut()
                .ifPresent(cut -> notes.add("the cutoff is entry " + cut + " of " + target.name()
                        + ": what it signed up to there counts, and what it signed later is cancelled"));
        if (keptOut.decisions().contains(RULES)) {
            notes.add(RULES_KEPT);
        }

        Aftermath.guestsOf(
                        Set.of(target.id()),
                        preview.before(),
                        Guest.all(preview.after().view()))
                .ifPresent(notes::add);
        return notes;
    }
}
