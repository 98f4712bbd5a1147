package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.diagnosis.RoutingFindings;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.link.Links;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.Applied;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What each failure costs, and that the agent claims only what it has read back. */
class FailingFeaturesTest {
    private final FakeKernel kernel = FakeKernel.withTwoNetworks();

    @TempDir
    private Path folder;

    private TestAgent start(Role... roles) {
        return new TestAgent(kernel.machine(), folder, Set.of(roles)).run(1);
    }

    private boolean isUp(String name) {
        return kernel.link(name).orElseThrow().link().up();
    }

    private Set<PublicKey32> peers(String name) {
        return kernel.machine().wireguard(name).read().peers().keySet();
    }

    @Test
    void removalOfAGuestIsConfirmedOnlyOnceItsPeerIsGone() {
        TestAgent agent = start(Role.GATEWAY, Role.SECOND_GUEST);
        String before = Applied.factsDigest(agent.snapshot.view());
        kernel.fails = change -> change.endsWith("remove");

        agent.assume(Set.of(Role.GATEWAY)).run(1);
        assertThat(agent.pass.status().status().applied().facts()).isEqualTo(before);

        kernel.fails = change -> false;
        assertThat(agent.run(1).pass.status().status().applied().facts())
                .isEqualTo(Applied.factsDigest(agent.snapshot.view()))
                .isNotEqualTo(before);
    }

    @Test
    void planIsWhatThePassThenApplies() {
        TestAgent agent = start(Role.GATEWAY, Role.EXIT_USER).assume(Set.of(Role.ROUTER, Role.RELAY, Role.RESTRICTING));
        agent.pause();
        agent.shakeHands(kernel);
        List<String> changes = new ArrayList<>();
        kernel.observer = changes::add;

        Plan plan = agent.pass.plan(agent.snapshot);
        assertThat(changes).isEmpty();
        agent.passAtOnce();

        // Only tables share a change, or take several.
        List<Step> steps =
                plan.where(action -> !(action.step() instanceof Step.SetTable)).steps();
        changes.removeIf(change -> change.startsWith("nft"));
        assertThat(changes).hasSameSizeAs(steps);
        for (int index = 0; index < steps.size(); index++) {
            if (steps.get(index) instanceof Step.OfRule step) {
                assertThat(changes.get(index)).contains(step.rule().words());
            }
        }
        assertThat(agent.pass.plan(agent.snapshot).describe()).isEmpty();
    }

    @Test
    void damagedGuestKeyCostsOnlyTheGuests() throws IOException {
        Files.writeString(folder.resolve(IdentityKeys.GUESTS_FILE), "damaged");
        Files.setPosixFilePermissions(
                folder.resolve(IdentityKeys.GUESTS_FILE), PosixFilePermissions.fromString("rw-------"));
        TestAgent agent = start(Role.GATEWAY, Role.ROUTER);

        assertThat(agent.passAtOnce()).isTrue();
        assertThat(agent.warnings()).containsExactly(Code.ROUTING_FAILED);
        assertThat(agent.health.evidence(Code.ROUTING_FAILED)).contains(IdentityKeys.GUESTS_FILE);
        assertThat(agent.routing().gateway()).isNull();
        assertThat(agent.routing().faults().reason(Role.OWN_LAN)).isEmpty();
        assertThat(peers("wg0")).hasSize(2);
        assertThat(folder.resolve(IdentityKeys.GUESTS_FILE)).hasContent("damaged");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void relayWithoutUsableNftIsReady(boolean isMissing) {
        if (isMissing) {
            kernel.missingPrograms.add("nft");
        }
        kernel.fails = change -> change.startsWith("nft");
        TestAgent agent = start(Role.RELAY);

        assertThat(agent.passAtOnce()).isTrue();
        // An nft that is there and fails cannot guard the mesh's addresses either.
        assertThat(agent.warnings())
                .containsExactlyInAnyOrderElementsOf(
                        isMissing ? List.of(Code.RELAY_FAILED) : List.of(Code.RELAY_FAILED, Code.ROUTING_FAILED));

        kernel.missingPrograms.clear();
        kernel.fails = change -> false;
        assertThat(agent.run(1).warnings()).isEmpty();
    }

    @Test
    void gatewayConfirmsOnlyGuestsThatItReceives() {
        kernel.takenPorts.add(TestAgent.GUEST_PORT);
        TestAgent agent = start(Role.GATEWAY);
        assertThat(agent.routing().gateway()).isNull();
        assertThat(agent.health.evidence(Code.ROUTING_FAILED)).contains("UDP port 51825 is taken", "guestPort");

        kernel.takenPorts.clear();
        kernel.fails = change -> change.contains(Worlds.key(108).toString());
        Gateway gateway = Objects.requireNonNull(agent.assume(Set.of(Role.GATEWAY, Role.SECOND_GUEST))
                .run(1)
                .routing()
                .gateway());
        assertThat(agent.routing().topology().ownGuests())
                .filteredOn(gateway::receives)
                .extracting(Guest::name)
                .containsExactly("phone");

        assertThat(agent.assume(Set.of()).run(1).routing().gateway()).isNull();
    }

    @Test
    void tableStaysUntilTheRevokedPeerIsGoneOrTheInterfaceIsOff() {
        TestAgent agent = start(Role.RESTRICTING);
        String strict = kernel.table("weft_wg0");
        kernel.fails = change -> change.endsWith("remove");

        agent.assume(Set.of(Role.REVOKING)).run(Enforcement.MAX_FAILED_PASSES - 1);
        assertThat(kernel.table("weft_wg0")).isEqualTo(strict);
        assertThat(agent.pass.isEnforced(agent.snapshot)).isFalse();

        agent.run(1);
        assertThat(isUp("wg0")).isFalse();
        assertThat(agent.health.evidence(Code.ENFORCEMENT_FAILED)).contains("has switched wg0 off");

        kernel.fails = change -> false;
        assertThat(agent.run(1).warnings()).isEmpty();
        assertThat(isUp("wg0")).isTrue();
        assertThat(peers("wg0")).containsExactly(Worlds.key(2));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void guestThatCannotBeRemovedClosesOnlyTheGuestsInterface(boolean isLast) {
        TestAgent agent = start(Role.GATEWAY, Role.SECOND_GUEST, Role.RESTRICTING);
        kernel.fails = change -> change.endsWith("remove") || change.startsWith("link delete");
        kernel.observer = change -> assertThat(isUp("wg0")).isTrue();

        agent.assume(isLast ? Set.of(Role.RESTRICTING) : Set.of(Role.GATEWAY, Role.RESTRICTING))
                .run(Enforcement.MAX_FAILED_PASSES);

        assertThat(isUp("wg0-guests")).isFalse();
        assertThat(agent.health.evidence(Code.ENFORCEMENT_FAILED)).contains("a guest", "has switched wg0-guests off");
        assertThat(agent.health.evidence(Code.INTERFACE_BROKEN)).isEmpty();
        assertThat(agent.routing().gateway()).isNull();
    }

    @Test
    void interfaceThatStaysOnIsCalledOpen() {
        TestAgent agent = start();
        kernel.fails = change -> true;

        agent.assume(Set.of(Role.REVOKING)).run(Enforcement.MAX_FAILED_PASSES);

        assertThat(agent.health.evidence(Code.ENFORCEMENT_FAILED)).contains("may be OPEN");
    }

    @Test
    void interfaceThatCannotBeReadIsSwitchedOffOnlyForARevocation() {
        TestAgent agent = start();
        kernel.missingPrograms.add("wg");

        assertThat(agent.run(2 * Enforcement.MAX_FAILED_PASSES).warnings()).containsExactly(Code.INTERFACE_BROKEN);
        assertThat(isUp("wg0")).isTrue();

        agent.assume(Set.of(Role.REVOKING)).run(Enforcement.MAX_FAILED_PASSES);
        assertThat(isUp("wg0")).isFalse();
    }

    @Test
    void exitIsNotClaimedWithoutItsTable() {
        kernel.fails = change -> change.startsWith("nft");
        TestAgent agent = start(Role.EXIT_USER);

        assertThat(RoutingFindings.ofExit(
                        List.of(Role.SECOND),
                        agent.routing(),
                        new Links(agent.snapshot, true, Map.of(), Set.of(), Map.of(), Map.of())))
                .extracting(Finding::code)
                .containsExactly(Code.EXIT_UNUSABLE);
        assertThat(Exposure.of(kernel)).doesNotContain("traffic leaves beside an exit");

        kernel.fails = change -> false;
        assertThat(agent.run(1).routing().usesExit()).isTrue();
    }

    @Test
    void refusedRoutingTableLeavesTheAccessRulesEnforced() {
        kernel.fails = change -> change.contains(".routing");
        TestAgent agent = start(Role.ROUTER, Role.RESTRICTING);

        assertThat(agent.warnings()).containsExactly(Code.ROUTING_FAILED);
        assertThat(agent.pass.status().status().rules()).isEqualTo(InterfaceStatus.Rules.ENFORCED);
        assertThat(agent.routing().faults().reason(Role.OWN_LAN)).isPresent();
        assertThat(peers("wg0")).hasSize(2);
    }

    @Test
    void damagedNotesAreReportedAndKept() throws IOException {
        start(Role.ROUTER);
        Path notes = Files.writeString(folder.resolve(NetworkNotes.FILE), "weft network notes 1\nattached 192.1");
        TestAgent agent = start(Role.ROUTER);

        assertThat(agent.health.evidence(Code.ROUTING_FAILED)).contains(notes + " is damaged", "Delete it");
        assertThat(notes).content().endsWith("192.1");

        Files.delete(notes);
        assertThat(agent.run(1).warnings()).isEmpty();
        assertThat(notes).hasContent("weft network notes 1\nattached 192.168.1.0/24\ninterface wg0\nend\n");
    }
}
