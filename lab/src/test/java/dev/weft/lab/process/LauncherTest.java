package dev.weft.lab.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LauncherTest {
    @Test
    void labCommandMatchesHowWeftIsInstalled() {
        assertThat(new Launcher(Path.of("/usr/bin/weft")).labCommand()).isEqualTo("weft lab");
        assertThat(Launcher.find().labCommand()).isEqualTo("./run lab");
    }
}
