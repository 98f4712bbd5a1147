package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.browser.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Takes the README's picture of the map of real agents anew. */
@Tag("lab")
@EnabledIfSystemProperty(named = "manual.write", matches = "true", disabledReason = "it writes to the sources")
@Timeout(600)
class ReadmePictureLabTest {
    private static final int HOME = 2;
    private static final int OFFICE = 4;
    private static final int NAS = 6;

    @Test
    void theMapShowsMembersALanAnExitAndAPhone(@TempDir Path scratch) throws IOException {
        try (LivingNetwork network = new LivingNetwork("picture", NAS, scratch);
                Sites sites = new Sites(network)) {
            sites.lan(NAS, "192.168.1.20/24");
            sites.plug(HOME, NAS, "192.168.1.2/24");
            network.configure(1, "name = \"cloud\"");
            network.install(HOME, 1, false, "name = \"home\"");
            network.install(3, 1, false, "name = \"laptop\"");
            network.install(OFFICE, 1, false, "name = \"office\"");
            network.install(5, 1, false, "name = \"backup\"");
            sites.sh(HOME, "weft route add 192.168.1.0/24");
            sites.sh(OFFICE, "weft exit offer");
            network.settle(List.of(1, HOME, 3, OFFICE, 5));
            sites.sh(1, "weft route approve home 192.168.1.0/24");
            sites.sh(1, "weft guest add phone --output /run/phone.conf");

            ConsoleUser console = new ConsoleUser(network, 1, scratch);
            try (Browser browser = console.browser) {
                browser.window(1_280, 680, false);
                console.logIn();
                console.view("map");
                browser.awaitText(".map header", "10 direct. 5 of 5 members reported");
                assertThat(browser.text(".map")).contains("192.168.1.0/24", "Internet", "phone");
                Files.copy(
                        browser.picture("readme"),
                        Path.of("../docs/3-how-to/page.png"),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
