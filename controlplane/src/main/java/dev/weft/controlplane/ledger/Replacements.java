package dev.weft.controlplane.ledger;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.TermsMet;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Which members have taken the place of which others: their name, addresses and place in the rules. */
final class Replacements {
    private final Map<NodeId, NodeId> successors = new HashMap<>();
    private final Map<NodeId, NodeId> predecessors = new HashMap<>();

    /**
     * Works out the replacements. A member is replaced once, and replaces one; the earliest entry decides.
     *
     * @param decisions the entries of owners that say so
     */
    Replacements(Collection<Entry> decisions, Records records) {
        for (Entry entry : decisions.stream()
                .sorted(Comparator.comparingLong(Entry::time).thenComparingLong(Entry::shortHash))
                .toList()) {
            if (EventCodec.decode(entry) instanceof TermsMet met && met.replaces() != null) {
                NodeId old = met.replaces();
                NodeId heir = met.invitee();
                boolean isOut = records.of(old)
                        .filter(record -> record.status() == MemberStatus.REVOKED)
                        .isPresent();
                if (isOut
                        && records.of(heir).isPresent()
                        && !successors.containsKey(old)
                        && !predecessors.containsKey(heir)
                        && !original(old).equals(heir)) {
                    successors.put(old, heir);
                    predecessors.put(heir, old);
                }
            }
        }
    }

    boolean isEmpty() {
        return successors.isEmpty();
    }

    boolean isReplaced(NodeId node) {
        return successors.containsKey(node);
    }

    /** The first machine in the node's place. */
    NodeId original(NodeId node) {
        return follow(predecessors, node);
    }

    private static NodeId follow(Map<NodeId, NodeId> steps, NodeId from) {
        NodeId at = from;
        for (NodeId next = steps.get(at); next != null; next = steps.get(at)) {
            at = next;
        }
        return at;
    }

    /** The rules with the id of each replaced member exchanged for that of the machine now in its place. */
    SignedRules inRules(SignedRules rules) {
        String text = rules.text();
        for (NodeId old : successors.keySet()) {
            text = text.replace(old.toString(), follow(successors, old).toString());
        }
        return new SignedRules(
                rules.author(), rules.entry(), rules.since(), rules.trialMillis(), text, rules.concurrent());
    }

    /**
     * The members, each successor in its predecessor's place. The two exchange addresses, so that nobody else's move.
     * The successor is bound by the rules that bound its predecessor.
     */
    List<Member> inMembers(List<Member> members) {
        if (isEmpty()) {
            return members;
        }
        Map<NodeId, Member> byId = members.stream().collect(Collectors.toMap(Member::id, member -> member));
        return members.stream()
                .map(member -> {
                    NodeId id = member.id();
                    Member first = Objects.requireNonNull(byId.get(original(id)));
                    if (isReplaced(id)) {
                        Member next = Objects.requireNonNull(byId.get(successors.get(id)));
                        return placed(member, first, next, member.inviter());
                    }
                    return first.id().equals(id)
                            ? member
                            : placed(member, first, first, first.inviter() == null ? first.id() : first.inviter());
                })
                .toList();
    }

    private static Member placed(Member member, Member original, Member addressesOf, @Nullable NodeId inviter) {
        return new Member(
                member.id(),
                original.name(),
                member.status(),
                member.incarnation(),
                member.since(),
                member.cause(),
                member.admin(),
                addressesOf.meshIp4(),
                addressesOf.meshIp6(),
                member.wireguardKey(),
                member.endpoints(),
                member.controlEndpoints(),
                member.services(),
                member.forked(),
                inviter,
                new JoinTerms(original.terms().tags(), member.terms().ephemeralSeconds()));
    }
}
