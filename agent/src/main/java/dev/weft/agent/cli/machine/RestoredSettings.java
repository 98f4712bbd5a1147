package dev.weft.agent.cli.machine;

import dev.weft.agent.config.ConfigException;
import dev.weft.agent.config.ConfigKey;
import dev.weft.agent.config.SettingValues;
import dev.weft.agent.config.SettingsFile;
import dev.weft.agent.os.HostName;
import dev.weft.controlplane.rules.OwnRules;
import dev.weft.program.command.CliException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Compares a backup's settings with those that they replace, so that a restore opens nothing silently. */
final class RestoredSettings {
    private RestoredSettings() {}

    /** @param keepsRules whether the result has the deny lines of both, and the present allow lines if there are any */
    static SettingsFile of(SettingsFile saved, Path presentFile, boolean keepsRules, RestorePreview preview) {
        String host = HostName.read();
        SettingsFile present;
        OwnRules now;
        try {
            present = SettingsFile.read(presentFile);
            now = present.config(host).rules();
        } catch (ConfigException e) {
            preview.add("warning", presentFile + " is invalid, so nothing of it is kept, not even its [rules]");
            return saved;
        }
        Map<String, Object> values = saved.values(host);
        present.values(host).forEach((key, value) -> {
            if (present.keys().contains(key) && !key.equals(ConfigKey.RULES.key()) && !value.equals(values.get(key))) {
                preview.add("undoes", "the setting " + SettingValues.line(key, value));
            }
        });
        OwnRules then = saved.config(host).rules();
        List<String> gained =
                now.deny().stream().filter(line -> !then.deny().contains(line)).toList();
        OwnRules both = new OwnRules(
                now.allow().isEmpty() ? then.allow() : now.allow(),
                Stream.concat(then.deny().stream(), gained.stream()).toList());
        String label = keepsRules ? "keeps" : "undoes";
        if (!gained.isEmpty()) {
            preview.add(label, "[rules] " + SettingValues.line("deny", gained));
        }
        if (!both.allow().equals(then.allow())) {
            preview.add(label, "[rules] " + SettingValues.line("allow", both.allow()));
        }
        if (!keepsRules || both.equals(then)) {
            return saved;
        }
        SettingsFile merged = saved.withRules(both);
        if (!merged.faults().isEmpty()) {
            throw new CliException(
                    "the [rules] of " + presentFile
                            + " cannot be added to the backup's, so nothing was changed: restore with --exact, and add them by hand");
        }
        return merged;
    }
}
