package dev.weft.agent.decision;

import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryTimes;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.inquiry.Invites;
import dev.weft.controlplane.rules.MemberNames;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The decisions and admissions that a ledger holds, and what follows from some of them. */
final class DecisionLog {
    final LedgerCopy ledger;
    final Origins origins;
    final EntryTimes times;
    final Instant now;

    private final Map<Entry, Event> events = new LinkedHashMap<>();
    private final Map<Invite, List<NodeId>> joinedWith = new HashMap<>();
    private final Map<NodeId, List<NodeId>> invitedBy = new HashMap<>();
    private final Map<NodeId, List<Entry>> signedBy = new HashMap<>();
    private final Set<Entry> cutOff;
    private final List<Invites.Item> invites;

    /**
     * All that would not exist without some entries, these included.
     *
     * @param strangers the machines that came in through them, each after its inviter, also those that are out again
     */
    record Trail(Set<Entry> entries, Set<NodeId> strangers) {}

    record Logged<T>(Entry entry, T event) {}

    DecisionLog(LedgerCopy ledger, Instant now) {
        this.ledger = ledger;
        this.now = now;
        this.origins = new Origins(ledger);
        this.times = EntryTimes.of(ledger.entries());
        this.cutOff = Set.copyOf(ledger.uncounted().cutOff());
        this.invites = Invites.of(ledger, now);
        Origins.held(ledger).forEach(entry -> {
            if (Event.Origin.isDecision(entry)) {
                events.put(entry, EventCodec.decode(entry));
                add(signedBy, entry.author(), entry);
            } else if (entry.sequence() == 1 && EventCodec.decode(entry) instanceof Event.Admission admission) {
                events.put(entry, admission);
                add(joinedWith, admission.invite(), entry.author());
                add(invitedBy, admission.invite().inviterId(), entry.author());
            }
        });
    }

    private static <K, V> void add(Map<K, List<V>> lists, K key, V value) {
        lists.computeIfAbsent(key, same -> new ArrayList<>()).add(value);
    }

    <T> Stream<Logged<T>> all(Class<T> type) {
        return events.entrySet().stream()
                .filter(each -> type.isInstance(each.getValue()))
                .map(each -> new Logged<>(each.getKey(), type.cast(each.getValue())));
    }

    List<Entry> signedBy(NodeId author) {
        return signedBy.getOrDefault(author, List.of());
    }

    boolean isCutOff(Entry entry) {
        return cutOff.contains(entry);
    }

    boolean counts(Entry entry) {
        return !isCutOff(entry) && !ledger.uncounted().withoutRight().contains(entry);
    }

    Optional<Member> current(NodeId node) {
        return ledger.view().member(node).filter(MemberNames::isCurrent);
    }

    /** The trail ends at this machine, which cannot disown itself. */
    Trail trailOf(Collection<Entry> first) {
        Trail trail = new Trail(new HashSet<>(first), new LinkedHashSet<>());
        Deque<NodeId> open = new ArrayDeque<>(joinedThrough(first));
        while (!open.isEmpty()) {
            NodeId node = open.remove();
            if (trail.strangers().add(node) && !node.equals(ledger.self())) {
                List<Entry> inSessions = origins.from(node::equals);
                trail.entries().addAll(signedBy(node));
                trail.entries().addAll(inSessions);
                // An invite works without being published, so the admissions say whom a key has invited.
                open.addAll(invitedBy.getOrDefault(node, List.of()));
                open.addAll(joinedThrough(inSessions));
            }
        }
        return trail;
    }

    /** Anybody can publish another's invite again, which must not cast doubt on those who joined with it. */
    private Stream<Invite> issuedIn(Collection<Entry> entries) {
        return entries.stream()
                .flatMap(entry -> events.get(entry) instanceof Event.InviteIssued issued && issuedFirstIn(entry, issued)
                        ? Stream.of(issued.invite())
                        : Stream.empty());
    }

    private boolean issuedFirstIn(Entry entry, Event.InviteIssued issued) {
        return signedBy(issued.invite().inviterId()).stream()
                .filter(each -> issued.equals(events.get(each)))
                .findFirst()
                .equals(Optional.of(entry));
    }

    List<NodeId> joinedThrough(Collection<Entry> entries) {
        return issuedIn(entries)
                .flatMap(invite -> joinedWith.getOrDefault(invite, List.of()).stream())
                .toList();
    }

    /** Closes the open invites among these entries, as far as this machine may. */
    List<TrustChange> withdrawals(Collection<Entry> entries) {
        Set<Invite> issued = issuedIn(entries).collect(Collectors.toSet());
        return invites.stream()
                .filter(item -> item.state() == Invites.State.OPEN)
                .map(Invites.Item::invite)
                .filter(invite -> issued.contains(invite)
                        && (isOwner() || invite.inviterId().equals(ledger.self())))
                .<TrustChange>map(invite -> new TrustChange.Withdraw(invite.name()))
                .toList();
    }

    boolean isOwner() {
        return ledger.view().owners().contains(ledger.self());
    }

    /** Whether the machine is in, could sign from a backup, or has left decisions behind. */
    boolean leavesTraces(NodeId node) {
        return ledger.view()
                .member(node)
                .filter(member -> member.status() != MemberStatus.REVOKED || !cutOff.containsAll(signedBy(node)))
                .isPresent();
    }
}
