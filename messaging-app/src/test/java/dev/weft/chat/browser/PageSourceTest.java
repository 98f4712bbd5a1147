package dev.weft.chat.browser;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageSourceTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "element.innerHTML = text",
                "<p onclick=\"x()\">",
                "<p style=\"color: red\">",
                "import x from 'https://example.org/x.js'",
                "<img src=\"//example.org/x.png\">",
            })
    void anOffenceIsFound(String source) {
        assertThat(PageSource.offences(source)).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"element.textContent = text", "<script type=\"module\" src=\"/assets/app.js\"></script>"})
    void harmlessSourceHasNoOffences(String source) {
        assertThat(PageSource.offences(source)).isEmpty();
    }
}
