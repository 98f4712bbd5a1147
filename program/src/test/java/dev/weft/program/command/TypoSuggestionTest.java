package dev.weft.program.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TypoSuggestionTest {
    @Test
    void onlySimilarWordsAreSuggested() {
        List<String> words = List.of("status", "members", "revoke", "init", "leave");

        assertThat(TypoSuggestion.of("statsu", words)).contains("status");
        assertThat(TypoSuggestion.of("Member", words)).contains("members");
        assertThat(TypoSuggestion.of("restart", words)).isEmpty();
        assertThat(TypoSuggestion.of("x", words)).isEmpty();
    }
}
