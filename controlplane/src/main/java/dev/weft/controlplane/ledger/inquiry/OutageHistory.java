package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryText;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import dev.weft.controlplane.ledger.event.Event.Outage;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.Phrases;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** An outage's entry holds hashes and a state. This finds the members, and what each entry has changed. */
final class OutageHistory {
    private static final int MAX_NAMED = 8;

    private final Map<Entry, Change> changes = new LinkedHashMap<>();

    private record Slot(NodeId author, int number) {}

    /**
     * One entry of an outage.
     *
     * @param listed the incarnations that it lists, as far as they are held
     * @param reached those that it takes off the list, unless they had already ended
     * @param replaced the entry that it replaces, if that is held
     */
    record Change(
            Entry entry, Outage outage, List<Incarnation> listed, List<Incarnation> reached, Optional<Entry> replaced) {
        boolean isBeginning() {
            return outage.lastedMillis() == 0;
        }

        String sentence(Function<NodeId, String> names) {
            String plain = new EntryText(names).of(outage);
            if (isBeginning()) {
                return listed.isEmpty() ? plain : plain + ": " + some(listed, names);
            }
            return reached.isEmpty() ? plain : "reached " + some(reached, names) + " again, and " + plain;
        }

        /** The same for one member, which it calls {@code it}; empty if nothing has changed for that member. */
        Optional<String> sentenceAbout(Incarnation life) {
            if (reached.contains(life)) {
                return Optional.of("reached it again");
            }
            if (!listed.contains(life) || !(isBeginning() || replaced.isEmpty())) {
                return Optional.empty();
            }
            int others = outage.silent().size() - 1;
            return Optional.of((isBeginning() ? "lost contact with it" : "was still cut off from it")
                    + (others == 0 ? "" : " and " + Phrases.count(others, "other member"))
                    + (others > 0 && isBeginning() ? " at once, as when the network splits" : ""));
        }

        private static String some(List<Incarnation> lives, Function<NodeId, String> names) {
            List<String> all =
                    lives.stream().map(Incarnation::node).map(names).sorted().toList();
            return all.size() > MAX_NAMED ? Phrases.some(all, MAX_NAMED) : Phrases.list(all);
        }
    }

    OutageHistory(List<Entry> entries, EntryTimes times) {
        if (entries.stream().noneMatch(entry -> entry.kind() == EventCodec.OUTAGE)) {
            return;
        }
        Map<Long, Incarnation> lives = new HashMap<>();
        entries.stream()
                .filter(entry -> entry.kind() == EventCodec.ANNOUNCED)
                .forEach(entry -> lives.put(entry.shortHash(), Incarnation.of(entry)));
        Map<NodeId, Long> newest = new HashMap<>();
        Map<Slot, Change> standing = new HashMap<>();
        for (Entry entry : entries.stream().sorted(times.order()).toList()) {
            if (entry.kind() == EventCodec.ANNOUNCED) {
                newest.put(entry.author(), entry.sequence());
            } else if (entry.kind() == EventCodec.OUTAGE && EventCodec.decode(entry) instanceof Outage outage) {
                Slot slot = new Slot(entry.author(), outage.slot());
                Optional<Change> before = Optional.ofNullable(standing.get(slot));
                List<Incarnation> listed = outage.silent().stream()
                        .flatMap(hash -> Stream.ofNullable(lives.get(hash)))
                        .toList();
                List<Incarnation> reached = before.stream()
                        .flatMap(change -> change.listed.stream())
                        .filter(life ->
                                !listed.contains(life) && newest.getOrDefault(life.node(), 0L) <= life.sequence())
                        .toList();
                Change change = new Change(entry, outage, listed, reached, before.map(Change::entry));
                standing.put(slot, change);
                changes.put(entry, change);
            }
        }
    }

    /** The oldest first. */
    Collection<Change> all() {
        return changes.values();
    }

    Optional<Change> of(Entry entry) {
        return Optional.ofNullable(changes.get(entry));
    }
}
