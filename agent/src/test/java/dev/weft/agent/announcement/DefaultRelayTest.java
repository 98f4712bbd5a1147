package dev.weft.agent.announcement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.portmap.PortMapping;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Owners;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test changes one thing about a public server in a new network. */
class DefaultRelayTest {
    private static final Endpoint OUTSIDE = Endpoint.parse("203.0.113.9:20000");

    private final Path file;
    private String settings = "";
    private String address = "203.0.113.7";
    private List<Endpoint> seenAt = List.of();
    private PortMapping mapping = PortMapping.NONE;
    private int members = 3;
    private boolean isNew = true;
    private boolean forwards;
    private boolean canFilter = true;

    DefaultRelayTest(@TempDir Path folder) {
        file = folder.resolve("weft.toml");
    }

    @Test
    void aPublicServerRelaysUnlessItDeclines() throws IOException {
        assertThat(isOffered()).isTrue();
        settings = "relay = false";
        assertThat(isOffered()).isFalse();
    }

    @Test
    void upgradeDoesNotEnableTheDefaultRelay() throws IOException {
        isNew = false;
        assertThat(isOffered()).isFalse();
    }

    @Test
    void twoMembersNeedNoRelay() throws IOException {
        members = 2;
        assertThat(isOffered()).isFalse();
    }

    @Test
    void aMachineThatForwardsAlreadyOrCannotFilterIsLeftAlone() throws IOException {
        forwards = true;
        assertThat(isOffered()).isFalse();
        forwards = false;
        canFilter = false;
        assertThat(isOffered()).isFalse();
    }

    @Test
    void anAddressThatOthersDoNotReachIsNotEnough() throws IOException {
        seenAt = List.of(OUTSIDE);
        assertThat(isOffered()).isFalse();
        seenAt = List.of();
        for (String other : List.of("192.168.1.2", "2001:db8::7")) {
            address = other;
            assertThat(isOffered()).isFalse();
        }
        settings = "publicEndpoint = \"home.example.org\"";
        assertThat(isOffered()).isTrue();
    }

    @Test
    void aMappingCountsOnceAPeerHasGotThrough() throws IOException {
        address = "192.168.1.2";
        mapping = new PortMapping(
                PortMapping.State.MAPPED, Optional.of(OUTSIDE), Optional.empty(), PortMapping.Guests.NOT_ASKED, "");
        assertThat(isOffered()).isFalse();
        seenAt = List.of(OUTSIDE);
        assertThat(isOffered()).isTrue();
    }

    private boolean isOffered() throws IOException {
        Files.writeString(file, settings);
        View plain = Worlds.view();
        View view = new View(
                plain.network(),
                plain.networkName(),
                plain.ipv4Range(),
                plain.ipv6Range(),
                IntStream.rangeClosed(1, members)
                        .mapToObj(number -> Worlds.member(number, MemberStatus.ALIVE))
                        .toList(),
                plain.rules(),
                new Owners(Worlds.node(1), List.of(), null, true, isNew, List.of()),
                plain.facts(),
                Map.of());
        Reach reach = new Reach(
                seenAt,
                List.of(),
                new TreeMap<>(),
                new TreeSet<>(),
                new TreeSet<>(),
                new TreeMap<>(),
                seenAt,
                Map.of());
        return new DefaultRelay(AgentConfigReader.read(file, "host"), () -> forwards)
                .isOffered(
                        new Snapshot(1, Worlds.node(1), Snapshot.Standing.MEMBER, view, reach, Map.of()),
                        List.of(Endpoint.parseAddress(address)),
                        mapping,
                        canFilter);
    }
}
