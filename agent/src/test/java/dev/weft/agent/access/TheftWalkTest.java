package dev.weft.agent.access;

import dev.weft.agent.os.InMemory;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The {@link TheftWalk} in the world. */
@Tag("slow")
class TheftWalkTest {
    static LongStream seeds() {
        return TheftWalk.seeds("theft.seeds");
    }

    @ParameterizedTest(name = "-Dtheft.seed={0}")
    @MethodSource("seeds")
    void oneCommandLeavesTheNetworkAsIfTheThiefHadNeverActed(
            long seed, @TempDir(factory = InMemory.class) Path folder, @TempDir(factory = InMemory.class) Path twin) {
        try (Network network = TheftWalk.inWorld(folder, seed)) {
            System.out.println(TheftWalk.take(network, seed, false, twin));
        }
    }
}
