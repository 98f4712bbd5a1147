package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.AgentServer;
import dev.weft.agent.testing.FakeAgentNode;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher prints some pages itself. Here Java says "java" where it is started. */
@Timeout(60)
class PageWithoutJavaTest {
    private static final String JAVA = "java\n";

    private final FakeAgentNode agent = new FakeAgentNode();
    private final Map<String, String> environment = new HashMap<>();
    private final Path folder;
    private final Path socket;

    @AutoClose
    private final AgentServer server;

    PageWithoutJavaTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        socket = folder.resolve("run/weft.sock");
        server = AgentServer.start(agent, socket);
        Path java = Files.writeString(folder.resolve("java"), "#!/bin/sh\necho java\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        // Laid out as installed, because Maven runs this test before it has built the jar.
        Path installed = Files.createDirectory(folder.resolve("installed"));
        for (String name : List.of("weft", "ask")) {
            Files.copy(Path.of("src/main/dist", name), installed.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
        }
        Files.createFile(installed.resolve("weft.jar"));
    }

    private String launched(String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(folder.resolve("installed/weft").toString()));
        command.addAll(List.of(arguments));
        Path output = folder.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("WEFT_SOCKET", socket.toString());
        builder.environment().put("WEFT_JAVA", folder.resolve("java").toString());
        builder.environment().keySet().removeIf(name -> name.startsWith("LC_"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        assertThat(process.waitFor(50, TimeUnit.SECONDS)).isTrue();
        return Files.readString(output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"status", "members", "status --json", "members --json"})
    void launcherPrintsTheSamePageAsTheCommand(String words) throws Exception {
        String[] arguments = words.split(" ");

        assertThat(launched(arguments))
                .isEqualTo(CommandRun.in(folder, arguments).out())
                .contains("node1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"plan", "status --watch", "members --jso", "--instance ../run status", "--instance status"})
    void otherCommandsAreLeftToJava(String words) throws Exception {
        assertThat(launched(words.split(" "))).isEqualTo(JAVA);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LANG", "LC_TIME"})
    void aLocaleThatIsNotInstalledCausesNoWarning(String variable) throws Exception {
        environment.put(variable, "xx_XX.UTF-8");

        assertThat(launched("members"))
                .isEqualTo(CommandRun.in(folder, "members").out());
    }

    @Test
    void javaStillReadsUtf8WhereTheLocaleIsNotInstalled() throws Exception {
        Files.writeString(folder.resolve("java"), "#!/bin/sh\nlocale charmap\n");
        environment.put("LANG", "xx_XX.UTF-8");

        assertThat(launched("plan")).isEqualTo("UTF-8\n");
    }

    @Test
    void theJavaOnThePathStandsInForAJavaHomeThatIsGone() throws Exception {
        environment.put("WEFT_JAVA", "");
        environment.put("JAVA_HOME", folder.resolve("removed").toString());
        environment.put("PATH", folder + ":" + System.getenv("PATH"));

        assertThat(launched("plan")).isEqualTo(JAVA);
    }

    @Test
    void launcherFallsBackToJavaWhenNoAgentAnswers() throws Exception {
        server.close();

        assertThat(launched("status")).isEqualTo(JAVA);
    }

    @Test
    @Tag("slow")
    void aSlowAgentIsLeftToJavaWithoutAWordFromTheShell() throws Exception {
        Path silent = folder.resolve("silent.sock");
        environment.put("WEFT_SOCKET", silent.toString());
        try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            listener.bind(UnixDomainSocketAddress.of(silent));

            assertThat(launched("status")).isEqualTo(JAVA);
        }
    }
}
