package dev.weft.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.config.AgentConfig;
import dev.weft.chat.ChatSettings;
import dev.weft.chat.web.WebServer;
import dev.weft.controlplane.coordinator.CoordinatorAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class DocumentedPortsTest {
    @Test
    void theListenerBehindNginxTakesNoPortOfAnotherPart() throws IOException {
        String page = Files.readString(Path.of("../docs/3-how-to/tcp.md"));

        assertThat(Pattern.compile("127\\.0\\.0\\.1:([0-9]+)")
                        .matcher(page)
                        .results()
                        .map(port -> Integer.valueOf(port.group(1)))
                        .distinct())
                .singleElement()
                .isNotIn(
                        AgentConfig.DEFAULT_HTTP_LISTEN.port(),
                        WebServer.DEFAULT_PORT,
                        ChatSettings.DEFAULT_PORT,
                        CoordinatorAddress.DEFAULT_PORT);
    }
}
