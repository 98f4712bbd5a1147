package dev.weft.agent.tcp;

import static dev.weft.agent.testing.Samples.member;
import static dev.weft.agent.testing.Samples.node;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.path.TcpEndpoints;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Account;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Plain;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.invite.TcpUrl;
import dev.weft.controlplane.nodeplane.TcpAddresses;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Node2 and node3 offer TCP, and node4 does not. */
class FallbackTest {
    private static final TcpUrl URL = TcpUrl.parse("mesh.test");
    private static final Endpoint UDP = Endpoint.parse("198.18.0.2:51820");
    private static final Endpoint TCP = new Endpoint(TcpAddresses.OUTGOING, 40_000);

    private final List<FakeLink> links = new ArrayList<>();
    private final SortedMap<NodeId, Endpoint> sessions = new TreeMap<>();
    private final Fallback fallback = new Fallback(this::dial, 0);
    private Snapshot snapshot = snapshot(MemberStatus.ALIVE);
    private long now;

    private static final class FakeLink implements OutgoingConnection {
        private final NodeId member;
        private boolean isOpen;
        private boolean isClosed;
        private Optional<String> failure = Optional.empty();

        private FakeLink(NodeId member) {
            this.member = member;
        }

        @Override
        public Optional<TcpEndpoints> endpoints() {
            return isOpen ? Optional.of(new TcpEndpoints(member, TCP, TCP)) : Optional.empty();
        }

        @Override
        public Optional<String> failure() {
            return failure;
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    private OutgoingConnection dial(TcpOffer offer) {
        links.add(new FakeLink(offer.member()));
        return last();
    }

    private FakeLink last() {
        return links.get(links.size() - 1);
    }

    private static Snapshot snapshot(MemberStatus ofNode2) {
        return Samples.snapshot(
                Samples.with(member(1, "node1", MemberStatus.ALIVE), URL.service()),
                Samples.with(member(2, "node2", ofNode2), URL.service()),
                Samples.with(member(3, "node3", MemberStatus.ALIVE), URL.service()),
                member(4, "node4", MemberStatus.ALIVE));
    }

    private void pass(long millis) {
        for (long until = now + millis; now < until; ) {
            now += 1_000;
            fallback.update(
                    TcpOffer.all(snapshot, List.of()),
                    snapshot,
                    Plain.dataPath(sessions, new TreeSet<>(), new TreeSet<>()),
                    Map.of(),
                    now);
        }
    }

    private void connect() {
        pass(Fallback.GRACE_MILLIS);
        last().isOpen = true;
        sessions.put(node(2), TCP);
        pass(1_000);
    }

    @Test
    void anotherMembersSuspicionIsNoReasonToLeaveUdp() {
        sessions.put(node(2), UDP);
        Snapshot plain = snapshot(MemberStatus.SUSPECT);
        Member suspect = plain.view().member(node(2)).orElseThrow();
        Account hearsay = Account.of(suspect, Observation.of(suspect).because(Observation.Reason.REPORTED));
        snapshot =
                new Snapshot(0, plain.self(), plain.standing(), plain.view(), plain.reach(), Map.of(node(2), hearsay));
        pass(60_000);
        assertThat(links).isEmpty();

        snapshot = plain;
        pass(Fallback.GRACE_MILLIS);
        assertThat(links).hasSize(1);
    }

    @Test
    void udpToOneOfferIsEnoughButUdpToANeighbourIsNot() {
        sessions.put(node(3), UDP);
        sessions.put(node(4), UDP);
        pass(60_000);
        assertThat(links).isEmpty();

        sessions.remove(node(3));
        pass(Fallback.GRACE_MILLIS);
        assertThat(last().member).isEqualTo(node(2));
    }

    @Test
    void sessionWithAnUnresponsiveMemberIsNotAPath() {
        sessions.put(node(2), UDP);
        snapshot = snapshot(MemberStatus.SUSPECT);
        pass(Fallback.GRACE_MILLIS);

        assertThat(links).hasSize(1);
    }

    @Test
    void theConnectionStaysUntilUdpHasWorkedForAWhile() {
        connect();
        pass(300_000);
        sessions.put(node(2), UDP);
        pass(Fallback.STEADY_MILLIS - 1_000);
        assertThat(fallback.endpoints()).isPresent();
        assertThat(fallback.report()).contains("over TCP to node2 at wss://mesh.test/");

        pass(60_000);
        assertThat(links).singleElement().matches(link -> link.isClosed);
        assertThat(fallback.endpoints()).isEmpty();
        assertThat(fallback.report()).isEmpty();
    }

    @Test
    void aBrokenConnectionIsReplacedWithoutWaitingForUdpToFailAgain() {
        connect();
        last().failure = Optional.of("reset");
        sessions.put(node(2), UDP);
        pass(2_000);

        assertThat(links).hasSize(2);
    }

    @Test
    void anOfferThatCarriesNoTunnelIsLeftForTheNext() {
        connect();
        sessions.clear();
        pass(Fallback.NO_PROGRESS_MILLIS + 1_000);

        assertThat(links.get(0).isClosed).isTrue();
        assertThat(last().member).isEqualTo(node(3));
    }

    @Test
    void failuresAreNamedAndSlowTheAttemptsDown() {
        pass(Fallback.GRACE_MILLIS);
        for (int second = 0; second < 3_600; second++) {
            last().failure = Optional.of("Connection refused");
            pass(1_000);
        }

        assertThat(links).hasSizeBetween(200, 250);
        assertThat(fallback.report()).startsWith("neither UDP nor TCP reaches").endsWith("Connection refused");
    }

    @Test
    void aRevokedMemberOffersNothingEvenInAToken() {
        connect();
        snapshot = snapshot(MemberStatus.REVOKED);
        pass(1_000);
        assertThat(last().isClosed).isTrue();

        List<Contact> contacts = List.of(
                new Contact(node(2), Samples.key(2), List.of(), null, URL),
                new Contact(node(9), Samples.key(9), List.of(), null, URL));
        assertThat(TcpOffer.all(snapshot, contacts)).map(TcpOffer::member).containsExactly(node(3), node(9));
    }
}
