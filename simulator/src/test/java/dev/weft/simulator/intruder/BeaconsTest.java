package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.nodeplane.delivery.LanAddress;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.Beacons;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import dev.weft.simulator.mesh.SimulatedNode;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node looks for a silent member on its LAN, and the test plays that member and the neighbours. */
class BeaconsTest extends BadInput {
    private static final long HOUR_MILLIS = 3_600_000;
    private static final List<Endpoint> NEW_PLACE =
            List.of(Endpoint.parse("203.0.113.9:51821"), Endpoint.parse("[2001:db8::9]:51821"));
    private static final InetSocketAddress NEIGHBOUR = NEW_PLACE.get(0).toSocketAddress();

    private final Beacons annas = beaconsOf(anna);
    private final List<Endpoint> found = new ArrayList<>();

    @BeforeEach
    void nodeHasMoved() {
        moveTo("203.0.113.1/24");
        moveTo("203.0.113.2/24");
    }

    @Test
    void beaconsBackOffAndBeginAnewAfterAMove() {
        assertThat(run(10_000)).hasSize(4);
        run(HOUR_MILLIS);
        assertThat(run(HOUR_MILLIS)).hasSize(6).allSatisfy(send -> {
            assertThat(send.datagram()).hasSize(146);
            assertThat(send.address().getAddress().getHostAddress()).isEqualTo("203.0.113.255");
        });
        moveTo("203.0.113.2/24");
        assertThat(run(10_000)).isEmpty();
        moveTo("203.0.113.3/24");
        assertThat(run(10_000)).hasSize(4);
    }

    @Test
    void memberThatAnswersIsNotLookedFor() {
        assertTaken(seal(new Message.Gossip(0)));
        assertThat(run(1_000)).isEmpty();
    }

    @Test
    void nothingRepeatsInBeaconsAndAnswers() {
        List<Step.Send> sends = run(60_000);
        sends.addAll(answersTo(beacon(), NEIGHBOUR));
        sends.addAll(answersTo(beacon(), NEIGHBOUR));
        assertThat(sends).hasSize(8);
        assertThat(sends.stream()
                        .map(Step.Send::datagram)
                        .flatMap(datagram -> IntStream.rangeClosed(2, datagram.length - Integer.BYTES)
                                .mapToObj(at -> ByteBuffer.wrap(datagram).getInt(at))))
                .doesNotHaveDuplicates();
    }

    @Test
    void beaconIsAnsweredOnceAndOnlyOnTheLan() {
        run(1_000);
        byte[] beacon = beacon();
        assertThat(answersTo(beacon, Endpoint.parse("198.51.100.1:51821").toSocketAddress()))
                .isEmpty();
        assertThat(answersTo(beacon, NEIGHBOUR)).singleElement().satisfies(answer -> {
            assertThat(answer.datagram().length).isLessThan(beacon.length);
            assertThat(annas.readAnswer(answer.datagram(), self, beacon))
                    .contains(List.of(Endpoint.of(SimulatedNode.addressOf(0))));
        });
        assertThat(answersTo(beacon, NEIGHBOUR)).isEmpty();
        assertThat(found).as("a beacon proves nothing").isEmpty();
    }

    @Test
    void outdatedBeaconIsAnsweredOnlySoonAfterAStart() {
        run(1_000);
        assertThat(answersTo(annas.write(List.of(self), 0), NEIGHBOUR)).hasSize(1);
        byte[] recorded = beacon();
        run(660_000);
        assertThat(answersTo(recorded, NEIGHBOUR)).isEmpty();
        assertThat(answersTo(beacon(), NEIGHBOUR)).hasSize(1);
    }

    @Test
    void answerCountsOnceAndOnlyForTheLatestBeacon() {
        List<Step.Send> sent = run(2_000);
        byte[] answer = annas.answer(sent.get(1).datagram(), self, NEW_PLACE).orElseThrow();
        answersTo(annas.answer(sent.get(0).datagram(), self, NEW_PLACE).orElseThrow(), NEIGHBOUR);
        for (int at = 0; at < answer.length; at++) {
            answersTo(altered(answer, at, answer[at] ^ 1), NEIGHBOUR);
            answersTo(Arrays.copyOf(answer, at), NEIGHBOUR);
        }
        assertThat(found).isEmpty();
        answersTo(answer, NEIGHBOUR);
        answersTo(answer, NEIGHBOUR);
        assertThat(found).isEqualTo(NEW_PLACE);
    }

    @Test
    void strangersAndRevokedMembersGetNothing() {
        byte[] own = run(1_000).get(0).datagram();
        Beacons strangers = beaconsOf(new Puppet(crypto, network, random, 2));
        assertThat(annas.match(own, self, now().wallMillis())).isEqualTo(Beacons.Match.RECENT);
        assertThat(strangers.match(own, self, now().wallMillis())).isEqualTo(Beacons.Match.NONE);
        assertThat(answersTo(strangers.write(List.of(self), now().wallMillis()), NEIGHBOUR))
                .isEmpty();

        core.sign(new TrustChange.Revoke(anna.author.id, OptionalLong.empty(), Readmissions.NONE), now());
        core.takeStep();
        assertThat(answersTo(beacon(), NEIGHBOUR)).isEmpty();
        assertThat(run(60_000)).isEmpty();
    }

    @Test
    void answersAreRateLimited() {
        run(1_000);
        assertThat(IntStream.range(0, 500)
                        .map(each -> answersTo(beacon(), NEIGHBOUR).size())
                        .sum())
                .isEqualTo(200);
    }

    private Beacons beaconsOf(Puppet peer) {
        SealedDatagrams sealed =
                new SealedDatagrams(crypto, network, peer.author.id, peer.author.keys.control(), random);
        return new Beacons(crypto, network, sealed, node -> Optional.of(controlKey), random);
    }

    private byte[] beacon() {
        return annas.write(List.of(self), now().wallMillis());
    }

    private void moveTo(String address) {
        core.setTime(now());
        core.lan()
                .searchOn(
                        List.of(new LanAddress(IpPrefix.parse(address), 2)),
                        (member, endpoints) -> found.addAll(endpoints));
    }

    private List<Step.Send> answersTo(byte[] datagram, InetSocketAddress from) {
        core.receive(datagram, from, now());
        return core.takeStep().sends();
    }

    /** Returns the beacons that the node sends meanwhile. */
    private List<Step.Send> run(long durationMillis) {
        List<Step.Send> sends = new ArrayList<>();
        long end = millis + durationMillis;
        while (core.nextWakeMillis() <= end) {
            millis = Math.max(millis, core.nextWakeMillis());
            core.wake(now());
            sends.addAll(core.takeStep().sends());
        }
        millis = end;
        sends.removeIf(send -> !Beacons.isBeacon(send.datagram()));
        return sends;
    }
}
