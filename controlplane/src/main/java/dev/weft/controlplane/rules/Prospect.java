package dev.weft.controlplane.rules;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A machine that could join, so that rules can be judged for it beforehand.
 *
 * @param label how a sentence names it
 * @param place the former member whose successor it would be; null for none
 */
public record Prospect(
        String label,
        NodeId inviter,
        List<String> tags,
        @Nullable NodeId place) {
    /** A machine that replaces nobody. */
    public Prospect(String label, NodeId inviter, List<String> tags) {
        this(label, inviter, tags, null);
    }

    /** Any machine that gets this tag and no other. */
    public static Prospect withTag(String tag, NodeId inviter) {
        return new Prospect("a machine with tag:" + tag, inviter, List.of(tag));
    }

    /** A successor goes by the id that the rules have for its place. */
    public NodeId id() {
        return place != null ? place : NodeId.fromBytes(Hashes.sha256(label.getBytes(StandardCharsets.UTF_8)));
    }

    /** The view after these have joined. They borrow a key and an address, which rules do not look at. */
    static View join(View view, Collection<Prospect> prospects) {
        if (prospects.isEmpty() || view.members().isEmpty()) {
            return view;
        }
        Map<NodeId, Member> members = new LinkedHashMap<>();
        view.members().forEach(member -> members.put(member.id(), member));
        prospects.forEach(prospect -> members.compute(
                prospect.id(),
                (id, known) -> known != null && MemberNames.isCurrent(known)
                        ? known
                        : prospect.like(view.members().get(0))));
        return view.withMembers(List.copyOf(members.values()));
    }

    private Member like(Member other) {
        return new Member(
                id(),
                label,
                MemberStatus.ALIVE,
                1,
                Instant.EPOCH,
                other.cause(),
                false,
                null,
                other.meshIp6(),
                other.wireguardKey(),
                List.of(),
                List.of(),
                List.of(),
                false,
                inviter,
                new JoinTerms(tags, 0));
    }
}
