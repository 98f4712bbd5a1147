package dev.weft.agent.cli;

import dev.weft.agent.cli.command.Locations;
import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.os.HostName;
import dev.weft.program.command.ExitCode;
import dev.weft.program.command.Remedy;
import java.io.PrintWriter;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A fast path for {@code weft agent} as the service starts it, with no option other than the instance. Parsing that
 * with picocli takes a fifth of the agent's startup time.
 */
final class PlainAgent {
    private static final String COMMAND = "agent";

    private PlainAgent() {}

    /** The agent's file locations; null for any other command line. */
    static @Nullable Locations asked(String... arguments) {
        if (arguments.length == 1 && arguments[0].equals(COMMAND)) {
            return new Locations();
        }
        boolean isInstance = arguments.length == 3
                && arguments[0].equals("--instance")
                && AgentPaths.isInstance(arguments[1])
                && arguments[2].equals(COMMAND);
        return isInstance ? Locations.ofInstance(arguments[1]) : null;
    }

    /** Runs the agent until it stops, and returns the exit code. */
    static int run(Locations locations, Map<String, String> environment, PrintWriter err) {
        try {
            AgentPaths paths = locations.resolve(environment);
            AgentCommand.run(
                    paths, AgentConfigReader.read(paths.configFile(), HostName.read()), null, null, environment, err);
            return ExitCode.DONE;
        } catch (RuntimeException e) {
            return Failure.report(
                    e, Failure.remedyOf(e).selecting(locations.words()).lines(Remedy.needsSudo(environment)), err);
        }
    }
}
