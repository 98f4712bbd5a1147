package dev.weft.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.browser.Browser;
import dev.weft.chat.web.Await;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page's search reaches every message, and shows what it found. */
@Tag("lab")
class PageSearchTest extends PageOfDaemon {
    @Test
    void olderResultsAreLoadedOnRequest() throws Exception {
        write(alpha, "backup", 120);
        open(alpha);
        search("backup");
        assertThat(browser.text("#found"))
                .contains("backup 120.", "Show older results")
                .doesNotContain("backup 70.");
        browser.click("#found .more");
        browser.awaitText("#found h2", "The newest 100 messages found");
        browser.picture("search-more");
        browser.click("#found .more");
        browser.awaitText("#found h2", "120 messages found");
        assertThat(browser.text("#found")).contains("backup 1.").doesNotContain("Show older results");
    }

    @Test
    void attachmentIsFoundByItsNameAlone() throws Exception {
        at(alpha).say("", upload(alpha, "plan.pdf", new byte[] {1}), "");
        open(alpha);
        search("plan");
        assertThat(browser.text("#found")).contains("plan.pdf");
        for (String word : List.of("weft", "file")) {
            browser.press(Browser.ESCAPE);
            search(word);
            assertThat(browser.text("#found h2")).startsWith("Nothing found");
        }
    }

    @Test
    void hitDeepInATextIsShownInTheResultAndInTheConversation() throws Exception {
        at(alpha).say("", "hay\n".repeat(150) + "a needle\n" + "hay\n".repeat(20), "");
        write(alpha, "later", 30);
        open(alpha);
        search("needle");
        assertThat(browser.run("const bottom = (part) => document.querySelector(part).getBoundingClientRect().bottom;"
                                + " return bottom('.result mark') <= bottom('.result')")
                        .asBoolean())
                .as("the hit is inside its result")
                .isTrue();
        browser.picture("search-deep");
        browser.click(".result");
        Await.until("the hit is in view", () -> isInView("needle"));
        browser.picture("search-deep-opened");
    }
}
