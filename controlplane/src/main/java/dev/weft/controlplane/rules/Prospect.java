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
import java.util.List;
import java.util.stream.Stream;

/**
 * A machine that could join, so that rules can be judged for it beforehand.
 *
 * @param label how a sentence names it
 */
public record Prospect(String label, NodeId inviter, List<String> tags) {
    /** Any machine that gets this tag and no other. */
    public static Prospect withTag(String tag, NodeId inviter) {
        return new Prospect("a machine with tag:" + tag, inviter, List.of(tag));
    }

    NodeId id() {
        return NodeId.fromBytes(Hashes.sha256(label.getBytes(StandardCharsets.UTF_8)));
    }

    /** The view after these have joined. They borrow a key and an address, which rules do not look at. */
    public static View join(View view, Collection<Prospect> prospects) {
        Stream<Member> joined = view.members().stream()
                .limit(1)
                .flatMap(any -> prospects.stream().distinct().map(prospect -> prospect.like(any)));
        return view.withMembers(Stream.concat(view.members().stream(), joined).toList());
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
