package dev.weft.controlplane.rules;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.Ipv6Range;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A tree of members linked by invites, with their access rules. */
final class Tree {
    static final Instant SIGNED_AT = Instant.parse("2026-01-02T03:04:05Z");
    private static final NetworkId NETWORK = NetworkId.of(new byte[] {1});

    final List<Member> members = new ArrayList<>();
    final List<AuthorRules> ruleSets = new ArrayList<>();

    static NodeId id(String name) {
        return NodeId.fromBytes(
                dev.weft.controlplane.identity.Hashes.sha256(name.getBytes(java.nio.charset.StandardCharsets.UTF_8)));
    }

    /** @param inviter null for the founder */
    Tree add(String name, @Nullable String inviter, Service... services) {
        members.add(member(name, inviter, MemberStatus.ALIVE, services));
        return this;
    }

    static Member member(String name, @Nullable String inviter, MemberStatus status, Service... services) {
        NodeId id = id(name);
        return new Member(
                id,
                name,
                status,
                1,
                SIGNED_AT,
                new EntryRef(id, 1),
                true,
                null,
                new Ipv6Range(NETWORK).addressOf(id),
                PublicKey32.fromBytes(new byte[PublicKey32.BYTES]),
                List.of(),
                List.of(),
                List.of(services),
                false,
                inviter == null ? null : id(inviter),
                JoinTerms.NONE);
    }

    static Service service(String name, int port) {
        return new Service(name, port, Map.of());
    }

    View view(SignedRules... rules) {
        return Plain.view(NETWORK, "net", Ipv4Range.DEFAULT, new Ipv6Range(NETWORK), members, List.of(rules));
    }

    /** Adds an author's rules, parsed as that author's agent would parse them. */
    Tree says(String author, String... lines) {
        RuleFile file = RuleFile.parse(String.join("\n", lines), MemberFinder.in(view()), List.of("staff"));
        ruleSets.add(new AuthorRules(id(author), RuleFile.parseSigned(SignedText.write(file, view())), null));
        return this;
    }

    /** Gives a member another name or status; it keeps its id. */
    Tree change(String member, String name, MemberStatus status) {
        members.replaceAll(old -> !old.id().equals(id(member))
                ? old
                : new Member(
                        old.id(),
                        name,
                        status,
                        old.incarnation(),
                        old.since(),
                        old.cause(),
                        old.admin(),
                        null,
                        old.meshIp6(),
                        old.wireguardKey(),
                        List.of(),
                        List.of(),
                        old.services(),
                        false,
                        old.inviter(),
                        JoinTerms.NONE));
        return this;
    }

    Tree rename(String member, String name) {
        return change(member, name, MemberStatus.ALIVE);
    }

    Rulebook rulebook() {
        return new Rulebook(view(), ruleSets);
    }

    /** The ports of {@code to} that {@code from} may access. */
    String ports(String from, String to) {
        PortSet ports = rulebook().into(id(to)).from(id(from));
        return ports.isAll() ? "all" : ports.isEmpty() ? "none" : ports.toString();
    }
}
