package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Which entries the log names for a change. */
class StepCausesTest {
    private static final Member OWN = Worlds.member(1, MemberStatus.ALIVE);
    private static final Member OTHER = Worlds.member(2, MemberStatus.ALIVE);
    private static final View VIEW = Worlds.view(OWN, OTHER);

    @Test
    void peerChangesAreAttributedToTheMembersEntry() {
        String entry = OTHER.cause().shortText();
        DesiredPeer peer = new DesiredPeer(OTHER.wireguardKey(), "node2", new TreeSet<>(), List.of(), 0);
        assertThat(causes(new Step.AddPeer(peer, Optional.empty()))).isEqualTo(entry);
        assertThat(causes(new Step.RemovePeer(OTHER.wireguardKey(), "node2"))).isEqualTo(entry);
        assertThat(causes(change(Optional.empty(), Optional.of(Endpoint.parse("192.0.2.1:7")))))
                .isEqualTo(entry);
    }

    @Test
    void removalOfAnOldKeyIsAttributedToItsFormerOwner() {
        Member after = Worlds.member(2, MemberStatus.ALIVE, Worlds.key(77), Endpoint.parse("192.0.2.1:7"));
        View later = Worlds.view(OWN, after);
        Plan plan = Plan.ofPeers("wg0", List.of(new Step.RemovePeer(OTHER.wireguardKey(), "")));
        assertThat(new StepCauses(Plan.EMPTY, later, VIEW).of(plan.steps()))
                .isEqualTo(after.cause().shortText());
        assertThat(new StepCauses(Plan.EMPTY, later, VIEW).nameOf(OTHER.wireguardKey()))
                .isEqualTo(after.name());
        assertThat(new StepCauses(Plan.EMPTY, later, null).of(plan.steps()))
                .as("before the first pass")
                .isEqualTo("local");
        assertThat(new StepCauses(Plan.EMPTY, later, null).nameOf(OTHER.wireguardKey()))
                .isEmpty();
    }

    @Test
    void connectivityStepsHaveALocalCause() {
        assertThat(causes(change(Optional.of(25), Optional.empty()))).isEqualTo("local");
        assertThat(causes(new Step.LinkUp("wg0"))).isEqualTo("local");
    }

    @Test
    void ownKeyAndAddressAreAttributedToTheNodesOwnEntry() {
        String entry = OWN.cause().shortText();
        IpPrefix address = new IpPrefix(Objects.requireNonNull(OWN.meshIp4()), 16);
        assertThat(causes(new Step.SetKeyAndPort(Worlds.config(1)), new Step.AddAddress(address)))
                .isEqualTo(entry);
    }

    @Test
    void driftRepairIsAttributedToNoEntry() {
        DesiredPeer peer = new DesiredPeer(OTHER.wireguardKey(), "node2", new TreeSet<>(), List.of(), 0);
        Step back = new Step.AddPeer(peer, Optional.empty());
        Step elsewhere = new Step.AddPeer(peer, Optional.of(Endpoint.parse("192.0.2.1:7")));
        Step own = new Step.SetKeyAndPort(Worlds.config(1));
        Plan drift = Plan.ofPeers("wg0", List.of(back));
        assertThat(new StepCauses(drift, VIEW, null).of(drift.steps())).isEqualTo("drift");
        assertThat(new StepCauses(drift, VIEW, null).of(List.of(elsewhere, own)))
                .isEqualTo("drift," + OWN.cause().shortText());
        assertThat(new StepCauses(drift, VIEW, null).of(List.of(new Step.RemovePeer(peer.key(), ""))))
                .as("another step about the same peer")
                .isEqualTo(OTHER.cause().shortText());
    }

    private static Step change(Optional<Integer> keepalive, Optional<Endpoint> endpoint) {
        return new Step.ChangePeer(OTHER.wireguardKey(), "node2", Optional.empty(), keepalive, endpoint);
    }

    private static String causes(Step... steps) {
        return new StepCauses(Plan.EMPTY, VIEW, null).of(List.of(steps));
    }
}
