package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.StateOfVersion01;
import dev.weft.agent.testing.StoredStates;
import dev.weft.lab.process.LabTool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** node1 is upgraded from version 0.1 and keeps all its state. node2 is restored from a backup of version 0.8. */
@WithLab(nodes = 2, start = TestLab.Start.HOSTS)
@Timeout(120)
class OldStateLabTest {

    @FromLab
    private static Lab lab;

    @BeforeAll
    static void up() throws IOException {
        StateOfVersion01.copy("weft", lab.folder().node("node1").states());
        StateOfVersion01.copy("weft-chat", lab.folder().node("node1").chatState());
        LabTool.run(
                List.of(
                        "chown",
                        "-R",
                        Integer.toString(Chats.USER),
                        lab.folder().node("node1").chatState().toString()),
                "");
        lab.start(List.of(1));
        lab.startChats(List.of(1));
    }

    @Test
    void membersAddressesLedgerAndChatSurviveTheUpgrade() {
        String members = output("weft", "members");
        for (String member : StateOfVersion01.MEMBERS) {
            assertThat(members.replaceAll(" +", " "))
                    .contains(member.split(" ", 2)[0] + " ", " " + member.split(" ", 2)[1] + " ");
        }
        assertThat(output("weft", "ledger", "--json")).contains("founded the network lab");
        assertThat(output("weft-chat", "log")).contains("node2: hello from two", "node1: kept from before");
    }

    @Test
    void secondNetworkAndOldPathsKeepWorking() {
        assertThat(output("weft", "--instance", "lab", "whoami")).contains(StateOfVersion01.NETWORK_OF_INSTANCE_LAB);
        assertThat(output("weft", "--state", "/var/lib/weft", "--socket", "/run/weft/weft.sock", "status"))
                .contains("10.86.30.120");
        assertThat(lab.folder().node("node1").states().resolve("network.json")).doesNotExist();
        assertThat(Path.of(lab.folder().node("node1").state().toString(), "network.json"))
                .exists();
    }

    @Test
    void backupBringsBackItsChat() {
        Path backup = StoredStates.folder("0.8").resolve("backup.tar.gz").toAbsolutePath();

        LabTool.Outcome outcome = lab.attempt(2, List.of("sh", "-c", """
                weft restore "$0" --no-start --yes || exit
                weft-chat run --state /run/chat --keep-days 36500 >&2 &
                timeout 60 sh -c 'until weft-chat log --state /run/chat; do sleep 1; done'
                kill $!; wait""", backup.toString()));

        assertThat(outcome.output()).as(outcome.errors()).contains("to all from one", "to all from two");
    }

    private static String output(String... command) {
        LabTool.Outcome outcome = lab.attempt(1, List.of(command));
        assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
        return outcome.output();
    }
}
