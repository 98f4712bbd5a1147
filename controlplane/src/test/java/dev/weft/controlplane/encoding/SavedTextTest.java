package dev.weft.controlplane.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {
    private static final HexFormat HEX = HexFormat.of();

    /** Notepad's four encodings of Unicode, and the two of UTF-32. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "c3bc0d0a",
                "efbbbfc3bc0d0a",
                "fffefc000d000a00",
                "feff00fc000d000a",
                "fffe0000fc0000000d0000000a000000",
                "0000feff000000fc0000000d0000000a"
            })
    void theMarkNamesTheEncodingAndIsDropped(String bytes) throws IOException {
        assertThat(SavedText.decode(HEX.parseHex(bytes))).isEqualTo("ü\r\n");
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "efbbbf, ''", "fffe, ''", "61, a"})
    void textMayBeShorterThanAMark(String bytes, String text) throws IOException {
        assertThat(SavedText.decode(HEX.parseHex(bytes))).isEqualTo(text);
    }

    @Test
    void aGivenEncodingCountsOnlyWithoutAMark() throws IOException {
        assertThat(SavedText.decode(HEX.parseHex("fc"), StandardCharsets.ISO_8859_1))
                .isEqualTo("ü");
        assertThat(SavedText.decode(HEX.parseHex("efbbbfc3bc"), StandardCharsets.ISO_8859_1))
                .isEqualTo("ü");
    }

    /** Latin-1, a letter that is cut off, UTF-16 without a mark, NUL bytes, and UTF-16 that is cut off. */
    @ParameterizedTest
    @CsvSource({
        "610a42fc726f0a, 2, UTF-8",
        "61c3, 1, UTF-8",
        "61000a00, 1, UTF-8",
        "610a0a0000, 3, UTF-8",
        "fffe61000a0061, 2, UTF-16LE"
    })
    void whatIsNoTextIsRefusedWithItsLine(String bytes, int line, String encoding) {
        assertThatIOException()
                .isThrownBy(() -> SavedText.decode(HEX.parseHex(bytes)))
                .withMessage("line " + line + " is not text in " + encoding + ": save it as UTF-8");
    }
}
