package dev.weft.chat.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TextPartsTest {
    @Test
    void noPartOfAPastedLogBecomesAnOperation() {
        String text = "> beta (picoxvrf/41): lunch?\n".repeat(400);
        List<Content> parts = TextParts.of(Content.text(text)).stream()
                .map(ContentCodec::decode)
                .toList();
        assertThat(parts).hasSize(3).allMatch(part -> part.kind() == Content.Kind.TEXT);
        assertThat(parts.stream().map(Content::words).collect(Collectors.joining()))
                .isEqualTo(text);
    }

    @Test
    void partsFitTheLimitAndRejoinToTheOriginal() {
        Random random = new Random(5);
        List<String> pieces = List.of("word ", "\n", "é", "漢字", "👩‍🚀", "👍🏽", "x".repeat(700), "e\u0301");
        for (int run = 0; run < 200; run++) {
            StringBuilder text = new StringBuilder();
            int size = random.nextInt(30_000);
            while (text.length() < size) {
                text.append(pieces.get(random.nextInt(pieces.size())));
            }
            List<String> parts = TextParts.of(Content.text(text.toString()));
            assertThat(String.join("", parts)).isEqualTo(text.toString());
            for (String part : parts.subList(0, parts.size() - 1)) {
                assertThat(part.getBytes(StandardCharsets.UTF_8)).hasSizeBetween(1, ChatLimits.MAX_TEXT_BYTES);
                assertThat(TextParts.mayContinue(part)).isTrue();
                assertThat(part.length()).isLessThanOrEqualTo(TextParts.MAX_CHARACTERS);
            }
            // No character is split.
            for (String part : parts.subList(1, parts.size())) {
                assertThat(part)
                        .doesNotStartWith("\u0301")
                        .doesNotStartWith("\u200d")
                        .doesNotStartWith("\ud83c\udffd");
            }
        }
    }
}
