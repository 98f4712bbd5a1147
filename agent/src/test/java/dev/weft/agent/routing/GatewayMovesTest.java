package dev.weft.agent.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.testing.SampleFacts;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.GatewayPlace;
import dev.weft.controlplane.routing.Guest;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A gateway with two guests of which the ledger does not say what they dial. */
class GatewayMovesTest {
    private static final Guest PHONE = new Guest("phone", Worlds.key(8), 8, Worlds.node(1), null, List.of(), false);
    private static final Guest TABLET = new Guest("tablet", Worlds.key(9), 254, Worlds.node(1), null, List.of(), false);

    private final GatewayMoves moves = new GatewayMoves();
    private @Nullable GatewayPlace stated;

    private Snapshot at(String address) {
        Snapshot snapshot = Worlds.snapshot(
                1, Worlds.member(1, MemberStatus.ALIVE, Worlds.key(1), Endpoint.parse(address + ":51820")));
        for (Guest guest : List.of(PHONE, TABLET)) {
            snapshot = SampleFacts.withValue(snapshot, Guest.TOPIC, snapshot.self(), guest.name(), guest);
        }
        return stated == null
                ? snapshot
                : SampleFacts.withValue(snapshot, GatewayPlace.TOPIC, snapshot.self(), Gateway.KEY, stated);
    }

    private List<Guest> outdated(String address, long phonesHandshake) {
        Map<PublicKey32, PeerState> peers = Map.of(
                PHONE.key(), new PeerState(PHONE.key(), Optional.empty(), new TreeSet<>(), phonesHandshake, 1, 1, 0));
        moves.due(at(address), peers, List::of).ifPresent(place -> stated = place);
        assertThat(moves.due(at(address), peers, List::of))
                .as("a second statement")
                .isEmpty();
        return Stream.of(PHONE, TABLET)
                .filter(guest -> guest.movedTo(at(address).view()).isPresent())
                .toList();
    }

    @Test
    void onlyAHandshakeAfterTheMoveClearsAGuest() {
        assertThat(outdated("203.0.113.1", 100)).isEmpty();
        assertThat(outdated("203.0.113.2", 220)).containsExactly(PHONE, TABLET);
        assertThat(outdated("203.0.113.2", 0)).containsExactly(PHONE, TABLET);
        assertThat(outdated("203.0.113.2", 340)).containsExactly(TABLET);
    }

    @Test
    void anOuterAddressThatIsUnknownForAWhileIsNoMove() {
        for (String address : List.of("192.168.1.2", "203.0.113.1", "192.168.1.2", "203.0.113.1", "192.168.1.3")) {
            assertThat(outdated(address, 0)).as(address).isEmpty();
        }
        assertThat(outdated("203.0.113.2", 0)).containsExactly(PHONE, TABLET);
    }

    @Test
    void guestsFollowADnsName() {
        stated = new GatewayPlace(Endpoint.parseAddress("203.0.113.1"), true, BigInteger.ZERO);
        assertThat(outdated("203.0.113.2", 0)).isEmpty();
    }
}
