package dev.weft.bench.lab;

import dev.weft.bench.BenchCommand;
import dev.weft.bench.Figures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Base class for benches that run a mesh of configurable size. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs the command
abstract class MeshBench extends BenchCommand {
    private static final int MAX_NODES = 50;

    @Parameters(hidden = true, description = "An empty folder.")
    protected Path folder;

    @Option(names = "--nodes", defaultValue = "10", description = "Size of the mesh (default: ${DEFAULT-VALUE}).")
    protected int nodes;

    protected final Figures figures = new Figures();

    /** Runs the measurement and records the figures. */
    protected abstract void measure() throws IOException, InterruptedException;

    /** The settings of the measurement, other than the number of nodes. */
    protected abstract Map<String, Object> settings();

    @Override
    public final Integer call() throws IOException, InterruptedException {
        require(nodes >= 2 && nodes <= MAX_NODES, "--nodes takes 2 to " + MAX_NODES);
        measure();
        System.out.println();
        figures.table().forEach(System.out::println);
        Map<String, Object> about = new TreeMap<>(settings());
        about.put("nodes", nodes);
        return end(figures, about);
    }
}
