package dev.weft.agent.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.agent.testing.Samples;
import dev.weft.agent.testing.StoredStates;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.SecretFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OriginsTest {
    private static final NodeId SELF = Samples.node(1);
    private static final Origins.Device PHONE =
            new Origins.Device(Samples.node(8).toString(), "phone");

    @TempDir
    Path state;

    private Origins open() {
        return new Origins(name -> Optional.of(state.resolve(name)));
    }

    private static Optional<String> deviceOf(Origins origins, long entry) {
        return origins.deviceOf(new EntryRef(SELF, entry), SELF);
    }

    @Test
    void aChangeThatVersion06NotedKeepsItsDevice() throws IOException {
        StoredStates.copy("0.6", "weft", state);

        assertThat(deviceOf(open(), 68)).contains("node2");
        assertThat(open().isFrom(new Origins.Device(Samples.node(2).toString(), "node2"), 68))
                .isTrue();
    }

    @Test
    void renamedDeviceKeepsItsChangesAndANamesakeGetsNone() {
        open().add(6, 7, PHONE);

        assertThat(open().isFrom(new Origins.Device(PHONE.id(), "tablet"), 7)).isTrue();
        assertThat(open().isFrom(new Origins.Device(Samples.node(9).toString(), "phone"), 7))
                .isFalse();
        assertThat(open().isFrom(PHONE, 8)).isFalse();
        assertThat(open().deviceOf(new EntryRef(Samples.node(2), 7), SELF)).isEmpty();
    }

    @Test
    void nameOfTwoDevicesMeansNeither() {
        open().add(6, 6, PHONE);
        open().add(7, 7, new Origins.Device(Samples.node(9).toString(), "phone"));

        assertThatThrownBy(() -> open().find("Phone.weft", Samples.snapshot().view()))
                .hasMessageContaining(PHONE.id());
        assertThat(open().find(PHONE.id(), Samples.snapshot().view())).isEqualTo(PHONE);
    }

    @Test
    void oneChangeTooManyForgetsTheOldest() {
        Origins origins = new Origins(name -> Optional.empty());
        for (int change = 0; change <= Origins.MAX_CHANGES; change++) {
            origins.add(6 + change, 6 + change, PHONE);
        }

        assertThat(deviceOf(origins, 6)).isEmpty();
        assertThat(deviceOf(origins, 7)).contains("phone");
    }

    @Test
    void fileOfFormat1IsReadAndContinued() {
        Path file = state.resolve(Origins.FILE);
        SecretFiles.write(file, "weft console changes 1\n3 4 tablet\nend\n".getBytes(StandardCharsets.UTF_8));

        open().add(6, 6, PHONE);

        assertThat(deviceOf(open(), 4)).contains("tablet");
        assertThat(file).hasContent("weft console changes 1\n3 4 tablet\n6 6 phone\nend\n");
        assertThat(state.resolve(Origins.IDS_FILE)).hasContent("weft console devices 1\n6 6 " + PHONE.id() + "\nend\n");
    }
}
