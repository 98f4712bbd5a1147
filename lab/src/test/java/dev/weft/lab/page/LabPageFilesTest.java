package dev.weft.lab.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.browser.PageSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LabPageFilesTest {
    @Test
    void allPageFilesAreListedAndNeverRenderTextAsMarkup() throws Exception {
        Path index = Path.of(Objects.requireNonNull(PageServer.class.getResource("index.html"))
                .toURI());
        assertThat(PageSource.offences(Files.readString(index))).isEmpty();
        try (Stream<Path> files = Files.list(index.resolveSibling("assets"))) {
            List<Path> assets = files.toList();
            assertThat(assets.stream().map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrderElementsOf(PageServer.ASSETS);
            for (Path asset : assets) {
                assertThat(PageSource.offences(Files.readString(asset)))
                        .as(asset.toString())
                        .isEmpty();
            }
        }
    }

    @Test
    void aLineOfALogBecomesASentenceWithNames() {
        Map<String, String> names = Map.of("4emvnyzd", "node3");
        assertThat(LogSentence.of(
                        Map.of(
                                "event", "suspicion.written",
                                "target", "4emvnyzd",
                                "evidence", "silent",
                                "unansweredMillis", "557",
                                "entry", "s2eb7qx6/5"),
                        names,
                        Set.of()))
                .contains(new LogSentence(
                        "doubt", "has had no answer from node3 for 557 ms, and suspects it", "s2eb7qx6/5"));
        assertThat(LogSentence.of(Map.of("event", "member-dead", "member", "4emvnyzd"), names, Set.of()))
                .contains(new LogSentence("bad", "sees node3 as dead", null));
        assertThat(LogSentence.of(Map.of("event", "handshake.again"), names, Set.of()))
                .isEmpty();
    }
}
