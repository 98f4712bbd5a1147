package dev.weft.agent.cli;

import dev.weft.agent.cli.command.FormerMembership;
import dev.weft.agent.cli.command.JsonCommand;
import dev.weft.agent.cli.command.NextStep;
import dev.weft.agent.cli.command.Version;
import dev.weft.agent.http.json.StatusJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** Prints the version. */
@Command(
        name = "version",
        description = "Print the version, and that of the running agent if it differs.",
        footer = {"", "Example:", "  weft version"})
final class VersionCommand extends JsonCommand {
    /**
     * The output of {@code --json}.
     *
     * @param agent null if none answers this user
     */
    record Page(String version, @Nullable String agent) {}

    @Override
    protected void run() {
        String running = FormerMembership.ask(paths()).map(StatusJson::version).orElse(null);
        if (json) {
            printJson(new Page(Version.text(), running));
            return;
        }
        out().println(Version.line());
        if (running != null && !running.equals(Version.text())) {
            out().println("The agent still runs version " + running
                    + ". It gets this one when it is stopped and started.");
            lines(NextStep.upgrade(paths())).forEach(out()::println);
        }
    }
}
