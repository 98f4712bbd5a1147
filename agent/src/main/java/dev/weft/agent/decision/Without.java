package dev.weft.agent.decision;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.inquiry.Reversal;
import dev.weft.controlplane.ledger.inquiry.RulesLog;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.RulesInForce;
import dev.weft.controlplane.rules.SignedText;
import dev.weft.controlplane.rules.Tags;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What roles, facts and rules would be if some entries had never been signed. Later decisions of others stay. */
record Without(DecisionLog log, Set<Entry> disowned) {
    /** What an owner can change about a guest, besides its tags, without giving it a new configuration. */
    private static final Set<String> TERMS = Set.of("expires", "exit");

    private static final String KEY = "key";

    /** The lesser role that a member would have; empty if those entries have not raised it. */
    Optional<Role> role(NodeId node) {
        Role invited = log.all(Event.Admission.class)
                .filter(each -> each.entry().author().equals(node))
                .map(each -> each.event().invite().admin() ? Role.ADMIN : Role.MEMBER)
                .findFirst()
                .orElse(Role.OWNER);
        Role former = log.all(Event.RoleSet.class)
                .filter(each -> each.event().target().equals(node)
                        && log.counts(each.entry())
                        && !disowned.contains(each.entry()))
                .map(DecisionLog.Logged::event)
                .max(Comparator.comparingInt(Event.RoleSet::version))
                .map(Event.RoleSet::role)
                .orElse(invited);
        return log.current(node)
                .filter(member -> log.ledger.view().owners().roleOf(member).compareTo(former) > 0)
                .map(raised -> former);
    }

    /** The fields that are in force for the key of this statement. */
    Map<String, String> present(Event.Stated about) {
        return log.ledger.view().facts().of(topic(about)).stream()
                .filter(fact -> fact.key().equals(about.key()))
                .map(Fact::value)
                .findFirst()
                .orElse(Map.of());
    }

    private static Topic<Map<String, String>> topic(Event.Stated about) {
        return new Topic<>(about.topic(), true, fields -> fields, (key, fields) -> fields);
    }

    /**
     * What to state about that key, if anything. A removed guest or approval stays removed, and a guest's former key,
     * which may be lost, never returns. A removed name or domain does return, since others could answer for it.
     */
    Optional<TrustChange.State<?>> fact(Event.Stated about) {
        FactKind kind = FactKind.of(about);
        if (!about.byOwners() || kind == FactKind.BAN) {
            return Optional.empty();
        }
        Map<String, String> present = present(about);
        Map<String, String> former = former(about);
        if (present.equals(former)
                || (present.isEmpty() && kind.closed(former, former).isEmpty())) {
            return Optional.empty();
        }
        boolean goes = former.isEmpty() || !Objects.equals(present.get(KEY), former.get(KEY));
        return Optional.of(new TrustChange.State<>(topic(about), about.key(), goes ? null : former));
    }

    /** Replays the other statements about that key. Where they disagree, the stricter outcome holds. */
    Map<String, String> former(Event.Stated about) {
        FactKind kind = FactKind.of(about);
        Map<String, String> clean = lacksFirst(about) ? kind.closed(about.fields(), about.fields()) : Map.of();
        Map<String, String> seen = Map.of();
        BinaryOperator<Map<String, String>> stricter = (one, other) -> kind.stricter(about.key(), one, other);
        for (List<DecisionLog.Logged<Event.Stated>> rivals : versions(about).values()) {
            Optional<Map<String, String>> honest = rivals.stream()
                    .filter(each -> !disowned.contains(each.entry()))
                    .<Map<String, String>>map(each -> each.event().fields())
                    .reduce(stricter);
            if (honest.isPresent()) {
                clean = kind == FactKind.GUEST ? edited(clean, seen, honest.get()) : honest.get();
            }
            seen = rivals.stream()
                    .<Map<String, String>>map(each -> each.event().fields())
                    .reduce(stricter)
                    .orElseThrow();
        }
        return clean;
    }

    /** Whether nobody can tell what held before, since no statement is left but those that are taken back. */
    boolean isPastLost(Event.Stated about) {
        return lacksFirst(about)
                && versions(about).values().stream()
                        .flatMap(List::stream)
                        .allMatch(each -> disowned.contains(each.entry()));
    }

    /**
     * Whether the fact is gone because its last other statement has lost its force. A demotion upholds only what is in
     * force, so what a thief had replaced by then does not return with a cut.
     */
    boolean hasLapsed(Event.Stated about) {
        return present(about).isEmpty()
                && statements(about)
                        .filter(each -> !disowned.contains(each.entry()) && !log.isCutOff(each.entry()))
                        .max(Comparator.comparingLong(each -> each.event().version()))
                        .filter(last -> !last.event().isRemoval() && !log.counts(last.entry()))
                        .isPresent();
    }

    /** The earlier statements may be pruned, or have gone with their signer's role. */
    private boolean lacksFirst(Event.Stated about) {
        return versions(about).headMap(Event.Stated.VERSION_STEP + 1).isEmpty();
    }

    private SortedMap<Long, List<DecisionLog.Logged<Event.Stated>>> versions(Event.Stated about) {
        return statements(about)
                .filter(each -> log.counts(each.entry()) || disowned.contains(each.entry()))
                .collect(Collectors.groupingBy(each -> each.event().version(), TreeMap::new, Collectors.toList()));
    }

    private Stream<DecisionLog.Logged<Event.Stated>> statements(Event.Stated about) {
        return log.all(Event.Stated.class)
                .filter(each -> each.event().byOwners()
                        && each.event().topic().equals(about.topic())
                        && each.event().key().equals(about.key()));
    }

    /** A statement repeats all of a guest's fields and tags, so its signer has decided only those that it changed. */
    private static Map<String, String> edited(
            Map<String, String> clean, Map<String, String> seen, Map<String, String> stated) {
        if (seen.isEmpty() || stated.isEmpty() || seen.equals(clean)) {
            return stated;
        } else if (clean.isEmpty()) {
            return clean;
        }
        Map<String, String> edited = new HashMap<>(Objects.equals(seen.get(KEY), stated.get(KEY)) ? clean : stated);
        TERMS.forEach(field -> edited.compute(
                field,
                (same, any) -> (Objects.equals(seen.get(field), stated.get(field)) ? clean : stated).get(field)));
        List<String> tags = Stream.concat(tags(stated).stream(), tags(clean).stream())
                .distinct()
                .filter(tag -> tags(tags(seen).contains(tag) == tags(stated).contains(tag) ? clean : stated)
                        .contains(tag))
                .toList();
        edited.put(Guest.TAGS, String.join(",", tags));
        return edited;
    }

    private static List<String> tags(Map<String, String> fields) {
        return Guest.tagsIn(fields.getOrDefault(Guest.TAGS, ""));
    }

    /** The founder if those entries change the network's rules, and each signer whose own rules they change. */
    Set<NodeId> authorsOfRules() {
        NodeId founder = Objects.requireNonNull(log.ledger.view().owners().founder());
        return disowned.stream()
                .filter(entry -> entry.kind() == EventCodec.ACCESS_RULES)
                .flatMap(entry -> Stream.of(founder, entry.author()))
                .distinct()
                .filter(author -> new RulesLog(log.ledger, author)
                        .items().stream()
                                .anyMatch(
                                        item -> disowned.contains(item.version().last())))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean isDisowned(SignedRules signed) {
        return disowned.stream().map(Entry::ref).anyMatch(signed.entry()::equals);
    }

    /** The texts that would stand in place of this author's present rules; none if those would be the same. */
    List<String> rules(NodeId author, Consumer<String> notes) {
        View view = log.ledger.view();
        if (view.rules().stream()
                .anyMatch(signed -> signed.author().equals(author)
                        && !isDisowned(signed)
                        && Tags.read(signed).findAny().isEmpty())) {
            notes.accept(
                    "the rules stay, because they are of a newer version: upgrade Weft on this machine, and run this again");
            return List.of();
        }
        List<Reversal.Outcome> outcomes = Reversal.without(log.ledger, author, disowned::contains);
        outcomes.stream()
                .flatMap(outcome -> outcome.doubtful().stream())
                .forEach(line -> notes.accept(
                        "the history has a gap, so this line stays, although it may stem from the device; check it with 'weft rules edit': "
                                + line.statement(new MemberNames(view)::label)));
        boolean endsTrial = new RulesInForce()
                .at(view, log.now.toEpochMilli(), 0).of(author).stream()
                        .flatMap(rules -> Stream.ofNullable(rules.signed()))
                        .anyMatch(signed -> signed.isTrial() && isDisowned(signed));
        if (!endsTrial && outcomes.stream().noneMatch(Reversal.Outcome::differs)) {
            return List.of();
        }
        Map<Set<String>, String> texts = new LinkedHashMap<>();
        outcomes.forEach(outcome -> texts.putIfAbsent(
                outcome.without().statements(NodeId::toString), SignedText.write(outcome.without(), view)));
        return texts.isEmpty() ? List.of("") : List.copyOf(texts.values());
    }
}
