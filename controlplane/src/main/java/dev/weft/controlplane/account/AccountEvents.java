package dev.weft.controlplane.account;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.MembershipEvent.Kind;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.inquiry.AnnouncedChange;
import dev.weft.controlplane.nodeplane.ViewDiff;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The events between two snapshots with accounts, each with what has changed. */
public final class AccountEvents {
    /** The change that only agents care about, such as the confirmation of a decision. */
    public static final String BOOKKEEPING = "agent";

    /** The change of {@link Account#keepsRestarting}. */
    public static final String RESTARTS = "keepsRestarting";

    private AccountEvents() {}

    /** @param reported see {@link ViewDiff#events(View, View, List)} */
    public static List<MembershipEvent> between(Snapshot before, Snapshot after, List<MembershipEvent> reported) {
        Map<NodeId, Member> old =
                before.view().members().stream().collect(Collectors.toMap(Member::id, member -> member));
        Map<NodeId, MembershipEvent> events = new TreeMap<>();
        ViewDiff.events(before.view(), after.view(), reported)
                .forEach(event -> events.put(event.member().id(), event));
        for (Member member : after.view().members()) {
            Member was = old.get(member.id());
            if (was != null
                    && !ofAccount(before.account(was), after.account(member)).isEmpty()) {
                events.putIfAbsent(member.id(), new MembershipEvent(Kind.UPDATED, member, null, new TreeMap<>()));
            }
        }
        return events.values().stream()
                .map(event -> withChanges(event, old.get(event.member().id()), before, after))
                .toList();
    }

    /** The events between the accounts that the last run has stored and this run's first snapshot. */
    static List<MembershipEvent> since(Map<NodeId, Account> stored, Snapshot first) {
        List<Member> known = first.view().members().stream()
                .flatMap(member -> Stream.ofNullable(stored.get(member.id()))
                        .map(account -> member.withStatus(account.now().status())))
                .toList();
        Snapshot last =
                new Snapshot(0, first.self(), first.standing(), first.view().withMembers(known), first.reach(), stored);
        return between(last, first, List.of()).stream()
                .filter(event -> !stored.isEmpty() && !event.member().id().equals(first.self()))
                .toList();
    }

    private static MembershipEvent withChanges(
            MembershipEvent event, @Nullable Member was, Snapshot before, Snapshot after) {
        Member member = event.member();
        SortedMap<String, String> changes = new TreeMap<>();
        if (event.kind() != Kind.LEFT && event.kind() != Kind.REVOKED) {
            Role role = after.view().owners().roleOf(member);
            if (role != (was == null ? Role.MEMBER : before.view().owners().roleOf(was))) {
                changes.put("role", "is now " + (role == Role.MEMBER ? "a plain " : "an ") + role.word());
            }
            if (was != null) {
                changes.putAll(ofRecord(was, member));
                changes.putAll(ofAccount(before.account(was), after.account(member)));
            }
        }
        if (event.kind() == Kind.UPDATED && was != null && was.status() != member.status()) {
            changes.put("status", "is now " + member.status().word());
        } else if (event.kind() == Kind.UPDATED && changes.isEmpty()) {
            changes.put(BOOKKEEPING, "reported its agent's state");
        }
        return new MembershipEvent(event.kind(), member, was == null ? null : before.account(was), changes);
    }

    private static Map<String, String> ofAccount(Account was, Account now) {
        Map<String, String> changes = new TreeMap<>();
        Observation.Reason reason = now.now().reason();
        if (was.now().status() == now.now().status()) {
            if (now.isMissed() && !was.isMissed()) {
                changes.put("missed", "has not come back");
            } else if (reason != was.now().reason()
                    && (reason.isPlanned() || was.now().reason().isPlanned())) {
                changes.put("reason", reason.isPlanned() ? "gave notice that it stops" : "has started again");
            }
        }
        if (now.keepsRestarting() != was.keepsRestarting()) {
            changes.put(RESTARTS, now.keepsRestarting() ? "keeps restarting" : "no longer keeps restarting");
        }
        return changes;
    }

    private static Map<String, String> ofRecord(Member was, Member now) {
        Map<String, String> old = described(was);
        Map<String, String> changes = described(now);
        changes.entrySet().removeAll(old.entrySet());
        for (AnnouncedChange change : AnnouncedChange.between(was, now)) {
            field(change.kind())
                    .ifPresent(field -> changes.merge(field, change.words(), (one, other) -> one + " and " + other));
        }
        return changes;
    }

    /** Empty for what only agents care about. */
    private static Optional<String> field(AnnouncedChange.Kind kind) {
        return switch (kind) {
            case NAME -> Optional.of("name");
            case KEY -> Optional.of("wireguardKey");
            case VERSION -> Optional.of("version");
            case OFFER, OFFER_DETAILS -> Optional.of("services");
            case ADDRESSES -> Optional.of("endpoints");
            case CONTROL_ADDRESSES -> Optional.empty();
        };
    }

    private static Map<String, String> described(Member member) {
        Map<String, String> words = new TreeMap<>();
        InetAddress meshIp4 = member.meshIp4();
        words.put(
                "meshIp4",
                meshIp4 == null ? "has no IPv4 mesh address" : "now has the mesh address " + meshIp4.getHostAddress());
        words.put(
                "forked",
                member.forked() ? "has signed entries that contradict each other" : "no longer contradicts itself");
        words.put("plane", "now follows the control plane " + plane(member).orElse("gossip"));
        return words;
    }

    /** Any member can sign any text. */
    static Optional<String> plane(Member member) {
        return Service.meshAttribute(member.services(), Service.MESH_PLANE)
                .map(value -> value.replaceAll("[^\\w.+~-]", "?"));
    }
}
