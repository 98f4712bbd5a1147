package dev.weft.simulator.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Repeats;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.StandInCrypto;
import dev.weft.simulator.mesh.SimulatedNode;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A virtual machine goes back to a snapshot with its memory, and so to counters that it has used since. Its random
 * source goes back too, as with a kernel that does not reseed.
 */
class RestoredMemoryTest {
    private static final int NODES = 5;
    private static final int RESTORED = 2;
    private static final long TWO_HOURS_MILLIS = 7_200_000;
    private static final long AGE_MILLIS = Repeats.of(30, 120) * 60_000L;
    private static final long BACK_MILLIS = 5_000;
    private static final String RENEWED = "sessions.renewed";

    private final Map<String, Integer> textByKeyAndNonce = new HashMap<>();
    private final Crypto crypto = countingRepeats(new StandInCrypto());
    private final VirtualMesh mesh = atTheSnapshot();
    private int repeats;

    /** Which clocks of the restored machine show the present at once. */
    enum Jump {
        NONE,
        WALL,
        BOTH
    }

    @ParameterizedTest
    @EnumSource(Jump.class)
    void restoredMemberIsBackWithinSeconds(Jump jump) {
        mesh.run(AGE_MILLIS);
        switchOff();

        SimulatedNode restored = restore(jump);
        long tookMillis = untilBack();
        int repeatsUntilBack = repeats;
        mesh.run(60_000);

        System.out.printf("clock jump %s: back after %d ms, %d repeats of key and nonce%n", jump, tookMillis, repeats);
        assertThat(tookMillis).isLessThan(BACK_MILLIS);
        assertThat(repeats).isEqualTo(jump == Jump.NONE ? repeatsUntilBack : 0);
        assertThat(mesh.allShowAlive(NODES)).isTrue();
        assertThat(mesh.counted(RENEWED))
                .as("only the restored machine does anything that version 0.4 does not")
                .isEqualTo(restored.core().counters().get(RENEWED))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(Jump.class)
    void memberThatIsRestoredWhileItRunsIsNeverShownDead(Jump jump) {
        mesh.run(AGE_MILLIS);

        restore(jump);
        mesh.run(60_000);

        assertThat(mesh.counted("verdicts.written")).isZero();
        assertThat(mesh.allShowAlive(NODES)).isTrue();
    }

    /** The accusations then build on entries that the restored machine lacks, and peers know a later session. */
    @ParameterizedTest
    @EnumSource(Jump.class)
    void memberIsBackAfterEverybodyHasRestartedSinceTheSnapshot(Jump jump) {
        for (SimulatedNode node : mesh.nodes) {
            node.halt();
            mesh.boot(node);
            mesh.run(120_000);
        }
        switchOff();

        restore(jump);

        assertThat(untilBack()).isLessThan(BACK_MILLIS);
    }

    /** Both runs choose the same session number and draw the same random bytes. */
    @Test
    void snapshotThatIsRestoredTwiceRepeatsNoKeyAndNonce() {
        for (int round = 0; round < 2; round++) {
            mesh.run(600_000);
            switchOff();
            restore(Jump.WALL);
            assertThat(untilBack()).isLessThan(BACK_MILLIS);
        }

        assertThat(repeats).isZero();
    }

    /** Peers still accept most of its counters, so nothing tells the machine until its clock is set. */
    @Test
    void youngSnapshotRepeatsUntilTheClockIsSet() {
        mesh.run(150_000);
        switchOff();
        SimulatedNode restored = restore(Jump.NONE);
        mesh.run(10_000);
        assertThat(mesh.counted(RENEWED)).isZero();
        int repeatsBefore = repeats;

        restored.clockOffsetMillis = 0;
        mesh.run(120_000);

        assertThat(repeats).isPositive().isEqualTo(repeatsBefore);
        assertThat(mesh.allShowAlive(NODES)).isTrue();
    }

    /** Sessions that were renewed are ahead of the feed, from which the next run takes its own. */
    @Test
    void memberThatHasRenewedOftenRestartsWithoutBeingSuspected() {
        SimulatedNode node = mesh.nodes.get(RESTORED);
        for (int step = 0; step < 10; step++) {
            node.clockOffsetMillis = step % 2 == 0 ? 3_000 : 0;
            mesh.run(10_000);
        }
        assertThat(mesh.counted(RENEWED)).isEqualTo(10);

        node.halt();
        mesh.boot(node);
        mesh.run(10_000);

        assertThat(mesh.counted("suspicions.written")).isZero();
        assertThat(isBack()).isTrue();
    }

    @Test
    void replaysAndALinkThatWorksOneWayRenewNoSession() {
        mesh.replayAfter(List.of(5L, 3_000L));
        mesh.breakOneWay(mesh.nodes.get(1), mesh.nodes.get(3));

        mesh.run(600_000);

        assertThat(mesh.counted("dropped.replayed")).isPositive();
        assertThat(mesh.counted("probes.indirect")).isPositive();
        assertThat(mesh.counted(RENEWED)).isZero();
    }

    @Test
    void lossRarelyRenewsASession() {
        mesh.lose(0.1);

        mesh.run(1_800_000);

        assertThat(mesh.counted("probes.indirect")).isGreaterThan(100);
        assertThat(mesh.counted(RENEWED)).isLessThanOrEqualTo(2);
    }

    private VirtualMesh atTheSnapshot() {
        VirtualMesh fresh = new VirtualMesh(1, NODES, 0, Ipv4Range.DEFAULT, crypto);
        fresh.bootAll();
        fresh.run(60_000);
        assertThat(fresh.allShowAlive(NODES)).isTrue();
        return fresh;
    }

    private void switchOff() {
        SimulatedNode node = mesh.nodes.get(RESTORED);
        mesh.losePower(node);
        mesh.run(60_000);
        assertThat(mesh.allShow(node, MemberStatus.DEAD)).isTrue();
    }

    private SimulatedNode restore(Jump jump) {
        SimulatedNode restored = mesh.restore(RESTORED, atTheSnapshot(), jump != Jump.NONE, jump == Jump.BOTH);
        assertThat(repeats).as("the snapshot has the same past as the machine").isZero();
        return restored;
    }

    private long untilBack() {
        return mesh.runUntil(this::isBack, 2 * TWO_HOURS_MILLIS);
    }

    private boolean isBack() {
        long digest = mesh.nodes.get(RESTORED).core().ledger().digest();
        return mesh.nodes.stream().allMatch(node -> node.core().ledger().digest() == digest)
                && mesh.allShowAlive(NODES);
    }

    /** Counts how often a second text is sealed with the same key and nonce. */
    private Crypto countingRepeats(Crypto inner) {
        return (Crypto) Proxy.newProxyInstance(
                Crypto.class.getClassLoader(), new Class<?>[] {Crypto.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(inner, arguments);
                    if (method.getName().equals("seal")) {
                        HexFormat hex = HexFormat.of();
                        String use = hex.formatHex((byte[]) arguments[0]) + hex.formatHex((byte[]) arguments[1]);
                        int text = Arrays.hashCode((byte[]) result);
                        repeats += textByKeyAndNonce.computeIfAbsent(use, first -> text) == text ? 0 : 1;
                    }
                    return result;
                });
    }
}
