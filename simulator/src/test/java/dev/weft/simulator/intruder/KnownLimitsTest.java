package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.Message.Introduced;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.nodeplane.wire.PacketCodec;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import dev.weft.simulator.mesh.SimulatedNode;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the threat model admits about introductions and sessions, so that it changes when they do. */
class KnownLimitsTest extends BadInput {
    private final InetSocketAddress elsewhere = SimulatedNode.addressOf(9);

    @Test
    void replayedIntroductionIsAnsweredAtItsSourceButMovesNoAddress() {
        byte[] introduction = anna.introduce(self, controlKey);
        assertTaken(introduction);

        core.receive(introduction, elsewhere, now());

        Step step = core.takeStep();
        assertThat(step.store()).isEmpty();
        assertThat(step.sends()).extracting(Step.Send::address).containsOnly(elsewhere);
        assertThat(anna.open(step.sends().get(0).datagram(), controlKey)).isInstanceOf(Introduced.class);
        millis += 2_000;
        core.wake(now());
        assertThat(core.takeStep().sends()).extracting(Step.Send::address).containsOnly(anna.address);
    }

    @Test
    void controlKeyOfTheReceiverSealsInTheNameOfAnyMember() {
        SealedDatagrams posing = new SealedDatagrams(crypto, network, anna.author.id, keys.control(), random);
        posing.startSession(900);
        byte[] ping = PacketCodec.encode(Packet.of(new Ping(1, 2), List.of()));

        // Both private keys lead to the same secret, so the receiver's own serves with the member's public key.
        assertTaken(posing.seal(self, anna.author.controlKey(), ping).orElseThrow());
    }
}
