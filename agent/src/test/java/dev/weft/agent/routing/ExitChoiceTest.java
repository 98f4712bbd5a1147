package dev.weft.agent.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.identity.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExitChoiceTest {
    private static List<NodeId> exits(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new NodeId(1, 99 - number))
                .toList();
    }

    @Test
    void oneExitIsStoredAsInEarlierVersions(@TempDir Path folder) {
        new ExitChoice(folder).set(exits(1));
        assertThat(folder.resolve("exit")).content().isEqualTo(exits(1).get(0) + "\n");
        assertThat(new ExitChoice(folder).get()).isEqualTo(exits(1));
    }

    @Test
    void eightKeepTheirOrderAndNineAreRefused(@TempDir Path folder) {
        new ExitChoice(folder).set(exits(8));
        assertThatThrownBy(() -> new ExitChoice(folder).set(exits(9))).hasMessageContaining("at most 8");
        assertThat(new ExitChoice(folder).get()).isEqualTo(exits(8));
    }

    @Test
    void aDamagedFileLetsNothingOut(@TempDir Path folder) throws IOException {
        for (String text : List.of("", "\n", exits(1).get(0) + "\nabc")) {
            Files.writeString(folder.resolve("exit"), text);
            assertThat(new ExitChoice(folder).get()).containsExactly(ExitChoice.UNREADABLE);
        }
    }
}
