package dev.weft.simulator.laws;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.routing.Offer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who is a member, who may decide, and what is in force.
 *
 * @param standings of every node that a view lists
 * @param roles of the members
 * @param owners by seniority
 */
record Outcome(
        Map<NodeId, Standing> standings,
        Map<NodeId, Role> roles,
        List<NodeId> owners,
        Set<Rules> rules,
        Map<Slot, Map<String, String>> facts) {
    private static final String NOBODY = new NodeId(0, 0).toString();

    /** The fields of a withheld fact, by topic, as {@code ledger.md} gives them. */
    static final Map<String, Map<String, String>> WITHHELD =
            Map.of("name", Map.of("member", NOBODY), "dns", Map.of("servers", NOBODY));

    enum Standing {
        MEMBER,
        REVOKED,
        GONE
    }

    /** @param author for the network's rules, the founder */
    record Rules(NodeId author, String text, long trialMillis) {
        static Rules of(NodeId author, String signed, long trialMillis) {
            return new Rules(author, RulesText.withoutPlace(signed), trialMillis);
        }

        @Override
        public String toString() {
            return author.shortText() + " " + text.lines().findFirst().orElse("")
                    + (trialMillis > 0 ? " on trial" : "");
        }
    }

    /** @param member null for a fact of the owners */
    record Slot(String topic, String key, @Nullable NodeId member) {}

    /** What the real code says. */
    static Outcome of(Ledger ledger) {
        return of(ledger.view());
    }

    /** What the machine enforces, which includes the closings that wait to be signed again. */
    static Outcome enforcedBy(Ledger ledger) {
        return of(ledger.reviews().applyTo(ledger.view()));
    }

    private static Outcome of(View view) {
        Map<NodeId, Standing> standings = new TreeMap<>();
        Map<NodeId, Role> roles = new TreeMap<>();
        for (Member member : view.members()) {
            standings.put(
                    member.id(),
                    switch (member.status()) {
                        case REVOKED -> Standing.REVOKED;
                        case LEFT -> Standing.GONE;
                        default -> Standing.MEMBER;
                    });
            if (standings.get(member.id()) == Standing.MEMBER) {
                roles.put(member.id(), view.owners().roleOf(member));
            }
        }
        Map<Slot, Map<String, String>> facts = new HashMap<>();
        view.facts()
                .shelves()
                .forEach((shelf, stated) -> stated.forEach(fact -> facts.put(
                        new Slot(shelf.topic(), fact.key(), shelf.byOwners() ? null : fact.author()), fact.value())));
        Set<Rules> rules = view.rules().stream()
                .filter(signed -> signed.isTrial() || isEnforced(signed, view))
                .map(signed -> Rules.of(signed.author(), signed.text(), signed.trialMillis()))
                .collect(Collectors.toSet());
        return new Outcome(standings, roles, view.owners().bySeniority(), rules, facts);
    }

    /** The packet filter leaves out a text unless each later one of its author lists it as concurrent. */
    private static boolean isEnforced(SignedRules signed, View view) {
        List<SignedRules> oldestFirst = view.rules().stream()
                .filter(other -> other.author().equals(signed.author()))
                .toList();
        int position = oldestFirst.indexOf(signed);
        return oldestFirst.stream()
                .skip(position + 1L)
                .allMatch(later -> later.isTrial() || later.concurrent().contains(position));
    }

    /** Without the nodes that are out, which may be forgotten, and without trials, which end by themselves. */
    Outcome inForce() {
        return new Outcome(Map.of(), roles, owners, permanentRules(), facts);
    }

    Outcome withRules(Set<Rules> others) {
        return new Outcome(standings, roles, owners, others, facts);
    }

    /** An empty text forbids nothing. */
    Set<Rules> permanentRules() {
        return rules.stream()
                .filter(each -> each.trialMillis() == 0 && !each.text().isEmpty())
                .collect(Collectors.toSet());
    }

    /** The members, roles, facts and rules in which this allows more than each of the two. */
    List<String> moreOpenThan(Outcome one, Outcome other) {
        List<String> open = new ArrayList<>();
        roles.forEach((node, role) -> {
            if (Stream.of(one, other)
                    .noneMatch(each ->
                            each.roles.containsKey(node) && each.roles.get(node).compareTo(role) >= 0)) {
                open.add(node.shortText() + " is " + role);
            }
        });
        facts.forEach((slot, fields) -> {
            boolean hasNoRouter = slot.topic().equals(Offer.APPROVED.name())
                    && roles.keySet().stream().noneMatch(node -> slot.key().startsWith(node + " "));
            if (!hasNoRouter
                    && Stream.of(one, other)
                            .noneMatch(each -> allowsNoMore(fields, each.facts.getOrDefault(slot, Map.of())))) {
                open.add(slot + " is " + fields);
            }
        });
        // A node's own rules bind only nodes that go out with it.
        if (Stream.of(one, other)
                .noneMatch(each -> each.permanentRules().stream()
                        .allMatch(text -> rules.contains(text)
                                || !(roles.containsKey(text.author())
                                        || text.text().contains("network"))))) {
            open.add("the rules are only " + rules + " after " + one.rules);
        }
        return open;
    }

    /** Whether a fact with these fields allows nothing that one with those forbids. No fields are a removal. */
    static boolean allowsNoMore(Map<String, String> these, Map<String, String> those) {
        if (these.isEmpty() || WITHHELD.containsValue(these) || these.equals(those)) {
            return true;
        }
        return those.containsKey("gateway")
                && Stream.of("key", "number", "gateway")
                        .allMatch(field -> these.get(field).equals(those.get(field)))
                && (expiry(these) == 0
                        || (these.get("tags").equals(those.get("tags")) && expiry(these) <= expiry(those)))
                && (these.get("exit").equals("false") || those.get("exit").equals("true"));
    }

    static long expiry(Map<String, String> guest) {
        return guest.get("expires").equals("never") ? Long.MAX_VALUE : Long.parseLong(guest.get("expires"));
    }

    /** Each item in which the two differ, with its value here and there. */
    List<String> differencesFrom(Outcome other) {
        Map<Object, Object> these = items();
        Map<Object, Object> those = other.items();
        return Stream.concat(these.keySet().stream(), those.keySet().stream())
                .distinct()
                .filter(item -> !Objects.equals(these.get(item), those.get(item)))
                .map(item -> item + ": " + these.get(item) + ", not " + those.get(item))
                .toList();
    }

    private Map<Object, Object> items() {
        Map<Object, Object> items = new HashMap<>(facts);
        standings.forEach((node, standing) -> items.put("standing of " + node.shortText(), standing));
        roles.forEach((node, role) -> items.put("role of " + node.shortText(), role));
        items.put("owners", owners);
        items.put("rules", rules);
        return items;
    }
}
