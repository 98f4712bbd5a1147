package dev.weft.agent.decision;

import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.agent.http.json.PreviewJson;
import dev.weft.agent.rules.edit.Versions;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.inquiry.Invites;
import dev.weft.controlplane.ledger.inquiry.LedgerPage;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.MemberNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What this machine has signed for a device's console session, and what takes that back. */
public final class DeviceDecisions {
    private final LedgerCopy ledger;
    private final List<Entry> entries;
    private final Instant now;

    /** @param notes what cannot be taken back */
    public record TakeBack(List<TrustChange> changes, List<String> notes) {}

    DeviceDecisions(LedgerCopy ledger, LongPredicate isFromDevice, Instant now) {
        this.ledger = ledger;
        this.now = now;
        this.entries = ledger.entries().stream()
                .filter(entry -> entry.author().equals(ledger.self()) && isFromDevice.test(entry.sequence()))
                .toList();
    }

    /** Those of them that were signed after this time. */
    public DeviceDecisions since(Instant time) {
        return new DeviceDecisions(
                ledger,
                numbers(entry -> Instant.ofEpochMilli(HybridTime.wallMillis(entry.time()))
                        .isAfter(time))::contains,
                now);
    }

    private Set<Long> numbers(Predicate<Entry> which) {
        return entries.stream().filter(which).map(Entry::sequence).collect(Collectors.toSet());
    }

    /** In the words of {@code weft ledger}. */
    Stream<PreviewJson.DecidedJson> told(Origins.Device device) {
        Set<Long> own = numbers(entry -> true);
        LedgerPage.Filter notable =
                new LedgerPage.Filter(ledger.self(), null, null, Set.of(), null, null, false, false);
        return LedgerPage.of(ledger, new LedgerPage.Query(notable, null, null, true, LedgerPage.MAX_LIMIT))
                .items()
                .stream()
                .filter(item -> own.contains(item.entry().sequence()))
                .map(item -> new PreviewJson.DecidedJson(
                        new NamedNodeJson(device.id(), device.name()),
                        item.entry().toString(),
                        item.time().toString(),
                        item.text()));
    }

    private <T> Stream<T> events(Class<T> type) {
        return entries.stream().map(EventCodec::decode).filter(type::isInstance).map(type::cast);
    }

    private Stream<Invites.Item> invites() {
        Set<Invite> issued =
                events(Event.InviteIssued.class).map(Event.InviteIssued::invite).collect(Collectors.toSet());
        return Invites.of(ledger, now).stream().filter(item -> issued.contains(item.invite()));
    }

    Stream<TrustChange> withdrawals() {
        return invites()
                .filter(item -> item.state() == Invites.State.OPEN)
                .map(item -> new TrustChange.Withdraw(item.invite().name()));
    }

    /** What the device has removed stays so, as after the revocation of an owner. Whatever only closes comes first. */
    public TakeBack takeBack(Versions versions) {
        TakeBack back = new TakeBack(new ArrayList<>(withdrawals().toList()), new ArrayList<>());
        List<NodeId> joined = invites().flatMap(item -> item.joined().stream()).toList();
        joined.stream()
                .filter(this::isMember)
                .forEach(node ->
                        back.changes().add(new TrustChange.Revoke(node, OptionalLong.of(1), Readmissions.NONE)));
        events(Event.RoleSet.class)
                .map(Event.RoleSet::target)
                .distinct()
                .filter(node -> isMember(node) && !joined.contains(node))
                .forEach(node -> demote(node, back));
        List<TrustChange.State<?>> facts = new ArrayList<>();
        Set<List<String>> seen = new HashSet<>();
        events(Event.Stated.class)
                .filter(first -> first.byOwners()
                        && FactKind.of(first) != FactKind.BAN
                        && seen.add(List.of(first.topic(), first.key())))
                .forEach(first -> restate(first, back.notes()).ifPresent(facts::add));
        Set<Long> own = numbers(entry -> true);
        Optional<TrustChange> rules = versions.without(
                item -> item.signer().equals(ledger.self())
                        && own.contains(item.version().last().sequence()),
                back.notes());
        // A guest's tags and the rules give access together, so the guest is away while the rules change.
        facts.stream()
                .filter(fact -> fact.value() == null
                        || (rules.isPresent() && fact.topic().name().equals(Guest.TOPIC.name())))
                .forEach(fact -> back.changes().add(new TrustChange.State<>(fact.topic(), fact.key(), null)));
        rules.ifPresent(back.changes()::add);
        facts.stream().filter(fact -> fact.value() != null).forEach(back.changes()::add);
        return back;
    }

    private boolean isMember(NodeId node) {
        return ledger.view().member(node).filter(MemberNames::isCurrent).isPresent();
    }

    /** Gives a member the role that it had before, if the device has raised it and nobody has set another since. */
    private void demote(NodeId node, TakeBack back) {
        List<Event.RoleSet> own = events(Event.RoleSet.class)
                .filter(set -> set.target().equals(node))
                .toList();
        List<Event.RoleSet> all = history(Event.RoleSet.class)
                .filter(set -> set.target().equals(node))
                .sorted(Comparator.comparingInt(Event.RoleSet::version))
                .toList();
        Role invited = Invites.of(ledger, now).stream()
                        .anyMatch(item ->
                                item.joined().contains(node) && item.invite().admin())
                ? Role.ADMIN
                : Role.MEMBER;
        Role former = all.stream()
                .takeWhile(set -> !own.contains(set))
                .map(Event.RoleSet::role)
                .reduce(invited, (older, newer) -> newer);
        if (!all.isEmpty()
                && own.contains(all.get(all.size() - 1))
                && all.get(all.size() - 1).role().compareTo(former) > 0) {
            back.changes().add(new TrustChange.SetRole(node, former));
            back.notes()
                    .add("what " + ledger.nameOf(node)
                            + " has signed in that role stays, unless you revoke it with --since");
        }
    }

    private <T> Stream<T> history(Class<T> type) {
        return ledger.entries().stream()
                .filter(entry -> !ledger.uncounted().withoutRight().contains(entry))
                .map(EventCodec::decode)
                .filter(type::isInstance)
                .map(type::cast);
    }

    /** A fact as it was before the device's first statement. A former key of a guest may be lost, and never returns. */
    private Optional<TrustChange.State<?>> restate(Event.Stated first, List<String> notes) {
        Topic<Map<String, String>> topic = new Topic<>(first.topic(), true, fields -> fields, (key, fields) -> fields);
        Map<String, String> present = ledger.view().facts().of(topic).stream()
                .filter(fact -> fact.key().equals(first.key()))
                .map(Fact::value)
                .findFirst()
                .orElse(Map.of());
        Predicate<Event.Stated> isSame = other -> other.byOwners()
                && other.topic().equals(first.topic())
                && other.key().equals(first.key());
        Map<String, String> former = history(Event.Stated.class)
                .filter(isSame)
                .filter(other -> other.version() < first.version())
                .max(Comparator.comparingLong(Event.Stated::version))
                .<Map<String, String>>map(Event.Stated::fields)
                .orElse(Map.of());
        boolean hasItsKey = !Objects.equals(present.get("key"), former.get("key"))
                && events(Event.Stated.class)
                        .filter(isSame)
                        .anyMatch(own -> Objects.equals(own.fields().get("key"), present.get("key")));
        if (present.equals(former)) {
            return Optional.empty();
        } else if (present.isEmpty()
                || (!hasItsKey
                        && events(Event.Stated.class)
                                .filter(isSame)
                                .noneMatch(own -> own.fields().equals(present)))) {
            notes.add("the " + first.topic() + " '" + first.key() + "' stays "
                    + (present.isEmpty() ? "removed" : "as an owner has changed it since"));
            return Optional.empty();
        }
        return Optional.of(new TrustChange.State<>(topic, first.key(), former.isEmpty() || hasItsKey ? null : former));
    }
}
