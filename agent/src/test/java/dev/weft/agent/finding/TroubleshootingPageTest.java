package dev.weft.agent.finding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the manual and the codes together. With {@code -Dmanual.write=true}, it rewrites the page. */
class TroubleshootingPageTest {
    private static final Path PAGE = Path.of("../docs/4-troubleshoot/troubleshooting.md");
    private static final String MARK = "<!-- The rest is generated from Code.java by TroubleshootingPageTest. -->\n";

    @Test
    void thePageExplainsEveryCode() throws IOException {
        String page = Files.readString(PAGE);
        String expected = page.substring(0, page.indexOf(MARK)) + MARK + entries();
        if (Boolean.getBoolean("manual.write")) {
            Files.writeString(PAGE, expected);
        }
        assertThat(Files.readString(PAGE))
                .as("run this test with -Dmanual.write=true")
                .isEqualTo(expected);
    }

    @Test
    void everyCodeCanOccurAndIsExplainedInSentences() throws IOException {
        List<String> sources = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sources.add(Files.readString(file));
            }
        }
        for (Code code : Code.values()) {
            assertThat(sources.stream().anyMatch(source -> source.contains("Code." + code.name())))
                    .as("something reports %s", code)
                    .isTrue();
            assertThat(List.of(code.cause(), code.advice())).allMatch(text -> text.matches("[A-Z'].*\\."));
        }
    }

    private static String entries() {
        StringBuilder text = new StringBuilder();
        for (Symptom symptom : Symptom.values()) {
            text.append("\n## ").append(symptom.heading()).append('\n');
            for (Code code : Code.values()) {
                if (code.symptom() == symptom) {
                    text.append("\n### %s\n\n**Cause** (%s). %s\n\n**Remedy.** %s\n"
                            .formatted(
                                    code.word(),
                                    code.severity().word(),
                                    markdown(code.cause()),
                                    markdown(code.advice())));
                }
            }
        }
        return text.toString();
    }

    /** Messages quote commands and settings with apostrophes. */
    private static String markdown(String sentence) {
        return sentence.replaceAll("(?<![\\w])'([^']+)'(?![\\w])", "`$1`");
    }
}
