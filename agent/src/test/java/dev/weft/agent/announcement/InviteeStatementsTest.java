package dev.weft.agent.announcement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.testing.MadeUpMesh;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Invitees;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InviteeStatementsTest {
    private final MadeUpMesh mesh = new MadeUpMesh("home", "cloud", Instant.parse("2026-01-01T00:00:00Z"));
    private final InviteeStatements statements = new InviteeStatements(0);
    private long millis;

    @Test
    void lastingInviteesAreListedOnceAndWithPauses() {
        int nas = mesh.join("nas");
        mesh.join("runner", new JoinTerms(List.of(), 600));
        assertThat(statedAfter(InviteeStatements.PAUSE_MILLIS - 1)).isEmpty();
        assertThat(statedAfter(1)).containsExactly(mesh.id(nas));

        int laptop = mesh.join("laptop");
        assertThat(statedAfter(InviteeStatements.PAUSE_MILLIS - 1)).isEmpty();
        assertThat(statedAfter(1)).containsExactly(mesh.id(nas), mesh.id(laptop));
        assertThat(statedAfter(InviteeStatements.PAUSE_MILLIS)).isEmpty();
    }

    @Test
    void memberBeyondTheLimitGetsThePlaceOfOneThatLeaves() {
        int most = InviteeStatements.MAX_STATEMENTS * Invitees.MAX_PER_STATEMENT;
        int[] listed =
                IntStream.range(0, most).map(at -> mesh.join("node" + at)).toArray();
        assertThat(statedAfter(InviteeStatements.PAUSE_MILLIS)).hasSize(most).doesNotHaveDuplicates();
        int further = mesh.join("further");
        assertThat(statedAfter(InviteeStatements.PAUSE_MILLIS)).isEmpty();

        mesh.leave(listed[0]);

        assertThat(statedAfter(1))
                .hasSize(Invitees.MAX_PER_STATEMENT)
                .contains(mesh.id(further))
                .doesNotContain(mesh.id(listed[0]));
    }

    private List<NodeId> statedAfter(long laterMillis) {
        millis += laterMillis;
        Map<String, List<NodeId>> due = statements.due(mesh.id(1), mesh.view(), millis);
        due.forEach((key, members) -> mesh.state(1, Invitees.TOPIC, key, members));
        return due.values().stream().flatMap(List::stream).toList();
    }
}
