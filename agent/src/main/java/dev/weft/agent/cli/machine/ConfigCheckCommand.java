package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.JsonCommand;
import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.config.AgentConfigReader;
import dev.weft.agent.config.ConfigException;
import dev.weft.agent.config.SettingsFault;
import dev.weft.agent.os.HostName;
import dev.weft.program.command.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Reads a settings file as the agent would. */
@Command(
        name = "check",
        description = "Check a settings file as the agent would read it, and report everything that is wrong.",
        footer = {
            "",
            "Exits with 0 if the file is valid, otherwise with 2. Changes nothing and makes no connections.",
            "",
            "Examples:",
            "  weft config check",
            "  weft config check new.toml && install -m 644 new.toml /etc/weft/weft.toml",
            "  weft config check --json new.toml",
        })
final class ConfigCheckCommand extends JsonCommand {
    @Parameters(paramLabel = "FILE", arity = "0..1", description = "Default: the settings that the agent uses here.")
    private @Nullable Path file;

    /**
     * The output of {@code --json}.
     *
     * @param exists if false, every setting has its default
     */
    record Page(String file, boolean exists, boolean valid, List<SettingsFault> faults) {}

    @Override
    protected void run() {
        Path checked = file == null ? paths().configFile() : file;
        AgentConfig config;
        try {
            config = file == null && Files.notExists(checked)
                    ? config()
                    : AgentConfigReader.check(checked, HostName.read());
        } catch (ConfigException e) {
            if (!json) {
                throw file == null ? e : e.ofOtherFile();
            }
            printJson(new Page(checked.toString(), Files.exists(checked), false, e.faults()));
            endWith(ExitCode.WRONG_USAGE);
            return;
        }
        boolean exists = Files.exists(checked);
        if (json) {
            printJson(new Page(checked.toString(), exists, true, List.of()));
        } else {
            out().println(
                            exists
                                    ? checked + " is fine"
                                    : "there is no " + checked + ", which is fine: every setting has its default");
            if (!config.rules().deny().isEmpty()) {
                out().println("Only the agent can look up the names under [rules]. A denied name that matches no member"
                        + " denies all members, and 'weft status' says so.");
            }
        }
    }
}
