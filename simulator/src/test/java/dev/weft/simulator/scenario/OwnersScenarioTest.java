package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.Governance;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.simulator.mesh.SimulatedNode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Owners who disagree across partitions, and a thief, on whole protocol cores. */
class OwnersScenarioTest {
    private static final int SIZE = 7;
    private static final long SETTLE_MILLIS = 120_000;

    private final RecoveryPhrase phrase = RecoveryPhrase.random(new Random(1));
    private VirtualMesh mesh = new VirtualMesh(0, 1, 0);

    /** Nodes 0, 1 and 2 are the owners, by seniority. */
    private void start(long seed) {
        start(seed, true);
    }

    /** Only without a recovery phrase does an owner remove a more senior one. */
    private void start(long seed, boolean hasPhrase) {
        mesh = new VirtualMesh(seed, SIZE, 0);
        mesh.bootAll();
        mesh.run(5_000);
        mesh.command(node(0), (core, at) -> {
            if (hasPhrase) {
                core.commit(core.planner(at).recoveryKey(new StandInCrypto().signingPublicKey(phrase.key())), at);
            }
            core.sign(new TrustChange.SetRole(node(1).id, Role.OWNER), at);
            core.sign(new TrustChange.SetRole(node(2).id, Role.OWNER), at);
        });
        mesh.run(3_000);
    }

    private SimulatedNode node(int index) {
        return mesh.nodes.get(index);
    }

    private void revoke(SimulatedNode by, SimulatedNode target, OptionalLong cut) {
        mesh.command(by, (core, at) -> core.sign(new TrustChange.Revoke(target.id, cut, Readmissions.NONE), at));
    }

    private void split(Set<SimulatedNode> side) {
        side.forEach(one -> mesh.nodes.stream()
                .filter(other -> !side.contains(other))
                .forEach(other -> mesh.breakLink(one, other)));
    }

    /** Waits until exactly these nodes are alive, to each other and in one ledger. */
    private void awaitOneView(List<SimulatedNode> members, long seed) {
        Set<NodeId> ids = members.stream().map(node -> node.id).collect(Collectors.toSet());
        BooleanSupplier agree = () -> members.stream()
                .allMatch(node -> node.core().standing() == Snapshot.Standing.MEMBER
                        && node.core().ledger().digest()
                                == members.get(0).core().ledger().digest()
                        && node.core().shownView().members().stream()
                                .filter(MemberNames::isCurrent)
                                .map(member -> member.status() == MemberStatus.ALIVE ? member.id() : new NodeId(0, 0))
                                .collect(Collectors.toSet())
                                .equals(ids));
        for (long waited = 0; waited < SETTLE_MILLIS && !agree.getAsBoolean(); waited += 500) {
            mesh.run(500);
        }
        assertThat(agree.getAsBoolean())
                .as(
                        "seed %d: %s",
                        seed,
                        mesh.nodes.stream()
                                .filter(SimulatedNode::isRunning)
                                .map(node -> node.index + " " + node.core().standing() + " "
                                        + Long.toHexString(node.core().ledger().digest()))
                                .toList())
                .isTrue();
    }

    private List<SimulatedNode> allBut(SimulatedNode out) {
        return mesh.nodes.subList(0, SIZE).stream()
                .filter(node -> !node.equals(out))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    @Tag("slow")
    void twoOwnersWhoRevokeEachOtherAcrossAPartitionLeaveTheSenior(long seed) {
        start(seed, false);
        Random random = new Random(seed * 7_919);
        SimulatedNode senior = node(random.nextInt(2));
        SimulatedNode junior = node(2);
        Set<SimulatedNode> side = new HashSet<>(Set.of(senior));
        // Also with one of the two alone on its side.
        allBut(junior).stream()
                .filter(node -> seed % 3 == 0 ? random.nextBoolean() : seed % 3 == 1)
                .forEach(side::add);
        split(side);
        mesh.run(random.nextInt(20_000));
        revoke(junior, senior, OptionalLong.empty());
        revoke(senior, junior, OptionalLong.empty());
        mesh.run(random.nextInt(20_000));

        mesh.heal();

        awaitOneView(allBut(junior), seed);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 11})
    @Tag("slow")
    void aRecoveryReachesEverybodyWhomAThiefHasRevoked(long seed) {
        start(seed);
        Random random = new Random(seed * 7_919);
        SimulatedNode stolen = node(random.nextInt(2));
        SimulatedNode heir = node(3);
        long genuine = heir.core().ledger().feeds().headSequence(stolen.id);
        SimulatedNode friend = mesh.admit(stolen, Duration.ofDays(1), true);
        mesh.boot(friend);
        mesh.run(3_000);
        for (SimulatedNode victim : allBut(stolen)) {
            if (victim.index > 0 && random.nextInt(4) > 0) {
                revoke(stolen, victim, random.nextBoolean() ? OptionalLong.of(1) : OptionalLong.empty());
            }
        }
        mesh.run(10_000);
        SimulatedNode restarted = node(4);
        mesh.losePower(restarted);
        mesh.boot(restarted);
        SimulatedNode away = node(5);
        mesh.cutOff(away);
        mesh.run(3_000);

        mesh.command(
                heir,
                (core, at) -> core.sign(
                        new TrustChange.Recover(phrase, List.of(new Governance.Loss(stolen.id, genuine, null))), at));
        mesh.run(45_000);
        mesh.heal();

        awaitOneView(allBut(stolen), seed);
        assertThat(away.core().ledgerView().owners().bySeniority())
                .startsWith(heir.id)
                .doesNotContain(stolen.id);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void aRecoveryReachesTheOneMemberWhomAThiefHasSpared(long seed) {
        start(seed);
        SimulatedNode stolen = node(1);
        long genuine = stolen.core().lastEntry();
        for (int victim = 2; victim < SIZE; victim++) {
            revoke(stolen, node(victim), OptionalLong.empty());
        }
        mesh.run(10_000);
        mesh.losePower(stolen);

        mesh.cutOff(node(0));
        mesh.command(
                node(3),
                (core, at) -> core.sign(
                        new TrustChange.Recover(phrase, List.of(new Governance.Loss(stolen.id, genuine, null))), at));
        // It misses the broadcast, but is back before anybody suspects it.
        mesh.run(100);
        mesh.heal();
        mesh.run(1_500);

        assertThat(node(0).core().ledger().recoveryKeys().signer()).isNotNull();
        awaitOneView(allBut(stolen), seed);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aRecoveryReachesAMachineThatWasRevokedOnTheOtherBranchOfAFork(long seed) {
        start(seed);
        SimulatedNode copied = node(1);
        SimulatedNode genuine = copied.copyAs(1);
        revoke(copied, node(4), OptionalLong.empty());
        mesh.run(5_000);
        assertThat(node(4).core().standing()).isNotEqualTo(Snapshot.Standing.MEMBER);
        mesh.losePower(copied);
        mesh.nodes.set(1, genuine);
        mesh.cutOff(genuine);
        mesh.boot(genuine);
        mesh.run(120_000);
        issueInvites(genuine);
        mesh.heal();
        mesh.run(30_000);

        recoverUpToItsHead(genuine);

        awaitOneView(allBut(genuine), seed);
    }

    /** The machine has only the word of the members for its revocation, because it lacks the entries before it. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aRecoveryReachesAMachineThatCouldNotStoreItsRevocation(long seed) {
        start(seed);
        SimulatedNode genuine = node(1);
        SimulatedNode copied = genuine.copyAs(1);
        issueInvites(genuine);
        mesh.run(5_000);
        mesh.losePower(genuine);
        mesh.nodes.set(1, copied);
        mesh.cutOff(copied);
        mesh.boot(copied);
        mesh.run(120_000);
        mesh.invite(copied, new InviteRequest(Duration.ofHours(1), 1, false));
        revoke(copied, node(4), OptionalLong.empty());
        mesh.heal();
        mesh.cutOff(node(4));
        mesh.run(30_000);
        mesh.heal();
        mesh.run(60_000);
        assertThat(node(4).core().standing()).isNotEqualTo(Snapshot.Standing.MEMBER);
        issueInvites(copied);
        mesh.run(5_000);

        recoverUpToItsHead(copied);

        awaitOneView(allBut(copied), seed);
    }

    private void issueInvites(SimulatedNode by) {
        for (int invites = 0; invites < 20; invites++) {
            mesh.invite(by, new InviteRequest(Duration.ofHours(1), 1, false));
        }
    }

    private void recoverUpToItsHead(SimulatedNode lost) {
        Governance.Loss loss = new Governance.Loss(lost.id, lost.core().lastEntry(), null);
        mesh.command(node(0), (core, at) -> core.sign(new TrustChange.Recover(phrase, List.of(loss)), at));
    }

    @Test
    void aMachineThatHasRestartedWithAVoidAdmissionIsHeardAgainAfterTheRecovery() {
        start(1);
        SimulatedNode stolen = node(1);
        SimulatedNode invitee = mesh.admit(node(2), Duration.ofDays(1), false);
        mesh.boot(invitee);
        mesh.run(5_000);
        long genuine = stolen.core().lastEntry();
        revoke(stolen, node(2), OptionalLong.of(1));
        mesh.run(5_000);
        invitee.halt();
        mesh.boot(invitee);
        assertThat(invitee.core().ledger().feeds().headSequence(invitee.id)).isZero();

        mesh.command(
                node(0),
                (core, at) -> core.sign(
                        new TrustChange.Recover(phrase, List.of(new Governance.Loss(stolen.id, genuine, null))), at));

        awaitOneView(mesh.nodes.stream().filter(node -> !node.equals(stolen)).toList(), 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aMachineThatWasOffLearnsOfItsRevocationByAnOwnerThatWasAppointedMeanwhile(int appointments) {
        start(appointments);
        SimulatedNode away = node(6);
        mesh.losePower(away);
        mesh.run(10_000);
        for (int i = 2; i < 2 + appointments; i++) {
            SimulatedNode next = node(i + 1);
            // The first entry is one that the absent machine will lack, so that it cannot take the appointment.
            mesh.invite(node(i), new InviteRequest(Duration.ofHours(1), 1, false));
            mesh.command(node(i), (core, at) -> core.sign(new TrustChange.SetRole(next.id, Role.OWNER), at));
            mesh.run(3_000);
        }
        SimulatedNode revoker = node(2 + appointments);
        mesh.invite(revoker, new InviteRequest(Duration.ofHours(1), 1, false));
        revoke(revoker, away, OptionalLong.empty());
        mesh.run(60_000);

        mesh.boot(away);
        mesh.run(15_000);

        assertThat(away.core().standing()).isEqualTo(Snapshot.Standing.REVOKED);
    }

    /** Node 0 is an owner already, and node 3 becomes one, so the recovery's entries come in either order. */
    @ParameterizedTest
    @CsvSource({"0, 1", "0, 6", "3, 0", "3, 6"})
    void aMachineLearnsThatARecoveryHasRevokedIt(int heir, int lost) {
        start(1);
        List<Governance.Loss> losses = List.of(new Governance.Loss(node(lost).id, null, null));

        mesh.command(node(heir), (core, at) -> core.sign(new TrustChange.Recover(phrase, losses), at));
        mesh.run(15_000);

        assertThat(node(lost).core().standing()).isEqualTo(Snapshot.Standing.REVOKED);
    }

    /** The revocation follows an entry that the others do not get, so they have to judge it by itself. */
    @ParameterizedTest
    @CsvSource({"1, REVOKED", "2, MEMBER"})
    void aThiefsInviteesLearnThatTheyAreOutUnlessAnotherOwnerHasAppointedThem(
            int appointer, Snapshot.Standing standing) {
        start(1);
        SimulatedNode stolen = node(1);
        long genuine = stolen.core().lastEntry();
        SimulatedNode appointed = mesh.admit(stolen, Duration.ofDays(1), false);
        mesh.boot(appointed);
        mesh.run(5_000);
        mesh.command(node(appointer), (core, at) -> core.sign(new TrustChange.SetRole(appointed.id, Role.OWNER), at));
        mesh.run(3_000);
        SimulatedNode below = mesh.admit(appointed, Duration.ofDays(1), false);
        mesh.boot(below);
        mesh.run(5_000);

        split(Set.of(stolen, appointed, below));
        revoke(node(0), node(6), OptionalLong.empty());
        revoke(node(0), stolen, OptionalLong.of(genuine));
        mesh.run(1_000);
        mesh.heal();
        mesh.run(30_000);

        assertThat(List.of(appointed, below))
                .extracting(node -> node.core().standing())
                .containsOnly(standing);
    }

    @Test
    void removingAMoreSeniorOwnerTakesThePhrase() {
        start(1);

        for (TrustChange removal : List.of(
                new TrustChange.Revoke(node(0).id),
                new TrustChange.Replace(new TrustChange.Revoke(node(1).id)),
                new TrustChange.SetRole(node(1).id, Role.ADMIN))) {
            mesh.command(
                    node(2),
                    (core, at) -> assertThatThrownBy(() -> core.sign(removal, at))
                            .hasMessageContainingAll("more senior", "weft recover"));
        }
    }

    @Test
    void aCutThatWouldVoidTheSignersOwnAppointmentIsRefused() {
        start(1, false);

        mesh.command(
                node(1),
                (core, at) -> assertThatThrownBy(() -> core.sign(
                                new TrustChange.Revoke(node(0).id, OptionalLong.of(1), Readmissions.NONE), at))
                        .hasMessageContaining("would cancel the appointment"));
    }

    @Test
    void aDemotionKeepsTheClosingsThatItsSignerHasNotSeen() {
        start(1);
        SimulatedNode demoted = node(2);
        InviteToken token = mesh.invite(node(0), Duration.ofDays(1), false);
        mesh.run(3_000);
        split(Set.of(demoted, node(5)));
        revoke(demoted, node(6), OptionalLong.empty());
        mesh.command(
                demoted,
                (core, at) -> core.sign(new TrustChange.Withdraw(token.invite().name()), at));
        mesh.command(node(0), (core, at) -> core.sign(new TrustChange.SetRole(demoted.id, Role.MEMBER), at));
        mesh.boot(mesh.admit(token));
        mesh.run(5_000);
        assertThat(node(5).core().ledgerView().member(node(6).id).orElseThrow().status())
                .isEqualTo(MemberStatus.REVOKED);

        mesh.heal();

        awaitOneView(allBut(node(6)), 1);
        assertThat(node(1).core().ledger().overruledBy(node(6).id))
                .map(Entry::author)
                .contains(node(0).id);
    }

    @Test
    void anOwnerStaysAlthoughItsInviteWasWithdrawnBeforeItJoined() {
        start(1);
        InviteToken token = mesh.invite(node(0), Duration.ofDays(1), false);
        mesh.run(3_000);
        SimulatedNode invitee = mesh.admit(token);
        mesh.cutOff(node(1));
        mesh.command(
                node(1),
                (core, at) -> core.sign(new TrustChange.Withdraw(token.invite().name()), at));
        mesh.boot(invitee);
        mesh.run(5_000);
        mesh.command(node(0), (core, at) -> core.sign(new TrustChange.SetRole(invitee.id, Role.OWNER), at));

        mesh.heal();

        awaitOneView(mesh.nodes, 1);
    }
}
