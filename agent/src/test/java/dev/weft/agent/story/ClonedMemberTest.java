package dev.weft.agent.story;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.finding.Code;
import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.world.Kind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A machine is started from a copy of a member's state, while that member runs. */
@Stories
public class ClonedMemberTest {
    private static final Duration LIMIT = ofSeconds(90);

    /** The copy fetches the original's entries before it writes, so no fork gives it away. */
    @Test
    public void clonesAreReportedEverywhereAndOneCommandSeparatesThem(Stage stage) {
        List<Machine> pair = Mesh.of(stage, "owner", "original");
        Machine owner = pair.get(0);
        Machine original = pair.get(1);
        original.set(Fault.STOPPED, true);
        original.backUp();
        // A disk holds the name too, so the two differ only in their addresses.
        Machine clone = stage.machine("clone", Kind.PUBLIC).configure("name = \"original\"");
        clone.restoreFrom(original);
        original.start();
        Mesh.settle(stage, pair);
        Mesh.awaitPing(stage, owner, original, LIMIT);

        clone.start();
        for (Machine twin : List.of(original, clone)) {
            awaitWarning(stage, twin, "another machine runs with the keys of this one");
            assertThat(warnings(twin)).contains("weft join --new-identity").doesNotContain("firewall");
            assertThat(Mesh.findings(twin)).doesNotContain(Code.BEHIND_NAT.word());
            assertThat(Mesh.status(twin).node().observedEndpoints()).isEmpty();
        }
        awaitWarning(stage, owner, "two machines run with the keys of original");

        clone.configure();
        assertThat(clone.weft("join", "--new-identity", owner.weft("invite").strip()))
                .contains("Ready to join", "put aside");
        stage.await("its agent ends", LIMIT, () -> !clone.runs());
        clone.start();
        Mesh.settle(stage, List.of(owner, original, clone));
        Mesh.awaitPing(stage, clone, original, LIMIT);
        Mesh.awaitPing(stage, owner, original, LIMIT);
    }

    private static void awaitWarning(Stage stage, Machine machine, String text) {
        stage.within(LIMIT, () -> warnings(machine).contains(text));
        assertThat(warnings(machine)).contains(text);
    }

    private static String warnings(Machine machine) {
        return Mesh.status(machine).warnings().toString();
    }
}
