package dev.weft.agent.doctor;

import dev.weft.agent.http.json.MemberJson;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;

/**
 * Another member, as reported by the running agent or, without one, by the ledger.
 *
 * @param present alive or suspect
 * @param since when its state was recorded, by the author's clock
 * @param meshAddress its address inside the mesh
 * @param addresses the addresses that it announced
 */
public record KnownMember(
        String name, boolean present, Instant since, InetAddress meshAddress, List<InetAddress> addresses) {
    public KnownMember {
        addresses = List.copyOf(addresses);
    }

    public static KnownMember of(Member member) {
        InetAddress meshIp4 = member.meshIp4();
        return new KnownMember(
                member.name(),
                member.status().isPresent(),
                member.since(),
                meshIp4 == null ? member.meshIp6() : meshIp4,
                addresses(member.endpoints()));
    }

    public static KnownMember of(MemberJson member) {
        return new KnownMember(
                member.name(),
                member.isPresent(),
                Instant.parse(member.entryTime()),
                Endpoint.parseAddress(member.meshAddress()),
                addresses(member.endpoints().stream().map(Endpoint::parse).toList()));
    }

    private static List<InetAddress> addresses(List<Endpoint> endpoints) {
        return endpoints.stream().map(Endpoint::address).distinct().toList();
    }
}
