package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.MembershipEvent.Kind;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.MemberNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Computes the membership events between two views. */
public final class ViewDiff {
    private ViewDiff() {}

    /**
     * The events, ordered by member id.
     *
     * @param overruling the entry that voided a node's admission and so removed it from the view
     * @param times when an entry was written
     */
    static List<MembershipEvent> events(
            View before, View after, Function<NodeId, Optional<Entry>> overruling, Function<Entry, Instant> times) {
        Map<NodeId, Member> old = before.members().stream().collect(Collectors.toMap(Member::id, member -> member));
        List<MembershipEvent> events = new ArrayList<>();
        for (Member member : after.members()) {
            Optional<Member> earlier = Optional.ofNullable(old.get(member.id()));
            kind(earlier, member)
                    .or(() -> earlier.filter(was -> before.owners().roleOf(was)
                                    != after.owners().roleOf(member))
                            .map(was -> Kind.UPDATED))
                    .ifPresent(kind -> events.add(new MembershipEvent(kind, member, null, new TreeMap<>())));
        }
        Set<NodeId> present = after.members().stream().map(Member::id).collect(Collectors.toSet());
        for (Member member : before.members()) {
            if (!present.contains(member.id()) && MemberNames.isCurrent(member)) {
                events.add(new MembershipEvent(
                        Kind.REVOKED, revoked(member, overruling.apply(member.id()), times), null, new TreeMap<>()));
            }
        }
        events.sort(Comparator.comparing(event -> event.member().id()));
        return events;
    }

    /**
     * The same, for callers without a ledger.
     *
     * @param reported the events reported by the ledger's holder, which knows the entry that expelled a node
     */
    public static List<MembershipEvent> events(View before, View after, List<MembershipEvent> reported) {
        return events(before, after, node -> Optional.empty(), entry -> HybridTime.toInstant(entry.time())).stream()
                .map(event -> reported.stream()
                        .filter(known -> known.kind() == Kind.REVOKED && event.kind() == Kind.REVOKED)
                        .filter(known ->
                                known.member().id().equals(event.member().id()))
                        .findFirst()
                        .orElse(event))
                .toList();
    }

    private static Member revoked(Member member, Optional<Entry> by, Function<Entry, Instant> times) {
        return new Member(
                member.id(),
                member.name(),
                MemberStatus.REVOKED,
                member.incarnation(),
                by.map(times).orElse(member.since()),
                by.map(Entry::ref).orElse(member.cause()),
                member.admin(),
                member.meshIp4(),
                member.meshIp6(),
                member.wireguardKey(),
                member.endpoints(),
                member.controlEndpoints(),
                member.services(),
                member.forked(),
                member.inviter(),
                member.terms());
    }

    private static Optional<Kind> kind(Optional<Member> before, Member after) {
        if (before.isPresent() && before.get().status() == after.status()) {
            return isUpdate(before.get(), after) ? Optional.of(Kind.UPDATED) : Optional.empty();
        }
        if (before.isEmpty() && after.status().isPresent()) {
            return Optional.of(Kind.JOINED);
        }
        return Optional.of(
                switch (after.status()) {
                    // An unknown member had not been checked, so it may never have been down.
                    case ALIVE -> isUnknown(before) ? Kind.UPDATED : Kind.RECOVERED;
                    case UNKNOWN -> Kind.UPDATED;
                    case SUSPECT -> Kind.SUSPECTED;
                    case DEAD -> Kind.DEAD;
                    case LEFT -> Kind.LEFT;
                    case REVOKED -> Kind.REVOKED;
                });
    }

    private static boolean isUnknown(Optional<Member> member) {
        return member.filter(known -> known.status() == MemberStatus.UNKNOWN).isPresent();
    }

    private static boolean isUpdate(Member before, Member after) {
        return before.status() != MemberStatus.LEFT
                && !(before.forked() == after.forked()
                        && before.name().equals(after.name())
                        && before.wireguardKey().equals(after.wireguardKey())
                        && before.endpoints().equals(after.endpoints())
                        && before.services().equals(after.services())
                        && java.util.Objects.equals(before.meshIp4(), after.meshIp4()));
    }
}
