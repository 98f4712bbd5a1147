package dev.weft.agent.announcement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.routing.ForwardingFaults;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FaultStatementsTest {
    private static final ForwardingFaults BLOCKED = new ForwardingFaults(Map.of("exit4", "filter"));

    @Test
    void flappingFaultStaysStatedUntilTheHourIsOver() {
        FaultStatements statements = new FaultStatements();
        for (int second = 0; second < FaultStatements.MAX_PER_HOUR; second++) {
            assertThat(statements.mayState(BLOCKED, ForwardingFaults.NONE, second))
                    .isTrue();
        }

        assertThat(statements.mayState(ForwardingFaults.NONE, BLOCKED, 100)).isTrue();
        assertThat(statements.mayState(BLOCKED, ForwardingFaults.NONE, 100)).isFalse();
        assertThat(statements.mayState(BLOCKED, ForwardingFaults.NONE, 3_600)).isTrue();
    }
}
