package dev.weft.agent.os.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.testing.FakeKernel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FilterTablesTest {
    private static final String NAME = "weft_wg0";
    private static final String TABLE = "table inet weft_wg0 {\n  chain refused {\n  }\n}\n";

    private final FakeKernel kernel = new FakeKernel();
    private final List<String> inputs = new ArrayList<>();

    /** How often somebody else changes the table right after a write, and whether during the next listing. */
    private int intrusions;

    private boolean intrudesWhileListing;

    private final FilterTables tables = new FilterTables(
            new CommandRunner() {
                @Override
                public String run(List<String> command, String input) {
                    inputs.add(input);
                    if (command.contains("list") && intrudesWhileListing) {
                        intrudesWhileListing = false;
                        kernel.type("nft flush table inet " + NAME);
                    }
                    String output = kernel.run(command, input);
                    if (input.contains(TABLE) && intrusions-- > 0) {
                        kernel.type("nft flush table inet " + NAME);
                    }
                    return output;
                }

                @Override
                public boolean has(String program) {
                    return true;
                }
            },
            kernel);

    private void write() {
        tables.write(Map.of(NAME, TABLE), "", Set.of());
    }

    @Test
    void unchangedTableIsListedOnce() {
        write();

        assertThat(tables.read()).isEqualTo(Map.of(NAME, TABLE)).isEqualTo(tables.read());
        assertThat(inputs).hasSize(2);
    }

    @Test
    void tableOfAnEarlierRunIsFoundWithoutAProcess() {
        kernel.type("nft " + TABLE);

        assertThat(tables.read()).isEqualTo(Map.of(NAME, FilterTables.UNKNOWN));
        assertThat(inputs).isEmpty();
    }

    @Test
    void changeToAnotherTableLeavesThisOneKnown() {
        write();
        tables.write(Map.of("weft_wg0.relay", "table inet weft_wg0.relay {\n}\n"), "", Set.of());
        tables.read();
        kernel.type("nft table inet firewall {\n}");

        assertThat(tables.read()).containsEntry(NAME, TABLE);
    }

    /** The kernel may judge a packet by the old rules with maps that are empty already. */
    @Test
    void replacingATableResetsNoConnection() {
        write();
        write();

        assertThat(inputs).hasSize(3);
        assertThat(inputs.get(1)).endsWith("flush chain inet weft_wg0 refused\nadd rule inet weft_wg0 refused drop\n");
        assertThat(tables.read()).containsEntry(NAME, TABLE);
    }

    @Test
    void externalChangeRightAfterAWriteIsOverwritten() {
        intrusions = 1;
        write();

        assertThat(kernel.table(NAME)).isEqualTo(TABLE);
        assertThat(tables.read()).containsEntry(NAME, TABLE);
    }

    @Test
    void externalChangeDuringTheListingDoesNotBecomeTheBaseline() {
        write();
        intrudesWhileListing = true;
        tables.read();

        assertThat(tables.read()).containsEntry(NAME, FilterTables.UNKNOWN);
    }

    @Test
    void endlessExternalChangesLeaveTheTableUnknown() {
        intrusions = 100;
        write();

        assertThat(tables.read()).containsEntry(NAME, FilterTables.UNKNOWN);
    }
}
