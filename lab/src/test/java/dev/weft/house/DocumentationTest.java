package dev.weft.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The manual leads somewhere: links have targets, and the page on architecture names packages and classes that exist.
 */
class DocumentationTest {
    private static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();
    private static final Path ARCHITECTURE = REPOSITORY.resolve("docs/6-understand/architecture.md");

    private static final Pattern CODE_BLOCK = Pattern.compile("```.*?```", Pattern.DOTALL);
    /** A link to a file or heading of this repository; those with a scheme lead elsewhere. */
    private static final Pattern LINK = Pattern.compile("\\]\\((?![a-z]+:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");

    private static final Pattern HEADING = Pattern.compile("^#+ (.*)$", Pattern.MULTILINE);
    private static final Pattern SOURCE_ROOT = Pattern.compile(".*/java/dev/weft/");
    private static final Pattern CLASS_NAME = Pattern.compile("`([A-Z][a-z]+[A-Za-z]*)[`.]");

    @TempDir
    Path folder;

    @Test
    void allLinksResolve() throws IOException {
        List<Path> pages = pages();

        assertThat(pages).hasSizeGreaterThan(20);
        for (Path page : pages) {
            assertThat(brokenLinks(page)).as("broken links of %s", page).isEmpty();
        }
    }

    @Test
    void brokenLinksAreDetected() throws IOException {
        Path page = Files.writeString(
                folder.resolve("page.md"),
                "# A page\n## Its `own` part\n[here](#its-own-part) [gone](#gone) [file](other.md) [web](https://weft.dev/a)\n");

        assertThat(brokenLinks(page)).containsExactly("#gone", "other.md");
    }

    @Test
    void architectureNamesEachPackageAndOnlyClassesThatExist() throws IOException {
        String page = Files.readString(ARCHITECTURE);
        Set<String> packages = sources("main").stream()
                .map(source -> SOURCE_ROOT
                        .matcher(String.valueOf(source.getParent()))
                        .replaceFirst("")
                        .replace('/', '.'))
                .collect(Collectors.toSet());
        Set<String> classes = Stream.concat(sources("main").stream(), sources("test").stream())
                .map(source -> String.valueOf(source.getFileName()).replace(".java", ""))
                .collect(Collectors.toSet());

        assertThat(packages)
                .hasSizeGreaterThan(20)
                .allSatisfy(name -> assertThat(page)
                        .as("docs/6-understand/architecture.md says what to look for in %s", name)
                        .contains("`" + name + "`"));
        assertThat(CLASS_NAME.matcher(page).results().map(found -> found.group(1)))
                .isNotEmpty()
                .isSubsetOf(classes);
    }

    /** Of the manual. */
    static List<Path> pages() throws IOException {
        try (Stream<Path> top = Files.list(REPOSITORY);
                Stream<Path> docs = Files.walk(REPOSITORY.resolve("docs"))) {
            return Stream.concat(top, docs)
                    .filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }

    private static List<String> brokenLinks(Path page) throws IOException {
        String text = CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
        List<String> broken = new ArrayList<>();
        Matcher link = LINK.matcher(text);
        while (link.find()) {
            String file = link.group(1);
            String heading = link.group(2);
            Path target = file.isEmpty() ? page : page.resolveSibling(file).normalize();
            if (!Files.exists(target) || (heading != null && !anchors(target).contains(heading))) {
                broken.add(link.group().substring(2, link.group().length() - 1));
            }
        }
        return broken;
    }

    /** As GitHub makes them of headings. */
    private static Set<String> anchors(Path page) throws IOException {
        String text = CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
        return HEADING.matcher(text)
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N}_\\- ]", "")
                        .replace(' ', '-'))
                .collect(Collectors.toSet());
    }

    private static List<Path> sources(String kind) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module :
                List.of("agent", "controlplane", "lab", "messaging-app", "program", "simulator", "bench")) {
            try (Stream<Path> files = Files.walk(REPOSITORY.resolve(module).resolve("src/" + kind + "/java"))) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        return sources;
    }
}
