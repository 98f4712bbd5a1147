package dev.weft.agent.wireguard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.reconcile.Worlds;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RelayPortsTest {
    private static final Service NEW = new Service(Service.MESH, 51_820, Map.of(FeatureLevel.ATTRIBUTE, "3"));

    @Test
    void membersWithCollidingPortsGetTheNextOnesInIdOrder() {
        Member first = member(2, new NodeId(1, 4_535), NEW);
        Member second = member(3, new NodeId(2, 4_535 + 4_536), NEW);
        Member third = member(4, new NodeId(3, -1), NEW);
        Member old = member(5, new NodeId(0, 4_535));

        RelayPorts ports = RelayPorts.of(Worlds.view(third, old, second, first));

        assertThat(Stream.of(first, second, third)
                        .map(member -> ports.endpoint(first.id(), first.id(), member.id())
                                .orElseThrow()))
                .containsExactly(port(first, 65_535), port(first, 61_000), port(first, 61_001));
        assertThat(ports.endpoint(first.id(), second.id(), old.id())).isEmpty();
        assertThat(ports.endpoint(old.id(), second.id(), first.id())).isEmpty();
    }

    @Test
    void aMemberWithoutIpv4TakesNobodysPortAndIsRelayedByIpv6() {
        Member without = member(0, new NodeId(1, 0), NEW);
        Member relay = member(2, new NodeId(2, 0), NEW);
        Member other = member(3, new NodeId(3, 7), NEW);

        RelayPorts ports = RelayPorts.of(Worlds.view(without, relay, other));

        assertThat(ports.endpoint(other.id(), other.id(), relay.id())).contains(port(other, 61_000));
        assertThat(ports.endpoint(relay.id(), other.id(), without.id()))
                .contains(new Endpoint(relay.meshIp6(), 61_001));
        assertThat(ports.endpoint(relay.id(), without.id(), other.id()))
                .contains(new Endpoint(relay.meshIp6(), 61_007));
    }

    private static Endpoint port(Member relay, int port) {
        return new Endpoint(Objects.requireNonNull(relay.meshIp4()), port);
    }

    /** Number 0 has no IPv4 address. */
    private static Member member(int number, NodeId id, Service... services) {
        Member plain = Worlds.member(number, MemberStatus.ALIVE);
        return new Member(
                id,
                plain.name(),
                plain.status(),
                plain.incarnation(),
                plain.since(),
                plain.cause(),
                false,
                number == 0 ? null : plain.meshIp4(),
                plain.meshIp6(),
                plain.wireguardKey(),
                plain.endpoints(),
                List.of(),
                List.of(services),
                false,
                null,
                JoinTerms.NONE);
    }
}
