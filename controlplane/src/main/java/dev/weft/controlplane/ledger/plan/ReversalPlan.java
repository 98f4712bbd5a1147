package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.inquiry.Reversal;
import dev.weft.controlplane.ledger.trust.FactHistory;
import dev.weft.controlplane.ledger.trust.PublishedFacts.Slot;
import dev.weft.controlplane.ledger.trust.Statement;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.RuleException;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.RulesInForce;
import dev.weft.controlplane.rules.SignedText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Works out the entries that take back what other owners have carried on from the entries that a cut voids. */
final class ReversalPlan {
    private final Ledger ledger;
    private final List<SignedRules> standing;
    private final Map<SignedRules, Reversal.Outcome> carrying = new LinkedHashMap<>();

    /** The short hashes of the versions that the cut brings back, although another owner has built on them since. */
    private final Set<Long> outdated = new HashSet<>();

    /** @param ledger with the cut in force */
    ReversalPlan(Ledger ledger, long wallMillis) {
        this(ledger, wallMillis, List.of());
    }

    /** @param staying versions that are never outdated, because it is not this cut that brings them back */
    ReversalPlan(Ledger ledger, long wallMillis, List<SignedRules> staying) {
        this.ledger = ledger;
        this.standing = ledger.view().rules().stream()
                .filter(rules -> ledger.founder().equals(Optional.of(rules.author()))
                        && (!rules.isTrial() || RulesInForce.deadlineEpochSeconds(rules) * 1_000 > wallMillis))
                .collect(Collectors.toCollection(ArrayList::new));
        // Without a void machine or a second signer there is nothing to find, and the copy would take time.
        if (ledger.trust().overruled().stream()
                        .anyMatch(node -> ledger.trust().fate(node).isVoid())
                || standing.stream()
                        .flatMap(rules -> RulesText.edition(rules.text()).stream())
                        .anyMatch(edition -> !edition.replaces().isEmpty())) {
            carrying.putAll(Reversal.of(ledger.copy(), standing));
            carrying.entrySet().stream()
                    .filter(each -> !each.getKey().isTrial())
                    .flatMap(each -> each.getValue().outdated().stream())
                    .filter(last -> staying.stream().map(SignedRules::entry).noneMatch(last.ref()::equals))
                    .forEach(this::leaveOut);
            carrying.keySet().retainAll(standing);
            carrying.values().removeIf(outcome -> !outcome.differs());
        }
    }

    private void leaveOut(Entry last) {
        if (standing.removeIf(rules -> rules.entry().equals(last.ref()))) {
            outdated.add(last.shortHash());
        }
    }

    /** The permanent rules without the voided changes, in place of all that stand. */
    List<Event> replacing() {
        if (carrying.isEmpty() && outdated.isEmpty()) {
            return List.of();
        }
        List<String> texts = cleanTexts();
        if (texts.size() <= 1) {
            return List.copyOf(RulesPlan.sign(
                    ledger, new TrustChange.SignRules(texts.isEmpty() ? "" : texts.getFirst(), 0, false)));
        }
        return RulesPlan.beside(
                ledger, texts.reversed(), ledger.publishedRules().standingNetworkRules());
    }

    /**
     * Whether {@link #replacing} would lift nothing that is in force before the cut.
     *
     * @param present the permanent texts of that time
     */
    boolean canReplace(List<String> present) {
        return standing.size() == 1
                && !standing.get(0).isTrial()
                && carrying.keySet().stream()
                        .noneMatch(rules -> present.contains(RulesText.withoutPlace(rules.text())));
    }

    /** The rules without the voided changes beside those that stand, so that what those changes closed stays closed. */
    List<Event> beside() {
        List<Event> events = beside(signer -> true);
        // Only a text can put an outdated one out of force, so one is repeated if none is missing.
        return events.isEmpty() && !outdated.isEmpty()
                ? RulesPlan.beside(ledger, cleanTexts().stream().limit(1).toList(), outdated)
                : events;
    }

    /**
     * The same, but only as long as a voided change is in force.
     *
     * @param isConcerned given the signer of a version that carries them on
     */
    List<Event> beside(Predicate<NodeId> isConcerned) {
        // A trial takes the place of the permanent rules, but not of a text that is signed beside it.
        boolean isOnTrial = carrying.keySet().stream().anyMatch(SignedRules::isTrial);
        Set<Set<String>> present = standing.stream()
                .filter(rules -> !rules.isTrial() && (!isOnTrial || RulesText.isBeside(rules.text())))
                .map(rules -> statements(rules.text()))
                .collect(Collectors.toSet());
        return carrying.entrySet().stream()
                .filter(each -> isConcerned.test(each.getKey().entry().author()))
                .limit(1)
                .map(each -> new RulesText.Side(false, each.getValue().revoked()))
                .flatMap(side -> RulesPlan.beside(
                        ledger,
                        cleanTexts().stream()
                                .filter(text -> !present.contains(statements(text)))
                                .map(text -> RulesText.withSide(text, side))
                                .toList(),
                        outdated)
                        .stream())
                .toList();
    }

    /**
     * Repeats a demoted owner's rules from before the cut. Its demotion upholds only the text that is void now, so all
     * that they closed would open.
     *
     * @param before without the cut
     */
    List<Event> lapsing(Ledger before) {
        if (ledger.networkRules().containsAll(before.networkRules())) {
            return List.of();
        }
        List<String> texts = new ArrayList<>(Reversal.lapsed(ledger.copy()));
        if (!texts.isEmpty()) {
            texts.removeAll(Reversal.lapsed(before.copy()));
        }
        return RulesPlan.again(ledger, texts);
    }

    private List<String> cleanTexts() {
        Map<Set<String>, String> texts = new LinkedHashMap<>();
        standing.stream()
                .filter(rules -> !rules.isTrial())
                .map(rules -> Optional.ofNullable(carrying.get(rules))
                        .map(outcome -> SignedText.write(outcome.without(), ledger.view()))
                        .orElse(RulesText.withoutPlace(rules.text())))
                .forEach(text -> texts.putIfAbsent(statements(text), text));
        return List.copyOf(texts.values());
    }

    private static Set<String> statements(String text) {
        try {
            return RuleFile.parseSigned(text).statements(NodeId::toString);
        } catch (RuleException ofANewerVersion) {
            return Set.of(text);
        }
    }

    /**
     * The removals, by name, of the guests that have a key, tags or terms from a voided statement, because another
     * owner changed something else about them afterwards.
     *
     * @param before without the cut
     */
    Map<String, List<Event>> guests(Ledger before) {
        Map<String, List<Statement>> signed = aboutGuests(before);
        Map<String, List<Statement>> staying = aboutGuests(ledger);
        Map<String, List<Event>> removals = new TreeMap<>();
        for (Fact<Guest> guest : Guest.in(ledger.view())) {
            Slot slot = new Slot(Guest.TOPIC.name(), guest.key(), null);
            FactHistory history = ledger.facts().history(slot);
            List<Statement> uncut = staying.getOrDefault(guest.key(), List.of());
            if (Stream.concat(
                            without(before.facts().history(slot).statements(), history.statements()),
                            without(signed.getOrDefault(guest.key(), List.of()), uncut))
                    .anyMatch(voided -> isCarriedOn(voided.stated(), earlier(voided, history, uncut), history))) {
                removals.put(guest.key(), FactPlan.replacing(slot, Map.of(), history));
            }
        }
        return removals;
    }

    /** By name, what present and former owners have stated. A history lacks what a demotion has not upheld. */
    private static Map<String, List<Statement>> aboutGuests(Ledger ledger) {
        Map<String, List<Statement>> all = new HashMap<>();
        for (NodeId owner : ledger.rights().appointed()) {
            for (Entry entry : ledger.feeds().inEffect(owner)) {
                if (entry.kind() == EventCodec.STATED
                        && EventCodec.decode(entry) instanceof Event.Stated stated
                        && FactKind.of(stated) == FactKind.GUEST) {
                    all.computeIfAbsent(stated.key(), name -> new ArrayList<>())
                            .add(new Statement(entry, stated, Map.of()));
                }
            }
        }
        return all;
    }

    private static Stream<Statement> without(List<Statement> statements, List<Statement> others) {
        Set<Entry> entries = others.stream().map(Statement::entry).collect(Collectors.toSet());
        return statements.stream().filter(each -> !entries.contains(each.entry()));
    }

    /** The fields that the statement has changed from. What its own author signed before the cut is vouched for. */
    private static Map<String, String> earlier(Statement voided, FactHistory history, List<Statement> uncut) {
        return Stream.concat(
                        history.statements().stream(),
                        uncut.stream().filter(each -> each.author().equals(voided.author())))
                .map(Statement::stated)
                .filter(each -> each.version() < voided.stated().version())
                .max(Comparator.comparingLong(Event.Stated::version))
                .<Map<String, String>>map(Event.Stated::fields)
                .orElse(Map.of());
    }

    private static boolean isCarriedOn(Event.Stated voided, Map<String, String> earlier, FactHistory history) {
        Map<String, String> from = byTag(earlier);
        Map<String, String> to = byTag(voided.fields());
        Map<String, String> now = byTag(history.fields());
        return !voided.isRemoval()
                && history.heads().stream().anyMatch(head -> head.stated().version() > voided.version())
                && Stream.concat(to.keySet().stream(), from.keySet().stream())
                        .anyMatch(field -> !Objects.equals(to.get(field), from.get(field))
                                && Objects.equals(to.get(field), now.get(field)));
    }

    /** Each tag as a field of its own, since an owner who changes one only repeats the others. */
    private static Map<String, String> byTag(Map<String, String> fields) {
        Map<String, String> all = new HashMap<>(fields);
        all.remove(Guest.TAGS);
        Guest.tagsIn(fields.getOrDefault(Guest.TAGS, "")).forEach(tag -> all.put("tag:" + tag, tag));
        return all;
    }
}
