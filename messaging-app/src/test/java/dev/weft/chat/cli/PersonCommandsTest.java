package dev.weft.chat.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.chat.ChatAccess;
import dev.weft.chat.TestDaemon;
import dev.weft.chat.cli.command.DaemonFile;
import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.terminal.DaemonClient;
import dev.weft.chat.web.Await;
import dev.weft.program.json.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Commands that link a person's machines, list people and write to them. */
class PersonCommandsTest extends CommandRunning {
    private static void link(TestDaemon here, TestDaemon there, String name) {
        here.ask(chat -> link(chat, there, name));
    }

    private static boolean link(ChatAccess chat, TestDaemon there, String name) throws ChatRefusedException {
        chat.core().people().link(there.chatId(), name, chat.now());
        return true;
    }

    @Test
    void machineIsLinkedAndUnlinked() throws Exception {
        assertThat(done("person").output()).startsWith("no machine is linked to a person; ");
        assertThat(run("person", "link", "beta").errors())
                .isEqualTo("weft-chat: give the name of the person who uses both machines\n");
        assertThat(done("person", "link", "beta", "--name", "ann").output()).isEqualTo("""
                        others see this machine by its own name
                        beta has not confirmed the link yet: use 'weft-chat person link' there
                        """);
        link(beta, alpha, "");
        Await.until("both say so", () -> run("person").output().equals("ann (you): alpha, beta\n"));
        beta.send("from the other one");
        Await.until("it came", () -> run("log").output().contains("ann: from the other one"));
        assertThat(done("status").output()).as("nothing unread").doesNotContain("1 unread");
        JsonNode people = done("person", "--json").json().path("people");
        assertThat(people).hasSize(1);
        assertThat(people.at("/0/label").asString()).isEqualTo("ann");
        assertThat(people.at("/0/you").asBoolean()).isTrue();
        assertThat(done("members").output()).contains("ann (alpha)", "ann (beta)");
        assertThat(done("person", "unlink", "beta").output())
                .isEqualTo("others see this machine by its own name\nbeta asks to be linked with this machine as"
                        + " ann: if it is yours, 'weft-chat person link beta' confirms it\n");
        assertThat(done("log").output()).contains("beta: from the other one");
    }

    @Test
    void linkingMachinesKeepsTheDirectMessagesExchangedBefore() throws Exception {
        try (TestDaemon gamma = join("gamma")) {
            done("dm", "beta", "first");
            beta.awaitTexts("first");
            gamma.sendTo(alpha.chatId(), "second");
            alpha.awaitTexts("first", "second");
            link(beta, gamma, "ann");
            link(gamma, beta, "");
            Await.until("they are linked", () -> run("person").output().equals("ann: beta, gamma\n"));
            assertThat(done("log", "--with", "ann").output()).containsSubsequence("first", "second");

            JsonNode sent = done("dm", "--json", "ann", "third").json();
            assertThat(done("log", "--with", "ann").output()).containsSubsequence("first", "second", "third");
            assertThat(done("log", "--with", "ann", "--limit", "2").output())
                    .containsSubsequence("second", "third")
                    .doesNotContain("first");
            assertThat(done("status").output()).contains("1 unread");
            JsonNode unusedAnswer = new DaemonClient(new DaemonFile(state()).read())
                    .post(
                            "/v1/read",
                            Json.object()
                                    .put("upTo", sent.path("order").asString())
                                    .put("with", sent.at("/room/id").asString()));
            assertThat(done("status").output()).contains("0 unread");
        }
    }

    @Test
    void messageToAPersonReachesAllTheirMachines() throws Exception {
        try (TestDaemon gamma = join("gamma")) {
            link(beta, gamma, "ann");
            link(gamma, beta, "");
            Await.until("both say so", () -> run("person").output().equals("ann: beta, gamma\n"));
            assertThat(done("log", "--with", "ann").output()).isEmpty();
            JsonNode sent = done("dm", "--json", "@Ann", "lunch?").json();
            assertThat(sent.at("/room/with").asString()).isEqualTo("ann");
            beta.awaitTexts("lunch?");
            gamma.awaitTexts("lunch?");
            Await.until(
                    "both have it",
                    () -> run("log", "--with", "ann")
                            .output()
                            .contains("alpha (with ann): lunch?  [delivered to 2 of 2]"));
            assertThat(done("dm", "ann", "again").exitCode()).isZero();
            assertThat(done("room").output()).isEqualTo("with ann: alpha, ann (beta), ann (gamma)\n");
            assertThat(run("dm", "zeta", "hello").errors()).contains("there are: ann (beta), ann (gamma)");
            assertThat(done("dm", "--json", "beta", "only here")
                            .json()
                            .path("kind")
                            .asString())
                    .isEqualTo("direct");
        }
    }

    @Test
    void stateOptionMayPrecedeTheSubcommand() {
        Outcome outcome = Outcome.of(
                folder.resolve("elsewhere"),
                "",
                "person",
                "--state",
                state().toString(),
                "link",
                "beta",
                "--name",
                "ann");

        assertThat(outcome.output()).contains("beta has not confirmed the link yet");
    }
}
