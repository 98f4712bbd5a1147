package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.rules.OwnRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsRulesTest {
    private static final OwnRules RULES = new OwnRules(List.of(), List.of("node2"));
    private static final Snapshot SNAPSHOT =
            Worlds.snapshot(1, Worlds.member(1, MemberStatus.ALIVE), Worlds.member(2, MemberStatus.ALIVE));

    private final Path file;

    SettingsRulesTest(@TempDir Path folder) {
        file = folder.resolve(SettingsRules.FILE);
    }

    @Test
    void resolvingLeavesTheWritingToTheNextSave() {
        SettingsRules rules = new SettingsRules(RULES, file);
        rules.resolve(SNAPSHOT);
        assertThat(file).doesNotExist();

        rules.save(SNAPSHOT);
        assertThat(file).content().contains("node2");
    }

    @Test
    void resolvedNamesSurviveARestart() {
        new SettingsRules(RULES, file).save(SNAPSHOT);

        OwnRules.Resolved later =
                new SettingsRules(RULES, file).resolve(Worlds.snapshot(1, Worlds.member(1, MemberStatus.ALIVE)));

        assertThat(later.denied()).isEqualTo(Map.of("node2", Set.of(Worlds.node(2))));
    }

    @Test
    void truncatedFileIsRefusedWithItsName() throws IOException {
        new SettingsRules(RULES, file).save(SNAPSHOT);
        String whole = Files.readString(file).strip();

        for (int length = 0; length < whole.length(); length++) {
            Files.writeString(file, whole.substring(0, length));
            assertThatThrownBy(() -> new SettingsRules(RULES, file)).hasMessageContaining(file + " is damaged");
        }
    }
}
