package dev.weft.controlplane.nodeplane.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.nodeplane.replication.Startup;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a starting node may write, and where a node looks for its peers. */
class StartupTest {
    private static final long RECOVERY_MILLIS = 500;
    private static final NodeId PEER = new NodeId(1, 1);

    private final Startup startup = new Startup(1_000, RECOVERY_MILLIS, 10, false);

    @Test
    void enoughAnswersEndTheWait() {
        for (int i = 1; i < Startup.ENOUGH_ANSWERS; i++) {
            startup.reported(new NodeId(i, 0), 7, 1_000);
            assertThat(startup.isDone(7, 1_001)).isFalse();
        }
        startup.reported(new NodeId(1, 0), 7, 1_000);
        assertThat(startup.isDone(7, 1_001))
                .as("a peer that answers twice counts once")
                .isFalse();
        startup.reported(new NodeId(99, 0), 3, 1_000);
        assertThat(startup.isDone(7, 1_001)).isTrue();
    }

    @Test
    void oneAnswerIsEnoughWhenThereIsOnePeer() {
        Startup alone = new Startup(1_000, RECOVERY_MILLIS, 1, false);
        assertThat(alone.isDone(7, 1_001)).isFalse();
        alone.reported(PEER, 7, 1_000);
        assertThat(alone.isDone(7, 1_001)).isTrue();
        assertThat(new Startup(1_000, RECOVERY_MILLIS, 0, false).isDone(7, 1_000))
                .isTrue();
    }

    @Test
    void silentPeersAreNotAwaitedOnceOneHasAnswered() {
        startup.reported(PEER, 7, 1_010);
        assertThat(startup.isDone(7, 1_010 + Startup.ASK_AGAIN_MILLIS))
                .as("a peer that is asked again has time to answer")
                .isFalse();
        assertThat(startup.nextWakeMillis()).isLessThan(1_000 + RECOVERY_MILLIS);
        assertThat(startup.isDone(7, 1_300)).isTrue();
    }

    @Test
    void newcomerNeedsOnlyOneAnswer() {
        Startup first = new Startup(1_000, RECOVERY_MILLIS, 10, true);
        assertThat(first.isDone(1, 1_001)).isFalse();
        first.reported(PEER, 1, 1_001);
        assertThat(first.isDone(1, 1_001)).isTrue();
        first.reported(PEER, 2, 1_001);
        assertThat(first.isDone(1, 1_001)).as("unless somebody says so").isFalse();
    }

    @Test
    void silenceEndsTheWaitInTime() {
        assertThat(startup.isDone(7, 1_000 + RECOVERY_MILLIS - 1)).isFalse();
        assertThat(startup.isDone(7, 1_000 + RECOVERY_MILLIS)).isTrue();
    }

    @Test
    void nodeKnownToLackEntriesWaitsLonger() {
        for (int i = 0; i < 5; i++) {
            startup.reported(new NodeId(i, 0), 9, 1_000);
        }
        assertThat(startup.isDone(7, 1_000 + 2 * RECOVERY_MILLIS)).isFalse();
        assertThat(startup.isDone(9, 1_001)).isTrue();
        assertThat(startup.isDone(7, 1_000 + 60_000)).as("not forever").isTrue();
    }

    @Test
    void questionIsRepeatedPeriodically() {
        assertThat(startup.shouldAsk(1_000)).isTrue();
        assertThat(startup.shouldAsk(1_000 + Startup.ASK_AGAIN_MILLIS - 1)).isFalse();
        assertThat(startup.shouldAsk(1_000 + Startup.ASK_AGAIN_MILLIS)).isTrue();
    }

    @Test
    void nextWakeIsAlwaysInTheFuture() {
        startup.reported(PEER, 9, 1_000);
        long now = 1_000;
        int wakes = 0;
        while (!startup.isDone(7, now)) {
            startup.shouldAsk(now);
            long next = startup.nextWakeMillis();
            assertThat(next).as("at %s", now).isGreaterThan(now);
            now = next;
            assertThat(wakes++).isLessThan(100);
        }
    }

    @Test
    void aFreshAddressIsUsedAlone() {
        List<Endpoint> announced =
                new ArrayList<>(List.of(Endpoint.parse("192.0.2.1:1"), Endpoint.parse("192.0.2.2:1")));
        AddressBook book = new AddressBook(
                node -> node.equals(PEER) ? announced : List.of(),
                new TunnelPaths(new Ledger(new NetworkId(1, 2), new StandInCrypto(), new NodeId(9, 9))));
        assertThat(book.wasHeard(PEER)).isFalse();
        assertThat(book.addressesOf(PEER, 0)).containsExactly(address("192.0.2.1:1"), address("192.0.2.2:1"));
        assertThat(book.addressesOf(new NodeId(9, 9), 0)).isEmpty();

        book.heardFrom(PEER, address("192.0.2.9:9"), 1_000);
        assertThat(book.wasHeard(PEER)).isTrue();
        long stale = 1_000 + AddressBook.FRESH_MILLIS;
        assertThat(book.addressesOf(PEER, stale - 1)).containsExactly(address("192.0.2.9:9"));
        assertThat(book.addressesOf(PEER, stale))
                .containsExactly(address("192.0.2.9:9"), address("192.0.2.1:1"), address("192.0.2.2:1"));

        book.heardFrom(PEER, address("192.0.2.2:1"), stale);
        assertThat(book.addressesOf(PEER, 2 * stale))
                .as("each once")
                .containsExactly(address("192.0.2.2:1"), address("192.0.2.1:1"));
        for (int i = 10; i < 30; i++) {
            announced.add(Endpoint.parse("192.0.2." + i + ":1"));
        }
        assertThat(book.addressesOf(PEER, 2 * stale)).hasSize(AddressBook.MAX_ADDRESSES);
    }

    private static InetSocketAddress address(String text) {
        return Endpoint.parse(text).toSocketAddress();
    }

    @Test
    void nodeDoesNotWaitForEntriesThatContradictItsFeed() {
        startup.proven(9, 1_000);
        startup.contradicted();
        assertThat(startup.isDone(7, 1_000 + RECOVERY_MILLIS)).isTrue();
    }

    /** Otherwise the node's loop would spin. */
    @Test
    void nodeKeepsAskingWhileItWaitsForAProvenEntry() {
        long late = 1_000 + 100 * RECOVERY_MILLIS;
        startup.proven(9, late);
        assertThat(startup.shouldAsk(late)).isTrue();
        assertThat(startup.isDone(7, late)).isFalse();
        assertThat(startup.nextWakeMillis()).isEqualTo(late + Startup.ASK_AGAIN_MILLIS);
    }

    /** The peer that held it was expelled, or does not come back. */
    @Test
    void waitForAProvenEntryIsBounded() {
        startup.proven(9, 1_000);
        assertThat(startup.isDone(7, 1_000 + 10 * RECOVERY_MILLIS)).isFalse();
        assertThat(startup.isDone(7, 1_000 + 100 * RECOVERY_MILLIS)).isTrue();
    }
}
