package dev.weft.agent.rules.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.rules.Access;
import dev.weft.controlplane.rules.AccessDifference;
import dev.weft.controlplane.rules.Party;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What typed rules mean for the receivers that they do not name, and for ping. */
class DefaultsTest {
    private static final int LAPTOP = 3;
    private static final int SERVER = 4;
    private static final int NAS = 5;

    private final Team team = new Team();

    private String ports(int from, Party to) {
        return AccessDifference.text(new Access(team.mesh.view(), team.rulebook()).ports(team.mesh.id(from), to));
    }

    private String ports(int from, int to) {
        return ports(from, new Party.One(team.mesh.id(to)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        allow laptop to server port 22                                | 22      | none
        allow laptop to server port 22; default allow                 | 22      | all
        deny laptop to server                                         | none    | all
        default deny                                                  | none    | none
        allow all to service:chat                                     | none    | none
        allow laptop to all port ping                                 | ping    | ping
        allow laptop to server port ping; default allow               | ping    | all
        allow laptop to server port PING,22                           | 22,ping | none
        allow laptop to server; allow laptop to all port ping         | all     | ping
        allow laptop to all port 22,ping; deny laptop to nas port 22  | 22,ping | ping
        allow laptop to all port ping; deny laptop to nas             | ping    | none
        """)
    void theLaptopReaches(String lines, String server, String nas) {
        team.sign(1, lines.replace("; ", "\n"));

        assertThat(ports(LAPTOP, SERVER)).isEqualTo(server);
        assertThat(ports(LAPTOP, NAS)).isEqualTo(nas);
        assertThat(team.edit(1, team.export()).changesAnything()).isFalse();
    }

    @Test
    void routesAndExitsAreClosedToo() {
        team.mesh.route(NAS, Offer.EXIT);
        assertThat(ports(LAPTOP, new Party.Exit())).isEqualTo("all");

        team.sign(1, "allow laptop to server");

        assertThat(ports(LAPTOP, new Party.Exit())).isEqualTo("none");
    }

    @Test
    void aMachineThatJoinsLaterIsClosed() {
        team.sign(1, "allow laptop to server");

        assertThat(ports(LAPTOP, team.mesh.join("printer"))).isEqualTo("none");
    }

    @Test
    void pingPassesAVersionThatOpensAnyPort() {
        team.diverge("deny nas to laptop", "allow laptop to server port ping", "allow laptop to server port 22");

        assertThat(ports(LAPTOP, SERVER)).isEqualTo("ping");
    }

    @Test
    void aMergeKeepsTheDefaultThatOneSideHasChosen() {
        String line = "allow laptop to server\n";

        Versions.Named merged = team.diverge(
                line + "default allow", line + "default deny", "allow nas to server\n" + line + "default allow");

        assertThat(team.text(merged)).isEqualTo("allow nas to server\n" + line + "default deny\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        default allow; default deny               | delete one of them
        default open                              | write 'default deny' or 'default allow'
        default allow; allow all to service:chat  | no line closes the others
        deny laptop to server port ping           | ping works wherever a port is open
        expect laptop reaches server port ping    | ping works wherever a port is open
        allow all to service:chat port ping       | ping works wherever a port is open
        """)
    void isRefused(String lines, String reason) {
        assertThatThrownBy(() -> team.edit(1, lines.replace("; ", "\n"))).hasMessageContaining(reason);
    }
}
