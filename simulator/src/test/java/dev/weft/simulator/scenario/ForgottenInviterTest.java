package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.nodeplane.step.DropReason;
import dev.weft.controlplane.nodeplane.wire.Message;
import dev.weft.controlplane.nodeplane.wire.Packet;
import dev.weft.controlplane.nodeplane.wire.PacketCodec;
import dev.weft.controlplane.nodeplane.wire.SealedDatagrams;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * An admin joins and invites others while the members that admitted it are down and have lost its admission; then it is
 * gone for good. Its invitees must prove their own right to be members.
 */
class ForgottenInviterTest {
    private static final Duration LONG = Duration.ofDays(1);

    private final VirtualMesh mesh = new VirtualMesh(4, 2, 0);
    private final SimulatedNode founder = mesh.nodes.get(0);
    private final SimulatedNode neighbour = mesh.nodes.get(1);

    ForgottenInviterTest() {
        mesh.bootAll();
        mesh.run(4_000);
        assertThat(mesh.allShowAlive(2)).isTrue();
    }

    /** It joins, and the others lose power before they have written anything themselves. */
    private SimulatedNode forgottenAdmin(Duration validity) {
        SimulatedNode admin = mesh.admit(founder, validity, true);
        mesh.boot(admin);
        mesh.run(600);
        assertThat(mesh.allShowAlive(3)).isTrue();
        mesh.losePower(founder);
        mesh.losePower(neighbour);
        assertThat(founder.loadLedger().record(admin.id)).isEmpty();
        assertThat(neighbour.loadLedger().record(admin.id)).isEmpty();
        return admin;
    }

    private SimulatedNode inviteeOf(SimulatedNode inviter, boolean admin) {
        SimulatedNode invitee = mesh.admit(inviter, LONG, admin);
        mesh.boot(invitee);
        mesh.run(6_000);
        return invitee;
    }

    private void theOthersReturn() {
        mesh.boot(founder);
        mesh.boot(neighbour);
        mesh.run(20_000);
    }

    private boolean founderKnows(SimulatedNode invitee) {
        return founder.core().ledger().record(invitee.id).isPresent();
    }

    @Test
    void inviteeOfAForgottenInviterIsAdmittedAndViewsConverge() {
        SimulatedNode admin = forgottenAdmin(LONG);
        SimulatedNode invitee = inviteeOf(admin, false);
        admin.hostIsUp = false;
        admin.halt();
        theOthersReturn();

        assertThat(mesh.allShowAlive(3)).isTrue();
        assertThat(invitee.core().ledger().digest())
                .isEqualTo(founder.core().ledger().digest());
    }

    @Test
    void lastInviteeOfALongForgottenChainIsAdmitted() {
        SimulatedNode last = forgottenAdmin(LONG);
        for (int i = 0; i < 4; i++) {
            SimulatedNode next = inviteeOf(last, true);
            last.hostIsUp = false;
            last.halt();
            last = next;
        }
        theOthersReturn();

        assertThat(mesh.allShowAlive(3)).isTrue();
        assertThat(last.core().ledger().digest())
                .isEqualTo(founder.core().ledger().digest());
    }

    @Test
    void expiredInviteAdmitsNobodyFurtherDownTheChain() {
        SimulatedNode admin = forgottenAdmin(Duration.ofMinutes(1));
        SimulatedNode invitee = inviteeOf(admin, false);
        admin.hostIsUp = false;
        admin.halt();
        mesh.run(60_000);
        theOthersReturn();

        assertThat(founderKnows(invitee)).isFalse();
        assertThat(founder.core().ledger().record(admin.id)).isEmpty();
        assertThat(founder.core().counters()).doesNotContainKey("introductions.vouched");
    }

    @Test
    void inviterThatForgotItsInviteeIsNotSentItsOwnAdmission() {
        SimulatedNode inviter = mesh.admit(founder, LONG, true);
        mesh.boot(inviter);
        mesh.run(6_000);
        SimulatedNode forgotten = mesh.admit(inviter, LONG, true);
        mesh.boot(forgotten);
        mesh.run(600);
        List.of(founder, neighbour, inviter).forEach(mesh::losePower);
        assertThat(inviter.loadLedger().record(forgotten.id)).isEmpty();
        SimulatedNode invitee = inviteeOf(forgotten, false);
        forgotten.hostIsUp = false;
        forgotten.halt();
        mesh.boot(inviter);
        mesh.run(6_000);
        assertThat(inviter.core().ledger().record(invitee.id)).isPresent();
        theOthersReturn();

        assertThat(mesh.allShowAlive(4)).isTrue();
        assertThat(mesh.counted(DropReason.MALFORMED.counter())).isZero();
    }

    /** A cloned and then restored founder has forgotten the invitee, and asks in a session that seems stale. */
    @Test
    void inviteeProvesItsAdmissionEvenToAMemberInAStaleSession() {
        SimulatedNode admin = mesh.admit(founder, LONG, true);
        mesh.boot(admin);
        mesh.run(6_000);
        SimulatedNode invitee = inviteeOf(admin, false);
        receiveFromFounder(invitee, 900, new Message.Ping(1, 2));
        long introductions = invitee.core().counters().getOrDefault("sent.introduction", 0L);

        receiveFromFounder(invitee, 899, new Message.Refused(Verdict.UNKNOWN_INVITER.word()));

        assertThat(invitee.core().counters()).containsEntry(DropReason.STALE_SESSION.counter(), 1L);
        assertThat(invitee.core().counters().get("sent.introduction")).isGreaterThan(introductions);
    }

    private void receiveFromFounder(SimulatedNode receiver, long session, Message message) {
        Crypto crypto = new StandInCrypto();
        SealedDatagrams sealed = new SealedDatagrams(
                crypto,
                founder.core().ledger().network(),
                founder.id,
                founder.keys().control(),
                new Random(session));
        sealed.startSession(session);
        byte[] datagram = sealed.seal(
                        receiver.id,
                        crypto.agreementPublicKey(receiver.keys().control()),
                        PacketCodec.encode(Packet.of(message, List.of())))
                .orElseThrow();
        mesh.command(receiver, (core, at) -> core.receive(datagram, founder.address, at));
    }
}
