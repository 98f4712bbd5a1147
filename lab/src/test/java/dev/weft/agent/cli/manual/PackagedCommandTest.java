package dev.weft.agent.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.cli.Weft;
import dev.weft.program.command.ExitCode;
import dev.weft.program.command.ShellCompletion;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The program as a shell starts it: what it is told and what it prints arrive whole. */
@Tag("lab") // by the packaged program
@Timeout(60)
class PackagedCommandTest {
    private final Path file;

    PackagedCommandTest(@TempDir Path folder) {
        file = folder.resolve("out");
    }

    private int completion(File output) throws IOException, InterruptedException {
        return run(new ProcessBuilder(List.of("../agent/src/main/dist/weft", "completion", "bash"))
                .redirectOutput(output)
                .redirectError(ProcessBuilder.Redirect.INHERIT));
    }

    private static int run(ProcessBuilder command) throws IOException, InterruptedException {
        Process process = command.start();
        assertThat(process.waitFor(50, TimeUnit.SECONDS)).isTrue();
        return process.exitValue();
    }

    @Test
    void longCompletionScriptIsWrittenInFull() throws IOException, InterruptedException {
        assertThat(completion(file.toFile())).isZero();

        assertThat(Files.readString(file))
                .isEqualTo(ShellCompletion.BASH.script(Weft.commandLine(InputStream.nullInputStream(), Map.of())))
                .hasSizeGreaterThan(32_768);
    }

    @Test
    void writingToAFullDiskFails() throws IOException, InterruptedException {
        assertThat(completion(new File("/dev/full"))).isEqualTo(ExitCode.FAILED);
    }

    /** What the lab formats becomes addresses, names of interfaces and arguments. */
    @Test
    void numbersUseAsciiDigitsInAnyLocale() throws IOException, InterruptedException {
        ProcessBuilder command = new ProcessBuilder(
                        List.of("../agent/src/main/dist/weft", "lab", "up", "--nodes", "251"))
                .redirectError(file.toFile());
        command.environment().put("JAVA_TOOL_OPTIONS", "-Duser.language=ar -Duser.region=EG");

        assertThat(run(command)).isEqualTo(ExitCode.WRONG_USAGE);

        assertThat(Files.readString(file)).contains("a lab has 1 to 250 nodes");
    }

    @Test
    void nonAsciiArgumentSurvivesTheCLocale() throws IOException, InterruptedException {
        ProcessBuilder command =
                new ProcessBuilder(List.of("../agent/src/main/dist/weft", "Zo\u00eb")).redirectError(file.toFile());
        command.environment().put("LC_ALL", "C");

        assertThat(run(command)).isEqualTo(ExitCode.WRONG_USAGE);

        assertThat(Files.readString(file)).startsWith("weft: unknown command 'Zo\u00eb'");
    }
}
