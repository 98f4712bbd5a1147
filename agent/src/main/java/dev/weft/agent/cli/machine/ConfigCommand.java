package dev.weft.agent.cli.machine;

import dev.weft.agent.cli.command.JsonCommand;
import dev.weft.agent.cli.command.Restart;
import dev.weft.agent.cli.command.SettingsChange;
import dev.weft.agent.cli.command.WeftCommand;
import dev.weft.agent.config.ConfigKey;
import dev.weft.agent.config.SettingValues;
import dev.weft.agent.config.SettingsFile;
import dev.weft.agent.os.HostName;
import dev.weft.program.command.Terminal;
import dev.weft.program.command.TypoSuggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Shows and changes the settings. */
@Command(
        name = "config",
        description = "Show or change this machine's settings, such as its name, short names and public address.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            ConfigCommand.Get.class,
            ConfigCommand.SetValue.class,
            ConfigCommand.Unset.class,
            ConfigCommand.Add.class,
            ConfigCommand.Remove.class,
            ConfigCheckCommand.class
        },
        footer = {
            "",
            "Only root changes settings. The agent takes a change at once, and its tunnels stay up. A change with which",
            "it cannot run is taken back. The file keeps its comments.",
            "",
            "Examples:",
            "  weft config",
            "  weft config set name attic",
            "  weft config add shortNames home",
            "  weft config set publicEndpoint home.example.org",
            "  weft config set relay true",
        })
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
public final class ConfigCommand extends JsonCommand {
    private static final String KEY = "As 'weft config' lists it.";

    @Override
    protected void run() {
        printAll(this, json);
    }

    private static void printAll(WeftCommand command, boolean isJson) {
        Map<String, Object> values = values(command);
        if (isJson) {
            command.printJson(values);
        } else {
            values.forEach((key, value) -> command.out().println(SettingValues.line(key, value)));
        }
    }

    private static Map<String, Object> values(WeftCommand command) {
        return SettingsFile.read(command.paths().configFile()).values(Restart.defaultName(command));
    }

    /** The setting that a user means; fails with a suggestion. */
    public static ConfigKey key(WeftCommand command, String typed) {
        List<String> plain = ConfigKey.names().stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList();
        return ConfigKey.of(typed)
                .orElseThrow(() -> new ParameterException(
                        command.commandLine(),
                        "there is no setting '" + typed + "'; "
                                + TypoSuggestion.of(typed, plain)
                                        .or(() -> plain.stream()
                                                .filter(name -> !typed.isBlank()
                                                        && name.contains(typed.toLowerCase(Locale.ROOT)))
                                                .findFirst())
                                        .flatMap(ConfigKey::of)
                                        .map(meant -> "did you mean '" + meant.key() + "'?")
                                        .orElse("'weft config' lists them")));
    }

    @Command(
            name = "get",
            description = "Print a setting's value, or all of them.",
            footer = {
                "",
                "A list has one element on each line. A terminal is also told what the setting means.",
                "",
                "Example:",
                "  weft config get listenPort"
            })
    static final class Get extends JsonCommand {
        @Parameters(paramLabel = "KEY", arity = "0..1", description = KEY)
        private @Nullable String typed;

        @Override
        protected void run() {
            if (typed == null) {
                printAll(this, json);
                return;
            }
            ConfigKey key = key(this, typed);
            Object value = Objects.requireNonNull(values(this).get(key.key()));
            if (json) {
                printJson(value);
                return;
            }
            SettingValues.words(value).forEach(out()::println);
            if (Terminal.is(Terminal.OUTPUT)) {
                err().println("(" + key.explanation() + ")");
            }
        }
    }

    /** A command that changes one key. */
    abstract static class Change extends JsonCommand {
        @Parameters(index = "0", paramLabel = "KEY", description = KEY)
        String typed;

        final void make(String key, UnaryOperator<SettingsFile> edit) {
            if (key.equals(ConfigKey.RULES.key())) {
                throw new ParameterException(
                        commandLine(),
                        "this machine's own rules are changed with 'weft rules edit --own', or with an editor in "
                                + paths().configFile());
            }
            SettingsChange change = new SettingsChange(this);
            change.print(change.make(List.of(key), edit), json);
        }
    }

    @Command(
            name = "set",
            description = "Give a setting a value.",
            footer = {"", "Examples:", "  weft config set metered true", "  weft config set shortNames home cloud"})
    static final class SetValue extends Change {
        @Parameters(index = "1..*", arity = "0..*", paramLabel = "VALUE", description = "One, or several for a list.")
        private List<String> words = new ArrayList<>();

        @Override
        protected void run() {
            // A line of the file may be pasted, with or without the spaces around its '='.
            String[] parts = (typed + " " + String.join(" ", words)).strip().split("\\s*=\\s*|\\s+", 2);
            ConfigKey key = key(this, parts[0]);
            if (parts.length < 2 && words.isEmpty()) {
                throw new ParameterException(
                        commandLine(), "say which value " + key.key() + " gets. It is " + key.explanation());
            }
            make(
                    key.key(),
                    file -> file.with(
                            key.key(), SettingValues.typed(key, List.of(parts).subList(1, parts.length))));
        }
    }

    @Command(
            name = "unset",
            description = "Give a setting its default again.",
            footer = {"", "Example:", "  weft config unset metered"})
    static final class Unset extends Change {
        @Override
        protected void run() {
            boolean isStray = ConfigKey.of(typed).isEmpty()
                    && !typed.isEmpty()
                    && SettingsFile.read(paths().configFile()).keys().contains(typed);
            String key = isStray ? typed : key(this, typed).key();
            make(key, file -> file.with(key, null));
        }
    }

    /** A command that changes some elements of a list. */
    abstract static class ListChange extends Change {
        @Parameters(index = "1..*", arity = "1..*", paramLabel = "VALUE", description = "One or more.")
        private List<String> words;

        abstract void change(List<String> list, List<String> elements);

        @Override
        protected final void run() {
            ConfigKey key = key(this, typed);
            if (!SettingValues.isList(key) && key != ConfigKey.RULES) {
                throw new ParameterException(
                        commandLine(), key.key() + " is not a list: use 'weft config set " + key.key() + " VALUE'");
            }
            make(key.key(), file -> {
                List<String> list = new ArrayList<>(SettingValues.words(
                        Objects.requireNonNull(file.values(HostName.read()).get(key.key()))));
                change(list, SettingValues.elements(key, words));
                return file.with(key.key(), list);
            });
        }
    }

    @Command(
            name = "add",
            description = "Add to a setting that is a list.",
            footer = {"", "Example:", "  weft config add shortNames home"})
    static final class Add extends ListChange {
        @Override
        void change(List<String> list, List<String> elements) {
            list.addAll(
                    elements.stream().filter(element -> !list.contains(element)).toList());
        }
    }

    @Command(
            name = "remove",
            description = "Remove from a setting that is a list.",
            footer = {"", "Example:", "  weft config remove shortNames home"})
    static final class Remove extends ListChange {
        @Override
        void change(List<String> list, List<String> elements) {
            elements.stream()
                    .filter(element -> !list.contains(element))
                    .forEach(absent -> err().println("weft: warning: '" + absent + "' is not in the list"));
            list.removeAll(elements);
        }
    }
}
