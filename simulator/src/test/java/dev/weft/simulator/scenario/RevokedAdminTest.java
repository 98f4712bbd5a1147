package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Replay;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The founder revokes an admin from a point before that admin's own revocations and withdrawals. */
class RevokedAdminTest {
    private static final Duration LONG = Duration.ofDays(1);

    private final VirtualMesh mesh = new VirtualMesh(7, 2, 0);
    private final SimulatedNode founder = mesh.nodes.get(0);
    private final SimulatedNode bystander = mesh.nodes.get(1);
    private final SimulatedNode admin;
    private final SimulatedNode lost;

    RevokedAdminTest() {
        mesh.bootAll();
        mesh.run(4_000);
        admin = inviteeOf(founder);
        lost = inviteeOf(admin);
    }

    private SimulatedNode inviteeOf(SimulatedNode inviter) {
        return join(mesh.invite(inviter, LONG, true));
    }

    private SimulatedNode join(InviteToken token) {
        SimulatedNode invitee = mesh.admit(token);
        mesh.boot(invitee);
        mesh.run(4_000);
        return invitee;
    }

    /** Machines that are off do not learn that they are out. */
    private void switchOff(SimulatedNode... nodes) {
        List.of(nodes).forEach(mesh::losePower);
    }

    private OptionalLong head(SimulatedNode node) {
        return OptionalLong.of(founder.core().ledger().feeds().headSequence(node.id));
    }

    private void revoke(SimulatedNode by, SimulatedNode target, OptionalLong cut) {
        mesh.command(by, (core, at) -> core.sign(new TrustChange.Revoke(target.id, cut, Readmissions.NONE), at));
        mesh.run(2_000);
    }

    private void withdraw(SimulatedNode by, InviteToken token) {
        mesh.command(by, (core, at) -> {
            core.sign(new TrustChange.Withdraw(token.invite().name()), at);
        });
        mesh.run(2_000);
    }

    private void restore(OptionalLong cut, Set<NodeId> members, Set<String> invites) {
        Readmissions restored = new Readmissions(
                members.stream().collect(Collectors.toMap(id -> id, NodeId::shortText)), invites, Set.of());
        mesh.command(founder, (core, at) -> core.sign(new TrustChange.Revoke(admin.id, cut, restored), at));
        mesh.run(2_000);
    }

    private static boolean isIn(Ledger ledger, SimulatedNode node) {
        return ledger.record(node.id)
                .filter(record -> record.status() != MemberStatus.REVOKED)
                .isPresent();
    }

    private boolean isIn(SimulatedNode node) {
        assertThat(bystander.core().ledger().digest())
                .isEqualTo(founder.core().ledger().digest());
        return isIn(bystander.core().ledger(), node);
    }

    @Test
    void aLostMachineStaysOutAtEveryMoment() {
        OptionalLong earlier = head(admin);
        switchOff(lost);
        revoke(admin, lost, OptionalLong.empty());
        List<Entry> before = founder.core().ledger().feeds().entries();
        revoke(founder, admin, earlier);
        List<Entry> news = new ArrayList<>(founder.core().ledger().feeds().entries());
        news.removeAll(before);

        for (int seed = 0; seed < 20; seed++) {
            Ledger member = Replay.ofHeld(founder.core().ledger().network(), new StandInCrypto(), bystander.id, before);
            Random random = new Random(seed);
            for (List<Entry> open = new ArrayList<>(news); !open.isEmpty(); ) {
                Collections.shuffle(open, random);
                if (member.offer(open.get(0)) != Verdict.GAP) {
                    open.remove(0);
                }
                assertThat(isIn(member, lost)).as("seed %d", seed).isFalse();
            }
            assertThat(isIn(member, admin)).isFalse();
        }
        mesh.boot(lost);
        mesh.run(10_000);
        assertThat(isIn(lost)).isFalse();
    }

    @Test
    void aSecondRevocationWithAnEarlierCutBringsNobodyBack() {
        OptionalLong earlier = head(admin);
        revoke(admin, lost, OptionalLong.empty());
        revoke(founder, admin, OptionalLong.empty());
        revoke(founder, admin, earlier);

        assertThat(isIn(lost)).isFalse();
    }

    @Test
    void inviteesRevokedWithTheLostMachineStayOut() {
        OptionalLong earlier = head(admin);
        OptionalLong stolenAt = head(lost);
        SimulatedNode thiefsInvitee = inviteeOf(lost);
        revoke(founder, lost, OptionalLong.empty());
        revoke(admin, lost, stolenAt);
        assertThat(isIn(thiefsInvitee)).isFalse();
        revoke(founder, admin, earlier);

        assertThat(isIn(thiefsInvitee)).isFalse();
    }

    @Test
    void reissuedRevocationOutlastsTheRevocationOfItsSigner() {
        SimulatedNode below = inviteeOf(lost);
        OptionalLong ofAdmin = head(admin);
        OptionalLong ofLost = head(lost);
        revoke(lost, below, OptionalLong.empty());
        revoke(admin, lost, ofLost);
        revoke(founder, admin, ofAdmin);

        assertThat(isIn(lost)).isFalse();
        assertThat(isIn(below)).isFalse();
    }

    @Test
    void aWithdrawnInviteStaysWithdrawn() {
        InviteToken token = mesh.invite(lost, LONG, false);
        SimulatedNode inTime = join(token);
        OptionalLong earlier = head(admin);
        withdraw(admin, token);
        revoke(founder, admin, earlier);
        SimulatedNode tooLate = join(token);

        assertThat(isIn(inTime)).isTrue();
        assertThat(isIn(tooLate)).isFalse();
    }

    @Test
    void revocationsOutlastALeaveAndALaterCut() {
        OptionalLong earlier = head(admin);
        revoke(admin, lost, OptionalLong.empty());
        mesh.leave(admin);
        mesh.run(4_000);
        assertThat(isIn(lost)).isFalse();
        revoke(founder, admin, earlier);

        assertThat(isIn(lost)).isFalse();
    }

    /** A revocation without a cut keeps only one branch too. */
    @Test
    void aRevocationOnTheOtherBranchOfAForkStands() {
        admin.halt();
        SimulatedNode clone = admin.copyAs(mesh.nodes.size());
        mesh.nodes.add(clone);
        mesh.cutOff(clone);
        mesh.boot(clone);
        mesh.run(1_500);
        mesh.boot(admin);
        mesh.run(4_000);
        revoke(admin, lost, OptionalLong.empty());
        switchOff(admin);
        for (int i = 0; i < 20; i++) {
            mesh.invite(clone, LONG, false);
        }
        List<Entry> branch = clone.core().ledger().feeds().range(admin.id, 1, Long.MAX_VALUE);
        switchOff(clone);
        mesh.command(
                founder, (core, at) -> assertThat(core.takeFound(branch, at)).isEmpty());
        assertThat(founder.core().ledger().contradictions(admin.id)).isNotEmpty();
        assertThat(isIn(founder.core().ledger(), lost)).isFalse();
        revoke(founder, admin, OptionalLong.empty());
        mesh.run(10_000);

        assertThat(isIn(lost)).isFalse();
    }

    @Test
    void onlyNamedMembersAndInvitesAreReadmitted() {
        SimulatedNode victim = inviteeOf(admin);
        SimulatedNode named = inviteeOf(victim);
        SimulatedNode unnamed = inviteeOf(victim);
        InviteToken leaked = mesh.invite(admin, LONG, false);
        InviteToken wanted = mesh.invite(admin, LONG, false);
        mesh.run(1_000);
        OptionalLong earlier = head(admin);
        switchOff(lost, victim, named, unnamed);
        revoke(admin, lost, OptionalLong.empty());
        revoke(admin, victim, OptionalLong.of(1));
        withdraw(admin, leaked);
        withdraw(admin, wanted);

        var listed = founder.core().planner(mesh.clock()).readmissions(admin.id, earlier);
        assertThat(listed.members())
                .containsOnlyKeys(lost.id, victim.id, named.id, unnamed.id)
                .containsEntry(named.id, named.facts().name());
        assertThat(listed.invites())
                .containsOnly(leaked.invite().name(), wanted.invite().name());
        assertThat(founder.core()
                        .planner(mesh.clock())
                        .readmissions(admin.id, OptionalLong.empty())
                        .members())
                .isEmpty();
        assertThatExceptionOfType(ControlPlaneException.class)
                .isThrownBy(() -> restore(earlier, Set.of(named.id), Set.of()))
                .withMessageContaining(
                        "cannot be restored without " + victim.facts().name());
        assertThat(isIn(admin)).isTrue();

        restore(earlier, Set.of(victim.id, named.id), Set.of(wanted.invite().name()));
        List.of(lost, victim, named, unnamed).forEach(mesh::boot);
        mesh.run(10_000);

        assertThat(bystander.core().ledger().record(victim.id).orElseThrow().status())
                .isEqualTo(MemberStatus.ALIVE);
        assertThat(isIn(named)).isTrue();
        assertThat(isIn(unnamed)).isFalse();
        assertThat(isIn(lost)).isFalse();
        assertThat(isIn(join(wanted))).isTrue();
        assertThat(isIn(join(leaked))).isFalse();
    }
}
