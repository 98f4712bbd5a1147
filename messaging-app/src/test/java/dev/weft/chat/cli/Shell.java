package dev.weft.chat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.FakeMesh;
import dev.weft.chat.TestDaemon;
import dev.weft.chat.cli.command.DaemonFile;
import dev.weft.chat.web.WebServer;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine;

/** Runs commands against a complete daemon on the first machine of a fake mesh. */
final class Shell implements AutoCloseable {

    final TestDaemon daemon;
    private final Path state;
    private final WebServer web;

    Shell(FakeMesh mesh, Path folder, String name) {
        this.daemon = TestDaemon.on(mesh.join(name), folder);
        this.state = folder.resolve("state-1");
        DaemonFile file = new DaemonFile(state);
        this.web = WebServer.start(daemon.daemon(), file.token(), DaemonFile.newRun(), "test", 0);
        file.write(web.url(), file.token());
    }

    Outcome run(String... arguments) {
        return runWith(new byte[0], arguments);
    }

    Outcome runWith(byte[] input, String... arguments) {
        StringWriter output = new StringWriter();
        StringWriter errors = new StringWriter();
        CommandLine commandLine = WeftChat.commandLine(
                        new ByteArrayInputStream(input), Map.of("WEFT_CHAT_STATE", state.toString()))
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(errors, true));
        return new Outcome(commandLine.execute(arguments), output.toString(), errors.toString());
    }

    /** Runs a command that must succeed and returns its output. */
    String done(String... arguments) {
        Outcome outcome = run(arguments);
        assertThat(outcome.exitCode()).as(outcome.toString()).isZero();
        return outcome.output();
    }

    byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        web.close();
        daemon.close();
    }
}
