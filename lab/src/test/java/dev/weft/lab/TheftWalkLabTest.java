package dev.weft.lab;

import dev.weft.agent.access.Machines;
import dev.weft.agent.access.Network;
import dev.weft.agent.access.TheftWalk;
import dev.weft.controlplane.EarlierVersion;
import dev.weft.controlplane.LongForm;
import dev.weft.lab.process.Launcher;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The {@link TheftWalk} on real agents, of which one honest owner runs the previous version. */
@Tag("lab")
@LongForm
class TheftWalkLabTest {
    static LongStream seeds() {
        return TheftWalk.seeds("lab.theftSeeds");
    }

    @ParameterizedTest(name = "-Dtheft.seed={0}")
    @MethodSource("seeds")
    @Timeout(1_800)
    void oneCommandEndsATheftBesideAnOlderOwner(long seed, @TempDir Path scratch, @TempDir Path twin) {
        Launcher previous = new Launcher(EarlierVersion.previous());
        LabStage stage = new LabStage("theft", TheftWalk.MAX_DEVICES, scratch);
        stage.launchers.put(Machines.ROUTER, previous);
        try (Network network = new Network(new Machines(stage))) {
            Figures.report(TheftWalk.take(network, seed, true, twin));
        }
    }
}
