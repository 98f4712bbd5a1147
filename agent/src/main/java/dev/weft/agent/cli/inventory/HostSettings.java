package dev.weft.agent.cli.inventory;

import dev.weft.agent.cli.command.Restart;
import dev.weft.agent.cli.command.SettingsChange;
import dev.weft.agent.cli.machine.ConfigCommand;
import dev.weft.agent.config.ConfigException;
import dev.weft.agent.config.ConfigKey;
import dev.weft.agent.config.SettingValues;
import dev.weft.agent.config.SettingsFile;
import dev.weft.agent.os.HostName;
import dev.weft.controlplane.rules.OwnRules;
import dev.weft.program.command.CliException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives the settings file what an inventory says, key by key, and leaves the rest of it as it is. */
final class HostSettings {
    /** What {@code weft init} and {@code weft join} may have saved, and the machine would not work without. */
    private static final Set<ConfigKey> SAVED = Set.of(
            ConfigKey.PUBLIC_ENDPOINT,
            ConfigKey.INTERFACE,
            ConfigKey.LISTEN_PORT,
            ConfigKey.CONTROL_PORT,
            ConfigKey.HTTP_LISTEN);

    private final MatchCommand<?> command;
    private final Map<ConfigKey, @Nullable Object> wanted = new EnumMap<>(ConfigKey.class);
    private final boolean prunes;

    HostSettings(MatchCommand<?> command, Map<String, @Nullable Object> settings, boolean prunes) {
        this.command = command;
        this.prunes = prunes;
        settings.forEach((key, value) -> wanted.put(ConfigCommand.key(command, key), value));
    }

    /** Returns the settings afterwards. */
    Map<String, Object> match() {
        SettingsFile before = SettingsFile.read(command.paths().configFile());
        SettingsFile after = edit(before);
        List<String> stated = wanted.keySet().stream().map(ConfigKey::key).toList();
        SettingsChange change = new SettingsChange(command);
        change.requireValid(after, stated);
        Map<String, Object> values = after.values(HostName.read());
        List<String> changed = Stream.concat(
                        before.faults().isEmpty()
                                ? SettingValues.differences(values, before.values(HostName.read())).stream()
                                : stated.stream(),
                        before.faults().isEmpty() ? pending().stream() : Stream.of())
                .distinct()
                .toList();
        if (!changed.isEmpty() || !after.hasTextOf(before)) {
            List<String> lines = changed.stream()
                    .map(key -> SettingValues.line(key, Objects.requireNonNull(values.get(key))))
                    .toList();
            command.change(
                    lines.isEmpty() ? "write " + command.paths().configFile() : "set " + String.join(", ", lines),
                    () -> change.makeForAnsible(changed, this::edit)
                            .findings()
                            .forEach(finding -> command.report.warnings.add(finding.evidence())));
        }
        unlisted(after)
                .forEach(key -> command.report.unlisted.add(
                        "the setting " + SettingValues.line(key.key(), Objects.requireNonNull(values.get(key.key())))));
        return values;
    }

    /** A run may have ended between saving the file and the agent's taking it. */
    private List<String> pending() {
        return Restart.of(command).map(Restart::pending).orElse(List.of());
    }

    private Stream<ConfigKey> unlisted(SettingsFile file) {
        return Stream.of(ConfigKey.values())
                .filter(key -> !wanted.containsKey(key) && !SAVED.contains(key))
                .filter(key -> key == ConfigKey.RULES
                        ? !rulesOf(file).map(OwnRules::isEmpty).orElse(true)
                        : file.keys().contains(key.key()));
    }

    /** Without its rules the machine would be open, so only the inventory's explicit word lifts them. */
    private SettingsFile edit(SettingsFile before) {
        SettingsFile file = before;
        List<ConfigKey> dropped = Stream.concat(
                        before.keysOfAnsible().stream().flatMap(key -> ConfigKey.of(key).stream()),
                        prunes ? unlisted(before) : Stream.of())
                .filter(key -> !wanted.containsKey(key) && key != ConfigKey.RULES)
                .toList();
        for (ConfigKey key : dropped) {
            file = file.with(key.key(), null);
        }
        for (Map.Entry<ConfigKey, @Nullable Object> setting : wanted.entrySet()) {
            ConfigKey key = setting.getKey();
            Object value = setting.getValue();
            if (key != ConfigKey.RULES) {
                file = file.with(
                        key.key(), value == null ? null : SettingValues.typed(key, SettingValues.words(value)));
            } else if (rulesOf(file).filter(rules(value)::equals).isEmpty()) {
                file = file.withRules(rules(value));
            }
        }
        return file.withKeysOfAnsible(
                wanted.keySet().stream().map(ConfigKey::key).toList());
    }

    private static Optional<OwnRules> rulesOf(SettingsFile file) {
        try {
            return Optional.of(file.config(HostName.read()).rules());
        } catch (ConfigException e) {
            return Optional.empty();
        }
    }

    private static OwnRules rules(@Nullable Object value) {
        if (!(value instanceof Map<?, ?> table)
                || !Set.of("allow", "deny").containsAll(table.keySet())
                || !table.values().stream().allMatch(List.class::isInstance)) {
            throw new CliException("rules has to be a table with the lists allow and deny; an empty one lifts them");
        }
        return new OwnRules(lines(table.get("allow")), lines(table.get("deny")));
    }

    private static List<String> lines(@Nullable Object list) {
        return list == null ? List.of() : SettingValues.words(list);
    }
}
