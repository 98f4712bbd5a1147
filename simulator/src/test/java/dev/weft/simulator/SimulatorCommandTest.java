package dev.weft.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.simulator.mesh.SeedRunner;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class SimulatorCommandTest {
    private final StringWriter output = new StringWriter();

    private int run(String arguments) {
        PrintWriter writer = new PrintWriter(output);
        return Simulator.commandLine().setOut(writer).setErr(writer).execute(arguments.split(" ", -1));
    }

    @Test
    void commandPrintsTheTraceOfEachSeedInOrder() {
        assertThat(run("mesh --seed 2 --seeds 2 --traces")).isZero();
        assertThat(output)
                .hasToString("2 %016x%n3 %016x%n"
                        .formatted(SeedRunner.run(2).trace(), SeedRunner.run(3).trace()));
    }

    @Test
    void commandPrintsASummary() {
        assertThat(run("chat --seed 2 --seeds 2")).isZero();
        assertThat(output.toString()).startsWith("2 seeds");
    }

    @ParameterizedTest
    @CsvSource({"mesh --seeds 0, between 1 and", "chat --seeds 2 --verbose, leave out --seeds", "mash, mash"})
    void wrongUsageNamesTheCause(String arguments, String cause) {
        assertThat(run(arguments)).isEqualTo(2);
        assertThat(output.toString()).contains(cause);
    }
}
