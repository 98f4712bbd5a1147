package dev.weft.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.finding.Code;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.chat.browser.Browser;
import dev.weft.controlplane.LongForm;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The manual as this machine's Sphinx and theme write it. {@code -Dweft.manual=FOLDER} tries one written elsewhere. */
@Tag("lab")
@LongForm
class ManualInBrowserTest extends PageInBrowser {
    private static final long WRITE_SECONDS = 600;

    @BeforeAll
    @Timeout(WRITE_SECONDS)
    static void writeManual() {
        if (ManualFiles.firstPage().isEmpty()) {
            // Only the distribution's Python sees its Sphinx.
            ProcessRunner.local()
                    .withFolders(List.of(Path.of("/usr/bin")))
                    .withTimeLimit(WRITE_SECONDS * 1_000)
                    .run(List.of("python3", "-B", "../packaging/manual/build.py", "..", folder.toString()));
            System.setProperty(ManualFiles.PROPERTY, folder.resolve("html").toString());
        }
    }

    @AfterAll
    static void forgetManual() {
        System.clearProperty(ManualFiles.PROPERTY);
    }

    @Test
    void worksAsFiles() {
        read(ManualFiles.firstPage().orElseThrow().toUri());
    }

    @Test
    void worksUnderTheAgentsPolicy() {
        read(URI.create(url).resolve("/manual/index.html"));
    }

    @Test
    void eachFindingsLinkLeadsToItsEntry() {
        browser.open(URI.create(url)
                .resolve("/manual/4-troubleshoot/troubleshooting.html")
                .toString());
        assertThat(Code.values()).allMatch(code -> browser.count("article #" + code.word()) == 1);
    }

    private static void read(URI firstPage) {
        browser.open(firstPage.toString());
        assertThat(browser.count("html.no-js"))
                .as("the mark that the theme's script removes")
                .isZero();
        browser.click("input.sidebar-search");
        browser.type("revoke" + Browser.ENTER);
        browser.awaitText("#search-results", "Search finished");
        browser.click("#search-results li a");
        browser.awaitText("article", "revoke");
        assertThat(browser.console()).isEmpty();
    }
}
