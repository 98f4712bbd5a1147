package dev.weft.chat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.FakeMesh;
import dev.weft.chat.TestDaemon;
import dev.weft.chat.web.Await;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Ambiguous names and departed machines: no private text goes astray, and no undeliverable one is accepted. */
@Timeout(120)
@Tag("slow")
class WhoIsMeantTest {
    @TempDir
    Path folder;

    private FakeMesh mesh;
    private Shell alpha;
    private TestDaemon first;
    private TestDaemon second;

    @BeforeEach
    void start() {
        mesh = new FakeMesh(folder);
        alpha = new Shell(mesh, folder, "alpha");
        first = TestDaemon.on(mesh.join("vm"), folder);
        second = TestDaemon.on(mesh.join("vm"), folder);
        alpha.daemon.awaitConnection(first);
        alpha.daemon.awaitConnection(second);
    }

    @AfterEach
    void stop() {
        alpha.close();
        first.close();
        second.close();
        mesh.close();
    }

    @Test
    void ambiguousNameIsRefused() {
        // As the agent calls them in the hosts file: the name, and the beginning of the machine's id.
        String one = "vm-" + first.member().shortText();
        String other = "vm-" + second.member().shortText();
        for (String[] command : new String[][] {{"dm", "vm", "psst"}, {"log", "--with", "vm"}}) {
            Outcome outcome = alpha.run(command);
            assertThat(outcome.exitCode()).isEqualTo(1);
            assertThat(outcome.errors()).contains("2 machines are called 'vm': which one?", one, other);
        }
        alpha.done("dm", other, "psst");
        second.awaitTexts("psst");
        assertThat(first.texts()).isEmpty();
        assertThat(alpha.done("members")).contains(one + " ", other + " ");
        assertThat(alpha.done("log", "--with", other)).contains("alpha → " + other + ": psst");
        assertThat(alpha.done("log", "--with", one)).isEmpty();
    }

    @Test
    void revokedMemberFreesItsNameAndReceivesNothing() {
        first.becomes("revoked", "admin threw it out");
        Await.until("it is known", () -> alpha.done("members").contains("removed"));
        alpha.done("dm", "vm", "to who is left");
        second.awaitTexts("to who is left");
        Outcome outcome = alpha.run("dm", "vm-" + first.member().shortText(), "in vain");
        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.errors()).contains("nothing can be delivered to vm", "removed from the network");
    }

    @Test
    void statusReportsAnUndeliverableMessage() {
        second.close();
        Await.until("it is away", () -> alpha.done("status").contains("online     1 of 2 others"));
        String name = "vm-" + second.member().shortText();
        alpha.done("dm", name, "psst");
        assertThat(alpha.done("status")).contains("1 queued").doesNotContain("could not be delivered");
        second.becomes("left", "it left for good");
        Await.until(
                () -> "it is said: " + alpha.done("status"),
                () -> alpha.done("status").contains("A message to " + name + " could not be delivered."));
    }

    @Test
    void machineThatLeftCannotSend() {
        alpha.daemon.becomes("left", "it left for good");
        Await.until(
                () -> "it is said: " + alpha.done("status"),
                () -> alpha.done("status").contains("This machine left the network."));
        for (String[] command :
                new String[][] {{"send", "hello"}, {"dm", "vm-" + first.member().shortText(), "hello"}}) {
            Outcome outcome = alpha.run(command);
            assertThat(outcome.exitCode()).isEqualTo(1);
            assertThat(outcome.errors()).contains("this machine left the network, so nothing that is written here");
        }
    }
}
