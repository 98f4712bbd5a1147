package dev.weft.chat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.FakeMesh;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Typed or piped text is sent literally: it is never taken for an option or a file, truncated or guessed at. */
@Timeout(120)
class TextTest {
    @TempDir
    Path folder;

    private FakeMesh mesh;
    private Shell alpha;

    @BeforeEach
    void start() {
        mesh = new FakeMesh(folder);
        alpha = new Shell(mesh, folder, "alpha");
    }

    @AfterEach
    void stop() {
        alpha.close();
        mesh.close();
    }

    @Test
    void textThatResemblesAnOptionIsSentLiterally() {
        for (String[] words : new String[][] {
            {"hi", "@bob"},
            {"-5 °C"},
            {"-hi"},
            {"- milk"},
            {"\"quoted\""},
            {"  indented"},
            {"--", "--json", "--"},
            {"--", "@bob"},
        }) {
            alpha.done(concat("send", words));
        }
        alpha.done("send", "an option stays one", "--json");
        alpha.daemon.awaitTexts(
                "hi @bob",
                "-5 °C",
                "-hi",
                "- milk",
                "\"quoted\"",
                "  indented",
                "--json --",
                "@bob",
                "an option stays one");
        assertThat(alpha.done("search", "@bob")).contains("hi @bob");
        assertThat(alpha.run("send", "--jsno", "oops").exitCode()).isEqualTo(2);
    }

    private static String[] concat(String first, String... rest) {
        String[] all = new String[rest.length + 1];
        all[0] = first;
        System.arraycopy(rest, 0, all, 1, rest.length);
        return all;
    }

    @Test
    @Tag("slow")
    void pipedTextInAnUndetectableEncodingNeedsTheOption() {
        String text = "Grüße, Zoë";
        assertThat(alpha.runWith((text + "\n").getBytes(StandardCharsets.UTF_8), "send", "-")
                        .exitCode())
                .isZero();
        assertThat(alpha.runWith(("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE), "send", "-")
                        .exitCode())
                .isZero();
        byte[] latin = text.getBytes(StandardCharsets.ISO_8859_1);
        assertThat(alpha.runWith(latin, "send", "-").errors()).contains("--encoding ISO-8859-1");
        assertThat(alpha.runWith(text.getBytes(StandardCharsets.UTF_16BE), "send", "-")
                        .exitCode())
                .isEqualTo(1);
        assertThat(alpha.runWith(latin, "send", "--encoding", "ISO-8859-1", "-").exitCode())
                .isZero();
        assertThat(alpha.runWith(text.getBytes(Charset.forName("IBM850")), "send", "--encoding=IBM850", "-")
                        .exitCode())
                .isZero();
        assertThat(alpha.runWith(latin, "send", "--encoding", "Latein", "-").errors())
                .contains("unknown encoding");
        alpha.daemon.awaitTexts(text, text, text, text);
    }

    @Test
    void pipedLinesEndWithLineFeeds() {
        byte[] saved = "one\r\ntwo\rthree\r\n\r\n".getBytes(StandardCharsets.UTF_8);
        assertThat(alpha.runWith(saved, "send", "-").exitCode()).isZero();
        alpha.daemon.awaitTexts("one\ntwo\nthree");
    }

    @Test
    void blankMessageIsRefused() {
        for (String blank : List.of("", " ", "\n\t ", "\u00a0", "\u200b\u3000")) {
            assertThat(alpha.run("send", blank).errors()).contains("cannot send an empty message");
        }
        assertThat(alpha.daemon.texts()).isEmpty();
    }

    @Test
    void longTextIsSplitIntoPartsThatRejoinExactly() {
        String text = "A line of the log, über alles\n".repeat(333) + "the end";
        String ids = alpha.runWith(text.getBytes(StandardCharsets.UTF_8), "send", "-")
                .output();
        assertThat(ids.lines()).hasSize(3);
        assertThat(String.join("", alpha.daemon.texts())).isEqualTo(text);
        assertThat(alpha.run("send", "x".repeat(70_000)).errors()).contains("too long", "nothing was sent");
        assertThat(alpha.daemon.texts()).hasSize(3);
    }
}
