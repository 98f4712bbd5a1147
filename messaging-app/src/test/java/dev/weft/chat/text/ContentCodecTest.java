package dev.weft.chat.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContentCodecTest {
    private static final Content.Target TARGET = new Content.Target("beta", "picoxvrf/41");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "yes",
                "👍",
                " ❤ ",
                "✎ mine",
                "✕ taken back",
                "\u2063",
                "\u2064more",
                "> beta (picoxvrf/41): lunch?\n✕ taken back",
                "> beta (picoxvrf/41): …\nyes"
            })
    void typedTextRoundTripsAsLiteralText(String words) {
        for (Content content : List.of(
                Content.text(words),
                new Content(Content.Kind.REPLY, TARGET, words),
                new Content(Content.Kind.EDIT, TARGET, words),
                new Content(Content.Kind.EDIT_CONTINUED, TARGET, words))) {
            assertThat(ContentCodec.decode(ContentCodec.encode(content))).isEqualTo(content);
        }
    }

    @Test
    void operationsHaveTheFormThatVersion02Applies() {
        String header = "> beta (picoxvrf/41): …\n";
        assertThat(ContentCodec.encode(Content.text("> a quote\nyes"))).isEqualTo("> a quote\nyes");
        assertThat(ContentCodec.encode(new Content(Content.Kind.REPLY, TARGET, "yes")))
                .isEqualTo(header + "yes");
        assertThat(ContentCodec.encode(new Content(Content.Kind.REACTION, TARGET, "👍")))
                .isEqualTo(header + "👍");
        assertThat(ContentCodec.encode(new Content(Content.Kind.EDIT, TARGET, "noon")))
                .isEqualTo(header + "✎ noon");
        assertThat(ContentCodec.encode(new Content(Content.Kind.DELETION, TARGET, "")))
                .isEqualTo(header + "✕ taken back");
    }

    @Test
    void aNameThatDoesNotFitTheHeaderIsLeftOut() {
        Content deletion = new Content(Content.Kind.DELETION, new Content.Target("a (b)", "picoxvrf/41"), "");
        assertThat(ContentCodec.decode(ContentCodec.encode(deletion)).kind()).isEqualTo(Content.Kind.DELETION);
    }
}
