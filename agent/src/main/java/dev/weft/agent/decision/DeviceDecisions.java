package dev.weft.agent.decision;

import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.agent.decision.json.PreviewJson;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.inquiry.LedgerPage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells what was decided from a device and still has an effect, and what a decision does about that. */
final class DeviceDecisions {

    private final DecisionLog log;
    private final NodeId device;
    private final Predicate<Entry> isUndone;

    /** The oldest first. */
    private final List<Entry> entries;

    /** @param isRemoved if the device stays, only what is taken back is told */
    DeviceDecisions(DecisionLog log, NodeId device, boolean isRemoved, Predicate<Entry> isUndone) {
        this.log = log;
        this.device = device;
        this.isUndone = isUndone;
        this.entries = log.origins.from(device::equals).stream()
                .filter(entry -> !log.isCutOff(entry) && (isUndone.test(entry) || isRemoved))
                .toList();
    }

    /** In the words of {@code weft ledger}. */
    Stream<PreviewJson.DecidedJson> told() {
        Map<EntryRef, LedgerPage.Item> items = new HashMap<>();
        entries.stream()
                .map(Entry::author)
                .distinct()
                .map(signer -> new LedgerPage.Filter(signer, null, null, Set.of(), null, null, false, false))
                .flatMap(notable ->
                        LedgerPage.of(log.ledger, new LedgerPage.Query(notable, null, null, true, LedgerPage.MAX_LIMIT))
                                .items()
                                .stream())
                .forEach(item -> items.put(item.entry(), item));
        List<Entry> rules = rulesInEffect();
        return entries.stream()
                .flatMap(entry -> Stream.ofNullable(items.get(entry.ref()))
                        .flatMap(item -> fate(entry, rules).stream()
                                .map(fate -> new PreviewJson.DecidedJson(
                                        new NamedNodeJson(
                                                device.toString(),
                                                log.origins
                                                        .deviceOf(entry.ref())
                                                        .orElseThrow()),
                                        item.entry().toString(),
                                        item.time().toString(),
                                        item.text() + newcomers(entry),
                                        fate))));
    }

    private String newcomers(Entry entry) {
        return log.trailOf(List.of(entry)).strangers().stream()
                .flatMap(node -> log.current(node).stream())
                .map(member -> member.name() + " ("
                        + log.ledger.view().owners().roleOf(member).word() + ")")
                .reduce((some, next) -> some + ", " + next)
                .map(names -> "; through it came " + names)
                .orElse("");
    }

    private Optional<String> fate(Entry entry, List<Entry> rules) {
        Event event = EventCodec.decode(entry);
        Without without = from(entry);
        if (event instanceof Event.Stated fact
                && fact.isRemoval()
                && isUndone.test(entry)
                && without.fact(fact).isPresent()
                && without.isPastLost(fact)) {
            return Optional.of(PreviewJson.DecidedJson.CLOSED);
        } else if (rules.contains(entry)
                || log.trailOf(List.of(entry)).strangers().stream().anyMatch(log::leavesTraces)
                || (event instanceof Event.RoleSet set
                        && without.role(set.target()).isPresent())
                || (event instanceof Event.Stated fact && without.fact(fact).isPresent())) {
            return Optional.of(isUndone.test(entry) ? PreviewJson.DecidedJson.UNDONE : PreviewJson.DecidedJson.STAYS);
        } else if (!log.withdrawals(List.of(entry)).isEmpty()) {
            // Any removal of a device closes its invites.
            return Optional.of(PreviewJson.DecidedJson.UNDONE);
        }
        return isClosing(event, without) ? Optional.of(PreviewJson.DecidedJson.CLOSED) : Optional.empty();
    }

    private boolean isClosing(Event event, Without without) {
        if (event instanceof Event.RoleSet set) {
            return set.role() != Role.OWNER
                    && log.current(set.target())
                            .map(log.ledger.view().owners()::roleOf)
                            .equals(Optional.of(set.role()));
        }
        return event instanceof Event.Revoked
                || event instanceof Event.InviteWithdrawn
                || (event instanceof Event.Stated fact
                        && fact.isRemoval()
                        && without.present(fact).isEmpty());
    }

    private Without from(Entry first) {
        return new Without(log, Set.copyOf(entries.subList(entries.indexOf(first), entries.size())));
    }

    /**
     * A take-back undoes all versions from some time on. Each look reads the whole history, so the border is found by
     * halving, or a thief could hold up its revocation by signing many.
     */
    private List<Entry> rulesInEffect() {
        List<Entry> all = entries.stream()
                .filter(entry -> entry.kind() == EventCodec.ACCESS_RULES)
                .toList();
        int low = 0;
        int high = all.size();
        while (low < high) {
            int middle = (low + high) / 2;
            Without without = from(all.get(middle));
            if (without.authorsOfRules().stream()
                    .allMatch(author -> without.rules(author, note -> {}).isEmpty())) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return all.subList(0, low);
    }
}
