package dev.weft.controlplane.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The recipes of the manual do what it says of them. */
class RecipesTest {
    private static final Path PAGE = Path.of("..", "docs", "3-how-to", "rules.md");
    private static final Pattern RECIPE = Pattern.compile("```rules\n(.*?)```", Pattern.DOTALL);

    /** The expected results of each recipe: from, to, ports. */
    private static final List<List<String>> EXPECTED = List.of(
            List.of("laptop server all", "anna server none"),
            List.of("laptop server all", "anna server none", "server laptop none"),
            List.of("ben server 8096", "ben laptop none", "anna server all", "laptop anna all", "server laptop none"),
            List.of("anna teacher all", "teacher anna all", "anna ben none", "ben anna none"),
            List.of("runner1 cache 8080", "runner1 laptop none", "runner1 runner2 none", "anna runner1 all"),
            List.of("laptop ben all", "ben server 80,443", "ben laptop none", "ben anna none"),
            List.of("ben server 8081", "ben laptop none", "laptop server all"),
            List.of("server ben 9100,ping", "ben laptop ping", "laptop ben all"),
            List.of("ben server 443", "anna server all", "ben anna all", "anna ben all"),
            List.of(
                    "broken server none",
                    "broken laptop none",
                    "laptop broken 22",
                    "ben broken none",
                    "ben server all"));

    @Test
    void eachRecipeDoesWhatItIsFor() throws IOException {
        List<String> recipes = RECIPE.matcher(Files.readString(PAGE))
                .results()
                .map(found -> found.group(1))
                .toList();
        assertThat(recipes).hasSameSizeAs(EXPECTED);
        for (int i = 0; i < recipes.size(); i++) {
            RuleFile typed = RuleFile.parse(recipes.get(i), MemberFinder.in(tree().view()), List.of());
            Tree tree = tree().says("hub", new MemberNames(tree().view()).write(typed.orByDefault(Default.DENY)));
            for (String expected : EXPECTED.get(i)) {
                String[] words = expected.split(" ", -1);
                assertThat(tree.ports(words[0], words[1]))
                        .as(expected + " under\n" + recipes.get(i))
                        .isEqualTo(words[2]);
            }
        }
    }

    @Test
    void exampleLinesInTheManualParse() throws IOException {
        Matcher line = Pattern.compile("^\\| `((?:allow|deny|tag) [^`]+)` \\|", Pattern.MULTILINE)
                .matcher(Files.readString(PAGE));
        List<String> lines = line.results().map(found -> found.group(1)).toList();
        assertThat(lines).hasSizeGreaterThanOrEqualTo(7);
        assertThat(RuleFile.parse(String.join("\n", lines), MemberFinder.in(tree().view()), List.of("people"))
                        .lines())
                .hasSameSizeAs(lines);
    }

    private static Tree tree() {
        Tree tree = new Tree().add("hub", null).add("server", "hub", Tree.service("wiki", 8_081));
        for (String name : List.of(
                "laptop", "anna", "ben", "teacher", "runner1", "runner2", "cache", "broken", "printer", "phone")) {
            tree.add(name, "hub");
        }
        return tree;
    }
}
