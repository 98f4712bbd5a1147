package dev.weft.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A page's scripts import each other in no circle, in which one of them would run before what it imports. */
class ScriptImportsTest {
    private static final Pattern IMPORT = Pattern.compile("\\b(?:from|import)\\s*['\"][^'\"\\s]*/([^'\"/]+\\.js)['\"]");

    @ParameterizedTest
    @ValueSource(strings = {"agent", "messaging-app", "lab"})
    void noScriptImportsItselfThroughOthers(String module) throws IOException {
        // Every page is served the scripts of the module program beside its own.
        Map<String, List<String>> imports = imports("program");
        imports.putAll(imports(module));

        assertThat(imports.values().stream().flatMap(List::stream)).isNotEmpty();
        for (String script : List.copyOf(imports.keySet())) {
            follow(script, new ArrayList<>(), imports);
        }
    }

    /** Takes a script out of {@code unchecked} once it is known to lead into no circle. */
    private static void follow(String script, List<String> path, Map<String, List<String>> unchecked) {
        assertThat(path)
                .withFailMessage("these imports end in a circle: %s -> %s", String.join(" -> ", path), script)
                .doesNotContain(script);
        path.add(script);
        unchecked.getOrDefault(script, List.of()).forEach(next -> follow(next, path, unchecked));
        path.remove(script);
        unchecked.remove(script);
    }

    private static Map<String, List<String>> imports(String module) throws IOException {
        Map<String, List<String>> imports = new TreeMap<>();
        try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/resources"))) {
            for (Path script :
                    files.filter(file -> file.toString().endsWith(".js")).toList()) {
                imports.put(
                        String.valueOf(script.getFileName()),
                        IMPORT.matcher(Files.readString(script))
                                .results()
                                .map(found -> found.group(1))
                                .toList());
            }
        }
        return imports;
    }
}
