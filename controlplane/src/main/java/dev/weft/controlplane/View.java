package dev.weft.controlplane;

import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.Ipv6Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The members of the network and their states: a pure function of the ledger.
 *
 * @param network the network's id
 * @param networkName the display name; empty until the genesis entry is known
 * @param ipv4Range the range of the IPv4 mesh addresses
 * @param ipv6Range the /48 of the IPv6 mesh addresses
 * @param members ordered by node id
 * @param rules the signed access rules: each author's newest permanent rules (on each branch, if its feed has forked),
 *     followed by any later trials
 * @param owners who governs the network
 * @param facts what members and owners have stated, such as routes
 * @param successors for each replaced member, the machine that now has its place
 */
public record View(
        NetworkId network,
        String networkName,
        Ipv4Range ipv4Range,
        Ipv6Range ipv6Range,
        List<Member> members,
        List<SignedRules> rules,
        Owners owners,
        Facts facts,
        Map<NodeId, NodeId> successors) {
    public View {
        successors = Map.copyOf(successors);
        members = List.copyOf(members);
        rules = List.copyOf(rules);
    }

    /** Returns a copy with different members or member statuses. */
    public View withMembers(List<Member> others) {
        return new View(network, networkName, ipv4Range, ipv6Range, others, rules, owners, facts, successors);
    }

    /** The machine that has this member's place: its successor, or else the member itself. */
    public NodeId inPlaceOf(NodeId member) {
        return successors.getOrDefault(member, member);
    }

    /** The same as a member; empty if that machine has left or was revoked. */
    public Optional<Member> holderOf(NodeId place) {
        return member(inPlaceOf(place)).filter(member -> !member.status().isGone());
    }

    /** The former members whose place this one has. It bears their name, whatever it calls itself. */
    public List<Member> predecessorsOf(NodeId member) {
        return members.stream()
                .filter(old -> member.equals(successors.get(old.id())))
                .toList();
    }

    public Optional<Member> member(NodeId id) {
        for (Member member : members) {
            if (member.id().equals(id)) {
                return Optional.of(member);
            }
        }
        return Optional.empty();
    }

    public long count(MemberStatus status) {
        return members.stream().filter(member -> member.status() == status).count();
    }
}
