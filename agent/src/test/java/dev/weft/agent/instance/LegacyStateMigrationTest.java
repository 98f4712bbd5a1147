package dev.weft.agent.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.testing.StateOfVersion01;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LegacyStateMigrationTest {
    private final Path base;
    private final Path weft;
    private final LegacyStateMigration state;

    LegacyStateMigrationTest(@TempDir Path folder) {
        base = folder.resolve("lib");
        weft = base.resolve("weft");
        state = new LegacyStateMigration(base);
    }

    @BeforeEach
    void copy() throws IOException {
        StateOfVersion01.copy("weft", base);
        Files.writeString(base.resolve("notes.txt"), "not Weft's");
    }

    @Test
    void migrationMovesAllStateAndNothingElse() throws IOException {
        assertThat(state.hasLegacyState()).isTrue();

        state.moveTo(weft, Optional.empty());

        assertThat(state.hasLegacyState()).isFalse();
        assertThat(base).isDirectoryNotContaining("glob:**/{keys,ledger.db*,network.json,lock,.taking-over}");
        assertThat(base.resolve("notes.txt")).hasContent("not Weft's");
        assertNetworkIsIntact();
        assertThat(open(base.resolve("lab")).view().network().toString())
                .isEqualTo(StateOfVersion01.NETWORK_OF_INSTANCE_LAB);
    }

    @Test
    void migrationRecoversFromAPowerCutAfterAnyStep() throws IOException {
        for (int moved = 0; moved <= LegacyStateMigration.FILES.size(); moved++) {
            Path cut = base.resolveSibling("cut" + moved);
            StateOfVersion01.copy("weft", cut);
            Path staging = Files.createDirectory(
                    cut.resolve(LegacyStateMigration.STAGING),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            for (String name : LegacyStateMigration.FILES.subList(0, moved)) {
                if (Files.exists(cut.resolve(name))) {
                    Files.move(cut.resolve(name), staging.resolve(name));
                }
            }
            LegacyStateMigration half = new LegacyStateMigration(cut);
            assertThat(half.hasLegacyState()).as("after %d", moved).isTrue();

            half.moveTo(cut.resolve("weft"), Optional.empty());

            assertThat(half.hasLegacyState()).isFalse();
            assertThat(open(cut.resolve("weft")).view().members()).hasSize(StateOfVersion01.MEMBERS.size());
        }
    }

    @Test
    void migrationIsRefusedWhileAnOldAgentRuns() {
        try (NodePlane running = NodePlane.open(base, loopback())) {
            assertThat(running).isNotNull();
            assertThatThrownBy(() -> state.moveTo(weft, Optional.empty()))
                    .isInstanceOf(InstanceException.class)
                    .hasMessageContaining("an agent is still using " + base);
        }
        assertThat(weft).doesNotExist();
        state.moveTo(weft, Optional.empty());
        assertNetworkIsIntact();
    }

    @Test
    void anotherNetworkOfThatNameIsNotTouched() throws IOException {
        Files.move(base.resolve("lab"), weft);

        assertThatThrownBy(() -> state.moveTo(weft, Optional.empty()))
                .isInstanceOf(InstanceException.class)
                .hasMessageContaining("another network is in " + weft)
                .hasMessageContaining("--as NAME");

        assertThat(open(weft).view().network().toString()).isEqualTo(StateOfVersion01.NETWORK_OF_INSTANCE_LAB);
        state.moveTo(base.resolve("home"), Optional.empty());
        assertThat(open(base.resolve("home")).view().members()).hasSize(3);
    }

    @Test
    void remainsOfAnInterruptedEnrolmentArePutAside() throws IOException {
        Files.createDirectories(weft.resolve("keys"));

        state.moveTo(weft, Optional.empty());

        assertNetworkIsIntact();
        assertThat(base.resolve(".weft.old/keys")).exists();
    }

    private void assertNetworkIsIntact() {
        Snapshot snapshot = open(weft);
        assertThat(snapshot.standing()).isEqualTo(Snapshot.Standing.MEMBER);
        try (NodePlane plane = NodePlane.open(weft, loopback())) {
            assertThat(plane.status().ledgerEntries()).isEqualTo(StateOfVersion01.ENTRIES);
        }
        assertThat(snapshot.view().members())
                .map(member -> member.name() + " "
                        + Objects.requireNonNull(member.meshIp4()).getHostAddress())
                .containsExactlyInAnyOrderElementsOf(StateOfVersion01.MEMBERS);
    }

    private static Snapshot open(Path folder) {
        try (NodePlane plane = NodePlane.open(folder, loopback())) {
            return plane.snapshot();
        }
    }

    private static NodePlaneConfig loopback() {
        return NodePlaneConfig.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }
}
