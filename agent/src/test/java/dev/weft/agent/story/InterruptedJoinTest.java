package dev.weft.agent.story;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import dev.weft.controlplane.surroundings.Surroundings;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Whichever write of a first sync fails, the newcomer never runs on the rules that a part of the ledger has. */
@Stories
class InterruptedJoinTest {
    private static final int FORMER_PORT = 22;
    private static final int PRESENT_PORT = 80;
    private static final int FORMER_VERSIONS = 8;
    private static final int MAX_WRITES = 100;

    enum Mishap {
        FULL_DISK,
        POWER_CUT
    }

    @ParameterizedTest
    @EnumSource
    void aMishapAtEachWriteOpensNothing(Mishap mishap, WorldStage stage) {
        Machine owner = stage.found(stage.machine("owner", Kind.PUBLIC));
        Mesh.applyRules(owner, "tag kiosk =");
        String token = owner.weft("invite", "--tag", "kiosk");
        for (int version = 1; version <= FORMER_VERSIONS; version++) {
            Mesh.applyRules(owner, "tag kiosk =", "allow all to tag:kiosk port " + version + "," + FORMER_PORT);
        }
        Mesh.applyRules(owner, "tag kiosk =", "allow all to tag:kiosk port " + PRESENT_PORT);
        owner.set(Fault.POWERLESS, true);
        owner.backUp();

        int write = 1;
        while (strikes(stage, owner, token, mishap, write)) {
            assertThat(++write).isLessThan(MAX_WRITES);
        }
        assertThat(write).as("the ledger comes in several parts").isGreaterThan(5);
    }

    /** Plays one join from the same beginning. Returns false if it was over before that write. */
    private static boolean strikes(WorldStage stage, Machine owner, String token, Mishap mishap, int write) {
        owner.restore();
        owner.set(Fault.POWERLESS, false);
        Machine kiosk = stage.machine("kiosk" + write, Kind.PUBLIC);
        Node node = WorldStage.node(kiosk);
        kiosk.serve(FORMER_PORT, PRESENT_PORT);
        kiosk.weft("join", token.strip(), "--no-start");
        AtomicInteger writes = new AtomicInteger();
        node.disk.beforeWrite = () -> {
            if (writes.incrementAndGet() == write) {
                strike(stage, node, mishap);
            }
        };
        kiosk.start();
        stage.pass(ofSeconds(3));
        node.disk.beforeWrite = () -> {};
        assertThat(reaches(owner, kiosk, FORMER_PORT))
                .as("after write %d", write)
                .isFalse();

        // The owner's WireGuard goes on, but there is no agent to complete the ledger.
        owner.set(Fault.PAUSED, true);
        if (mishap == Mishap.FULL_DISK) {
            // Deleting a file needs no room, and a reboot makes it last.
            node.killAgent();
        }
        node.cutPower();
        node.disk.isFull = false;
        node.powerOn();
        stage.pass(ofSeconds(3));
        assertThat(reaches(owner, kiosk, FORMER_PORT))
                .as("after write %d and a boot", write)
                .isFalse();
        if (Mesh.wireguard(kiosk).isPresent()) {
            assertThat(kiosk.weft("rules"))
                    .as("after write %d and a boot", write)
                    .contains("port " + PRESENT_PORT);
        }

        owner.set(Fault.PAUSED, false);
        stage.await(kiosk + " completes its join", Mesh.SOON, () -> reaches(owner, kiosk, PRESENT_PORT));
        assertThat(node.paths().stateFolder().resolve("joining")).doesNotExist();
        List.of(kiosk, owner).forEach(machine -> machine.set(Fault.POWERLESS, true));
        return writes.get() >= write;
    }

    private static void strike(WorldStage stage, Node node, Mishap mishap) {
        if (mishap == Mishap.FULL_DISK) {
            node.disk.isFull = true;
            return;
        }
        node.agent().setPaused(true);
        stage.world.after(0, node::cutPower);
        // The writer never gets another turn.
        Surroundings.current().awaitUnlessInterrupted(new CompletableFuture<>(), 1);
    }

    private static boolean reaches(Machine from, Machine to, int port) {
        return to.meshAddress()
                .filter(address -> !from.reachable(List.of(new InetSocketAddress(address, port)))
                        .isEmpty())
                .isPresent();
    }
}
