package dev.weft.chat.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FileLinkTest {
    private static final String HASH = "0123456789abcdef".repeat(4);

    @Test
    void fileLinksInATextRoundTrip() {
        FileLink log = new FileLink("backup (1).log", HASH, 1_234_567);
        FileLink picture = new FileLink("Übersicht.png", HASH, 12);
        String text = "two: " + log + "\n" + picture;
        assertThat(FileLink.in(text)).isEqualTo(List.of(log, picture));
        assertThat(FileLink.readable(text)).isEqualTo("two: [backup (1).log, 1.2 MB]\n[Übersicht.png, 12 bytes]");
        assertThat(FileLink.in("[../x](weft-file:" + HASH + "/5) [x](weft-file:12/5)"))
                .isEmpty();
    }

    @Test
    void fileNamesAreSanitized() {
        assertThat(FileLink.nameOf("../../etc/passwd")).isEqualTo("passwd");
        assertThat(FileLink.nameOf("C:\\logs\\a]b.txt")).isEqualTo("a_b.txt");
        assertThat(FileLink.nameOf("..")).isEqualTo("file");
        assertThat(FileLink.nameOf("a\u001b[2Jb")).doesNotContain("\u001b");
        assertThat(FileLink.nameOf("x".repeat(500))).hasSize(FileLink.MAX_NAME_CHARACTERS);
        String almostFull = "x".repeat(FileLink.MAX_NAME_CHARACTERS - 1);
        assertThat(FileLink.nameOf(almostFull + "🎉")).isEqualTo(almostFull);
    }
}
