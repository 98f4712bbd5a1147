package dev.weft.controlplane.detector;

import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Members for tests of probe target selection. */
final class Rings {
    private Rings() {}

    /** Returns {@code count} random ids, sorted. */
    static List<NodeId> ring(Random random, int count) {
        return Stream.generate(() -> new NodeId(random.nextLong(), random.nextLong()))
                .limit(count)
                .sorted()
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
