package dev.weft.chat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.chat.browser.Browser;
import dev.weft.chat.cli.WeftChat;
import dev.weft.chat.cli.command.DaemonFile;
import dev.weft.chat.web.Await;
import dev.weft.controlplane.time.Moment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How the page shows expiry, a full disk and an interrupted file. */
@Tag("lab")
class PageHardshipsTest extends PageOfDaemon {
    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void end() {
        started.forEach(Process::destroyForcibly);
    }

    /** Runs the daemon's timers as after so many days of running. */
    private static void pass(TestDaemon daemon, int days) {
        long millis = Duration.ofDays(days).toMillis();
        daemon.ask(chat -> {
            chat.core().wake(new Moment(chat.now().millis() + millis, chat.now().wallMillis() + millis));
            return true;
        });
    }

    @Test
    void directMessageIsGivenUpAfterSevenDays() throws Exception {
        beta.stop();
        Await.until("the connection is gone", () -> !alpha.reaches(beta.chatId()));
        at(alpha).say("beta", "are you there?", "");
        open(alpha);
        pass(alpha, 8);
        browser.awaitText("#banners", "A message to beta could not be delivered.");
        browser.awaitText("#people", "1 message not delivered");
        browser.picture("expired-7-days-banner");
        browser.press(Browser.ALT, Browser.DOWN);
        browser.awaitText(".own .marks", "Not delivered: it expired before a receipt came");
        browser.awaitNoText("#banners", "could not be delivered");
        browser.picture("expired-7-days");
    }

    @Test
    void messagesAreGoneAfterThirtyDays() throws Exception {
        alpha.send("the first");
        beta.awaitTexts("the first");
        beta.stop();
        String old = at(alpha).say("", "an old question", "");
        at(alpha).say("", "the newest stays", old);
        open(alpha);
        browser.awaitText("#items", "an old question");
        pass(alpha, 31);
        browser.awaitNoText("#items", "an old question");
        assertThat(browser.text("#items"))
                .contains("(not available)", "the newest stays")
                .doesNotContain("the first");
        browser.picture("expired-30-days");
        alpha.stop();
        alpha.start();
        beta.start();
        open(beta);
        browser.awaitText(".gap", "nobody keeps them any more");
        browser.picture("expired-30-days-gap");
    }

    /**
     * Starts a third chat, with its state on a disk of its own, and opens its page. Returns where that disk is seen.
     */
    private Path openCramped() throws IOException {
        FakeMesh.Machine gamma = mesh.join("gamma");
        Path disk = Files.createDirectory(folder.resolve("disk"));
        Process process = new ProcessBuilder(
                        "unshare",
                        "--mount",
                        "sh",
                        "-c",
                        "mount -t tmpfs -o mode=0700,size=12m weft-test \"$0\" && exec \"$@\"",
                        disk.toString(),
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        WeftChat.class.getName(),
                        "run",
                        "--state=" + disk,
                        "--agent-socket=" + gamma.socket(),
                        "--port=" + gamma.port(),
                        "--http-port=0",
                        "--disk-free=2")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("gamma.log").toFile())
                .start();
        started.add(process);
        Path seen = Path.of("/proc/" + process.pid() + "/root" + disk);
        Await.until("it runs", () -> Files.exists(seen.resolve("daemon.json")));
        open(new DaemonFile(seen).read(), "group");
        browser.awaitText("#subtitle", "2 of 2 others online");
        return seen;
    }

    @Test
    void fullDiskRefusesAMessageKeepsItsTextAndRecovers() throws Exception {
        Path filler = openCramped().resolve("filler");
        alpha.send("before");
        browser.awaitText("#items", "before");
        Await.until("the page says that the disk is full", () -> {
            // A chat that starts anew frees its log, so the disk is filled again.
            assertThatThrownBy(() -> Files.write(
                            filler, new byte[12 << 20], StandardOpenOption.CREATE, StandardOpenOption.APPEND))
                    .hasMessageContaining("No space left");
            alpha.send("meanwhile");
            return browser.text("#banners").contains("The chat can neither send nor receive");
        });
        browser.type("into the void" + Browser.ENTER);
        browser.awaitText("#refused", "Not sent");
        assertThat(browser.text("#refused")).contains("full");
        assertThat(browser.text("#items")).contains("before");
        browser.picture("full-disk");
        Files.delete(filler);
        Await.until("the banner is gone", () -> !browser.text("#banners").contains("neither send nor receive"));
        browser.press(Browser.ENTER);
        Await.until("it arrives", () -> alpha.texts().contains("into the void"));
        browser.picture("full-disk-over");
    }

    @Test
    void interruptedFileShowsHowFarItCameAndGoesOn() throws Exception {
        Path filler = Files.write(openCramped().resolve("filler"), new byte[5_000_000]);
        beta.stop();
        at(alpha).say("", upload(alpha, "backup.tar", new byte[7_000_000]), "");
        browser.awaitText(".file.failed", "the disk is nearly full");
        browser.picture("file-full-disk");
        alpha.stop();
        Files.delete(filler);
        browser.click(".file .choice");
        browser.awaitText(".file.waiting", "waiting for a machine that has it");
        assertThat(browser.text(".file")).containsPattern("interrupted at [1-9][0-9]%");
        browser.picture("file-interrupted");
        alpha.start();
        browser.awaitText(".file.here", "Save");
    }
}
