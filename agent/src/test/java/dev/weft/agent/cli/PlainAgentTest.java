package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.cli.command.Locations;
import dev.weft.program.command.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainAgentTest {
    @Test
    void theServiceNamesItsInstance() {
        Locations locations = Objects.requireNonNull(PlainAgent.asked("--instance", "lab", "agent"));

        assertThat(locations.resolve(Map.of("WEFT_STATE", "/elsewhere")).stateFolder())
                .isEqualTo(Path.of("/var/lib/weft/lab"));
        assertThat(PlainAgent.asked("agent")).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "agents",
                "agent --help",
                "agent --log-level debug",
                "--instance agent",
                "--instance lab members",
                "--instance Lab! agent",
                "--state /x agent",
                "--instance lab agent --help"
            })
    void otherCommandLinesAreLeftToTheUsualParser(String arguments) {
        assertThat(PlainAgent.asked(arguments.split(" "))).isNull();
    }

    @Test
    void plainAgentFailsLikeTheUsualCommand(@TempDir Path folder) throws IOException {
        Path settings = Files.writeString(folder.resolve("weft.toml"), "listenPort = \"many\"\n");
        Map<String, String> environment = Map.of("WEFT_CONFIG", settings.toString(), "WEFT_STATE", folder.toString());
        StringWriter plain = new StringWriter();
        StringWriter usual = new StringWriter();

        int code = PlainAgent.run(new Locations(), environment, new PrintWriter(plain, true));

        assertThat(code)
                .isEqualTo(Weft.commandLine(InputStream.nullInputStream(), environment)
                        .setErr(new PrintWriter(usual, true))
                        .execute("agent"))
                .isEqualTo(ExitCode.WRONG_USAGE);
        assertThat(plain).hasToString(usual.toString());
        assertThat(plain.toString()).contains("listenPort");
    }
}
