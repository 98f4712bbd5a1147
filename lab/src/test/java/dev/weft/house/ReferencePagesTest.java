package dev.weft.house;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.cli.Weft;
import dev.weft.agent.config.ConfigKey;
import dev.weft.chat.cli.WeftChat;
import dev.weft.controlplane.MembershipEvent;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Holds the manual's reference and the source together. With {@code -Dmanual.write=true}, it rewrites the pages. */
class ReferencePagesTest {
    private static final Path REFERENCE = Path.of("../docs/5-reference");
    private static final String END_OF_MARK = "by ReferencePagesTest. -->\n";
    private static final int MIN_SHARING_COMMANDS = 7;
    private static final Pattern SETTING = Pattern.compile("^#?(\\w+) = .*", Pattern.MULTILINE);

    @Test
    void commandReferenceMatchesThePrograms() throws IOException {
        StringBuilder text = new StringBuilder();
        describe(Weft.commandLine(InputStream.nullInputStream(), Map.of()), text);
        describe(WeftChat.commandLine(InputStream.nullInputStream(), Map.of()), text);

        assertGenerated("commands.md", text.toString());
    }

    @Test
    void settingsReferenceMatchesTheSampleFile() throws IOException {
        StringBuilder text = new StringBuilder();
        List<String> described = new ArrayList<>();
        for (String paragraph :
                Files.readString(Path.of("../agent/src/main/dist/weft.toml")).split("\n\n", -1)) {
            List<String> keys = SETTING.matcher(paragraph)
                    .results()
                    .map(key -> key.group(1))
                    .toList();
            if (!keys.isEmpty()) {
                described.addAll(keys);
                Map<Boolean, String> parts = paragraph
                        .lines()
                        .collect(Collectors.partitioningBy(line -> line.startsWith("# "), Collectors.joining("\n")));
                text.append("\n## %s\n\n%s\n\n```toml\n%s\n```\n"
                        .formatted(
                                String.join(", ", keys),
                                escape(parts.getOrDefault(true, "").replaceAll("(?m)^# ", "")),
                                parts.get(false)));
            }
        }

        assertThat(described)
                .containsExactlyInAnyOrderElementsOf(
                        Arrays.stream(ConfigKey.values()).map(ConfigKey::key).toList());
        assertGenerated("settings.md", text.toString());
    }

    @Test
    void theLogEventsExist() throws IOException {
        Set<String> names = new HashSet<>();
        Arrays.stream(MembershipEvent.Kind.values()).forEach(kind -> names.add(kind.word()));
        Pattern literal = Pattern.compile("\"([a-z][\\w.-]*)\"");
        for (String module : List.of("agent", "controlplane", "program")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    literal.matcher(Files.readString(file)).results().forEach(found -> names.add(found.group(1)));
                }
            }
        }

        List<String> firstColumn = Files.readAllLines(REFERENCE.resolve("log-events.md")).stream()
                .filter(line -> line.startsWith("| `"))
                .flatMap(line ->
                        Arrays.stream(line.substring(2, line.indexOf(" | ")).split(", ")))
                .map(name -> name.replace("`", ""))
                .toList();
        assertThat(firstColumn).isNotEmpty();
        assertThat(firstColumn.stream().filter(name -> !names.contains(name))).isEmpty();
    }

    private static void assertGenerated(String name, String generated) throws IOException {
        Path page = REFERENCE.resolve(name);
        String text = Files.readString(page);
        String expected = text.substring(0, text.indexOf(END_OF_MARK)) + END_OF_MARK + generated;
        if (Boolean.getBoolean("manual.write")) {
            Files.writeString(page, expected);
        }
        assertThat(Files.readString(page))
                .as("run this test with -Dmanual.write=true")
                .isEqualTo(expected);
    }

    /** Appends a program and its commands. An option that many of them share is explained once, with the program. */
    private static void describe(CommandLine program, StringBuilder text) {
        CommandSpec spec = program.getCommandSpec();
        List<CommandSpec> commands = below(spec).toList();
        List<String> options = commands.stream()
                .flatMap(ReferencePagesTest::arguments)
                .filter(ArgSpec::isOption)
                .map(ReferencePagesTest::row)
                .toList();
        List<String> shared = options.stream()
                .distinct()
                .filter(row -> Collections.frequency(options, row) >= MIN_SHARING_COMMANDS)
                .filter(row -> !row.contains("this one")) // It would be unclear which command is meant.
                .sorted()
                .toList();

        text.append("\n## %s\n\n%s\n"
                .formatted(spec.name(), escape(oneLine(spec.usageMessage().description()))));
        table(
                "command | purpose",
                subcommands(spec)
                        .map(each -> "| [%s](#%s) | %s |\n"
                                .formatted(
                                        each.name(),
                                        each.qualifiedName("-"),
                                        escape(oneLine(each.usageMessage().description()[0])))),
                text);
        table("option of the program | meaning", arguments(spec).map(ReferencePagesTest::row), text);
        table("option of several commands | meaning", shared.stream(), text);
        footer(spec, text);
        for (CommandSpec command : commands) {
            text.append("\n### %s\n\n%s\n\n```text\n%s\n```\n"
                    .formatted(
                            command.qualifiedName(),
                            escape(oneLine(command.usageMessage().description())),
                            synopsis(command)));
            table(
                    "argument | meaning",
                    arguments(command).map(ReferencePagesTest::row).filter(row -> !shared.contains(row)),
                    text);
            footer(command, text);
        }
    }

    private static Stream<CommandSpec> below(CommandSpec spec) {
        return subcommands(spec).flatMap(each -> Stream.concat(Stream.of(each), below(each)));
    }

    /** Without each {@code list} that only repeats its noun, as the page's introduction says. */
    private static Stream<CommandSpec> subcommands(CommandSpec spec) {
        return spec.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(each -> !each.usageMessage().hidden())
                .filter(each -> !oneLine(each.usageMessage().description())
                        .equals("The same as '" + spec.qualifiedName() + "'."));
    }

    private static String synopsis(CommandSpec spec) {
        CommandSpec own = CommandSpec.create().name(spec.qualifiedName());
        own.usageMessage().width(1_000);
        arguments(spec)
                .forEach(argument -> own.add(
                        argument instanceof OptionSpec option
                                ? option.toBuilder().build()
                                : ((PositionalParamSpec) argument).toBuilder().build()));
        return oneLine(new Help(own, Help.defaultColorScheme(Help.Ansi.OFF)).synopsis(0));
    }

    private static void table(String header, Stream<String> rows, StringBuilder text) {
        String body = rows.collect(Collectors.joining());
        if (!body.isEmpty()) {
            text.append("\n| ").append(header).append(" |\n| --- | --- |\n").append(body);
        }
    }

    /** The examples are left to the guides and to the command's own help. */
    private static void footer(CommandSpec spec, StringBuilder text) {
        String footer = String.format(String.join("\n", spec.usageMessage().footer()))
                .replaceAll("(?m)^Examples?:(\n .*)*", "")
                .strip();
        if (!footer.isEmpty()) {
            text.append("\n```text\n").append(footer).append("\n```\n");
        }
    }

    private static Stream<ArgSpec> arguments(CommandSpec spec) {
        List<String> ofProgram =
                spec.root().options().stream().map(ReferencePagesTest::row).toList();
        Stream<OptionSpec> options = spec.options().stream()
                .filter(option -> spec.parent() == null || !(option.usageHelp() || ofProgram.contains(row(option))))
                .sorted(Comparator.comparing(OptionSpec::longestName));
        return Stream.<ArgSpec>concat(spec.positionalParameters().stream(), options)
                .filter(argument -> !argument.hidden());
    }

    private static String row(ArgSpec argument) {
        return "| `%s` | %s |\n"
                .formatted(label(argument).replace("|", "\\|"), escape(oneLine(argument.description())));
    }

    private static String label(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return argument.paramLabel();
        }
        return String.join(", ", option.names()) + (option.arity().max() > 0 ? " " + option.paramLabel() : "");
    }

    private static String oneLine(String... lines) {
        return String.join(" ", lines).replaceAll("(\\s|%n)+", " ").strip();
    }

    private static String escape(String text) {
        return text.replaceAll("[|*<]", "\\\\$0");
    }
}
