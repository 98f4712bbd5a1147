package dev.weft.agent.plane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.weft.agent.config.PlaneSettings;
import dev.weft.agent.testing.Samples;
import dev.weft.agent.testing.StoredStates;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.SecretFiles;
import dev.weft.controlplane.planes.PlaneChoice;
import dev.weft.controlplane.planes.PlaneKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a machine remembers of its control plane, and whose word it follows. */
class StoredPlaneChoiceTest {
    private static final PlaneChoice COORDINATOR =
            PlaneChoice.ofCoordinator(CoordinatorAddress.parse("hub.example.org", "sha256//" + "A".repeat(43) + "="));

    @TempDir
    Path folder;

    private Path state = Path.of("");

    @BeforeEach
    void makeFolder() {
        state = folder.resolve("state");
        SecretFiles.makeFolder(state);
    }

    @ParameterizedTest
    @MethodSource("dev.weft.agent.testing.StoredStates#withAnswers")
    void choiceOfAReleasedVersionStillHolds(String version) throws IOException {
        StoredStates.copy(version, "weft", state);
        CoordinatorAddress chosen =
                StoredPlaneChoice.read(state, PlaneSettings.usual()).choice().coordinator();
        assertThat(chosen).isNotNull();
        assertThat(chosen.place()).isEqualTo("198.18.0.1:51825");
        assertThat(StoredStates.folder(version).resolve("answers.json"))
                .content()
                .contains(chosen.key());
    }

    @Test
    void lastChoiceSurvivesARestartUntilTheSettingsChange() {
        assertThat(StoredPlaneChoice.read(state, PlaneSettings.usual()).choice())
                .isEqualTo(PlaneChoice.GOSSIP);
        PlaneOrder order = PlaneOrder.of(COORDINATOR, 7);
        StoredPlaneChoice note = StoredPlaneChoice.of(COORDINATOR, PlaneSettings.usual(), 7, order);
        note.write(state);
        assertThat(StoredPlaneChoice.read(state, PlaneSettings.usual())).isEqualTo(note);
        assertThat(note.choice()).isEqualTo(COORDINATOR);

        PlaneSettings changed = new PlaneSettings(PlaneKind.STATIC, null, Path.of("/media/members"));
        StoredPlaneChoice after = StoredPlaneChoice.read(state, changed);
        assertThat(after.choice()).isEqualTo(PlaneChoice.ofFile(Path.of("/media/members")));
        assertThat(after.followedMillis())
                .as("the earlier order for all machines is older")
                .isEqualTo(7);
        assertThat(after.order()).isEqualTo(order);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "followedMillis=x\n",
                "\0\0\0\n",
                "plane=gosip\nsettings=\nfollowedMillis=0\n",
                "plane=coordinator\nsettings=\nfollowedMillis=0\n",
                "plane=gossip\nmembersFile=/media/members\nsettings=\nfollowedMillis=0\n",
                "plane=gossip\nsettings=\nfollowedMillis=0\norder.allUse=gossip\n",
            })
    void malformedFileIsRefused(String text) {
        assertRefused(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void truncatedFileIsRefused() throws IOException {
        StoredPlaneChoice.of(COORDINATOR, PlaneSettings.usual(), 7, PlaneOrder.of(COORDINATOR, 7))
                .write(state);
        byte[] whole = Files.readAllBytes(state.resolve("plane.properties"));
        for (int length = 0; length < whole.length; length++) {
            assertRefused(Arrays.copyOf(whole, length));
        }
    }

    private void assertRefused(byte[] content) {
        Path file = state.resolve("plane.properties");
        SecretFiles.write(file, content);
        assertThatExceptionOfType(StoreException.class)
                .isThrownBy(() -> StoredPlaneChoice.read(state, PlaneSettings.usual()))
                .withMessageContainingAll(file + " is damaged", "delete it");
        assertThat(file).hasBinaryContent(content);
    }

    @Test
    void theUnsortedLinesOfEarlierVersionsAreRead() {
        String text = """
                #Fri Dec 18 10:00:00 UTC 2026
                plane=static
                settings=PlaneSettings[plane\\=GOSSIP, coordinator\\=null, membersFile\\=/etc/weft/members]
                membersFile=/media/members
                followedMillis=7
                """;
        SecretFiles.write(state.resolve("plane.properties"), text.getBytes(StandardCharsets.UTF_8));
        assertThat(StoredPlaneChoice.read(state, PlaneSettings.usual()).choice())
                .isEqualTo(PlaneChoice.ofFile(Path.of("/media/members")));
    }

    @Test
    void latestOrderOfAnAdminWinsAndOthersAreIgnored() {
        List<Member> members = List.of(
                says(1, true, PlaneOrder.of(PlaneChoice.GOSSIP, 5)),
                says(2, true, PlaneOrder.of(COORDINATOR, 6)),
                says(3, false, PlaneOrder.of(PlaneChoice.GOSSIP, 7)));
        PlaneOrder latest = PlaneOrder.latest(
                        Samples.snapshot(members.toArray(Member[]::new)).view())
                .orElseThrow();
        assertThat(latest.atMillis()).isEqualTo(6);
        assertThat(latest.choice(PlaneSettings.usual())).isEqualTo(COORDINATOR);
        assertThat(PlaneOrder.latest(Samples.snapshot(members.get(2)).view())).isEmpty();
        assertThat(PlaneOrder.of(Map.of("allUse", "gossip", "allUseSince", "soon")))
                .isEmpty();
    }

    private static Member says(int number, boolean admin, PlaneOrder order) {
        Member member = Samples.member(number, "node" + number, MemberStatus.ALIVE);
        return Samples.with(
                member,
                admin,
                member.meshIp4(),
                member.endpoints(),
                List.of(new Service(Service.MESH, 51820, new TreeMap<>(order.attributes()))));
    }
}
