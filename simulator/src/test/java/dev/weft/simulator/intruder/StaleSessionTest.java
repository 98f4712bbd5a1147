package dev.weft.simulator.intruder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.Message.Ping;
import dev.weft.controlplane.nodeplane.wire.Message.Refused;
import dev.weft.controlplane.nodeplane.wire.Message.Stale;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A node has received a datagram from a machine's clone, but none of its entries; then the original resumes. */
class StaleSessionTest extends BadInput {
    private static final long LATER = 900;

    private void hearCopyThenOriginal() {
        assertTaken(seal(new Ping(1, 2)));
        anna.restart(LATER);
        assertTaken(seal(new Ping(2, 2)));
        anna.restart(LATER - 1);
    }

    @Test
    void senderInAStaleSessionLearnsOfTheLaterOne() {
        hearCopyThenOriginal();
        core.receive(seal(new Ping(3, 2)), anna.address, now());
        assertThat(stale()).contains(new Stale(LATER));
    }

    /** Each has heard a copy of the other's machine: whose turn would it be to give way? */
    @Test
    void mutuallyStaleNodesRecoverContact() {
        hearCopyThenOriginal();
        answersInALaterSession(new Stale(LATER));
    }

    private void answersInALaterSession(Object expected) {
        core.receive(seal(new Stale(LATER)), anna.address, now());
        List<Step.Send> answer = core.takeStep().sends();
        assertThat(answer)
                .singleElement()
                .satisfies(send -> assertThat(sessionOf(send.datagram())).isEqualTo(LATER + 1))
                .satisfies(send ->
                        assertThat(anna.open(send.datagram(), controlKey)).isEqualTo(expected));
    }

    /** Otherwise anyone could direct large responses at any address, and use up the real machine's reminders. */
    @Test
    void forgedSenderIdGetsNoReply() {
        assertTaken(seal(new Ping(1, 2)));
        byte[] forged = seal(new Ping(2, 2));
        Arrays.fill(forged, 18, forged.length, (byte) 0);
        core.receive(forged, anna.address, now());
        assertThat(core.takeStep().sends()).isEmpty();
        assertThat(core.counters()).containsEntry(DropReason.NOT_OPENED.counter(), 1L);
    }

    private Optional<Message> stale() {
        List<Step.Send> sends = core.takeStep().sends();
        return sends.stream()
                .filter(send -> send.address().equals(anna.address))
                .map(send -> anna.open(send.datagram(), controlKey))
                .filter(Stale.class::isInstance)
                .findFirst();
    }

    /** Otherwise a node revoked by a cloned or restored machine would never accept the response that says so. */
    @Test
    void revokedNodeIsNotifiedInASessionThatItAccepts() {
        core.sign(new TrustChange.Revoke(anna.author.id), now());
        List<Step.Send> sent = core.takeStep().sends();
        assertThat(sent).allMatch(send -> sessionOf(send.datagram()) < LATER);

        answersInALaterSession(new Refused("revoked"));
        assertThat(core.counters()).containsEntry(DropReason.REVOKED_SENDER.counter(), 1L);
    }

    @Test
    void senderContinuesAboveTheHighestKnownSession() {
        SealedDatagrams own = new SealedDatagrams(crypto, network, self, keys.control(), random);
        own.startSession(4);
        own.supersedeSession(7, 5);
        assertThat(sessionAt(own)).isEqualTo(8);
        own.supersedeSession(7, 5);
        assertThat(sessionAt(own)).isEqualTo(8);
        own.supersedeSession(SealedDatagrams.MAX_LEAP + 6, 5);
        assertThat(sessionAt(own)).isEqualTo(8);
        // An unknown entry of its own has arrived, which implies a lower session.
        own.startSession(6);
        assertThat(sessionAt(own)).isEqualTo(8);
    }

    private long sessionAt(SealedDatagrams own) {
        byte[] datagram =
                own.seal(anna.author.id, anna.author.controlKey(), new byte[1]).orElseThrow();
        return sessionOf(datagram);
    }

    private static long sessionOf(byte[] datagram) {
        return ByteBuffer.wrap(datagram, 2 + 16, 4).getInt();
    }
}
