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

/** Holds the manual's reference and the source together. With {@code -Dmanual.write=true}, it rewrites the pages. */
class ReferencePagesTest {
    private static final Path REFERENCE = Path.of("../docs/5-reference");
    private static final String END_OF_MARK = "by ReferencePagesTest. -->\n";
    private static final Pattern SETTING = Pattern.compile("^#?(\\w+) = .*", Pattern.MULTILINE);

    @Test
    void commandReferenceMatchesThePrograms() throws IOException {
        StringBuilder text = new StringBuilder();
        describe(Weft.commandLine(InputStream.nullInputStream(), Map.of()), Set.of(), text);
        describe(WeftChat.commandLine(InputStream.nullInputStream(), Map.of()), Set.of(), text);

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

    /** Appends a command and those below it, without the rows that the program itself has already listed. */
    private static void describe(CommandLine command, Set<String> listed, StringBuilder text) {
        CommandSpec spec = command.getCommandSpec();
        boolean isProgram = spec.parent() == null;
        String synopsis = new Help(spec, Help.defaultColorScheme(Help.Ansi.OFF)).synopsis(0);
        text.append("\n%s %s\n\n%s\n\n```text\n%s\n```\n"
                .formatted(
                        isProgram ? "##" : "###",
                        spec.qualifiedName(),
                        escape(oneLine(spec.usageMessage().description())),
                        oneLine(synopsis)));

        List<String> rows = rows(spec).stream()
                .filter(row -> !listed.contains(row) && (isProgram || !row.contains("--help` |")))
                .toList();
        if (!rows.isEmpty()) {
            text.append("\n| argument | meaning |\n| --- | --- |\n").append(String.join("", rows));
        }
        List<CommandLine> commands = command.getSubcommands().values().stream()
                .distinct()
                .filter(each -> !each.getCommandSpec().usageMessage().hidden())
                .toList();
        if (!commands.isEmpty()) {
            text.append("\n| command | purpose |\n| --- | --- |\n");
            commands.forEach(each -> text.append("| [%s](#%s) | %s |\n"
                    .formatted(
                            each.getCommandName(),
                            each.getCommandSpec().qualifiedName("-"),
                            escape(oneLine(each.getCommandSpec().usageMessage().description()[0])))));
        }
        String footer =
                String.format(String.join("\n", spec.usageMessage().footer())).strip();
        if (!footer.isEmpty()) {
            text.append("\n```text\n").append(footer).append("\n```\n");
        }
        commands.forEach(each -> describe(each, isProgram ? Set.copyOf(rows) : listed, text));
    }

    private static List<String> rows(CommandSpec spec) {
        Stream<ArgSpec> options = spec.options().stream()
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .map(ArgSpec.class::cast);
        return Stream.concat(spec.positionalParameters().stream(), options)
                .filter(argument -> !argument.hidden())
                .map(argument -> "| `%s` | %s |\n"
                        .formatted(label(argument).replace("|", "\\|"), escape(oneLine(argument.description()))))
                .toList();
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
