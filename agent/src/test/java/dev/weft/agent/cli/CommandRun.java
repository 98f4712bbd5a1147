package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine;

/**
 * One in-process run of the command.
 *
 * @param exitCode what the shell would see
 * @param out standard output
 * @param err standard error
 */
public record CommandRun(int exitCode, String out, String err) {
    /** Runs the command with all of the agent's files in one folder. */
    public static CommandRun in(Path folder, String... arguments) {
        return withInput("", folder, arguments);
    }

    /** Runs a command that must succeed and returns its output. */
    public static String print(Path folder, String... arguments) {
        CommandRun run = in(folder, arguments);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    public static CommandRun withInput(String input, Path folder, String... arguments) {
        return with(Map.of(), input, folder, arguments);
    }

    static CommandRun with(Map<String, String> variables, String input, Path folder, String... arguments) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.putAll(Map.of(
                "WEFT_STATE", folder.resolve("state").toString(),
                "WEFT_SOCKET", folder.resolve("run/weft.sock").toString(),
                "WEFT_CONFIG", folder.resolve("weft.toml").toString()));
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine commandLine = Weft.commandLine(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                environment,
                Subcommands.of(arguments));
        commandLine.setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
        int exitCode = commandLine.execute(arguments);
        return new CommandRun(exitCode, out.toString(), err.toString());
    }
}
