package dev.weft.simulator.planted;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** Compiles a source file with one line replaced, and runs seeds against it in a class loader of its own. */
public final class PlantedSource {

    private PlantedSource() {}

    /**
     * Compiles the changed source into a folder.
     *
     * @param source the file
     * @param line the text to replace, which must occur exactly once
     * @param bug the replacement
     */
    private static void compile(Path folder, Path source, String line, String bug) throws IOException {
        String text = Files.readString(source);
        assertThat(text).as("the source of the planted bug").containsOnlyOnce(line);
        Path changed = folder.resolve("source").resolve(source.getFileName());
        Path unused = Files.createDirectories(changed.getParent());
        unused = Files.writeString(changed, text.replace(line, bug));
        Path classes = Files.createDirectories(folder.resolve("classes"));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        int result = compiler.run(
                null,
                null,
                null,
                "-proc:none",
                "-nowarn",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                classes.toString(),
                changed.toString());
        assertThat(result).as("compiling the planted bug").isZero();
    }

    /**
     * Runs seeds against the classes compiled into the folder.
     *
     * @param seedRunner has {@code public static String anyFinding(long firstSeed, int seeds)}
     * @return the first failure found, if any
     */
    public static Optional<String> runSeeds(Path folder, Class<?> seedRunner, int seeds) throws Exception {
        try (Isolated loader = Isolated.over(folder.resolve("classes"))) {
            Class<?> runner = loader.loadClass(seedRunner.getName());
            Object finding =
                    runner.getMethod("anyFinding", long.class, int.class).invoke(null, 1L, seeds);
            return Optional.ofNullable((String) finding);
        }
    }

    /**
     * Asserts that the seeds find a bug.
     *
     * @param folder an empty folder
     */
    public static void assertFound(Path folder, Bug bug, int maxSeeds) throws Exception {
        compile(folder, bug.source(), bug.line(), bug.bug());
        Optional<String> finding = runSeeds(folder, bug.runner(), maxSeeds);
        assertThat(finding).as("what the simulator says when " + bug.name()).isPresent();
        System.out.println("planted: " + bug.name() + "\n  found: "
                + finding.orElseThrow().lines().findFirst().orElse(""));
    }

    /**
     * A bug to plant.
     *
     * @param source the file
     * @param line the text to replace
     * @param bug the replacement
     * @param runner runs the seeds
     */
    public record Bug(String name, Path source, String line, String bug, Class<?> runner) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** Reloads all Weft classes, preferring the changed ones. */
    private static final class Isolated extends URLClassLoader {
        private Isolated(URL[] urls) {
            super(urls, PlantedSource.class.getClassLoader());
        }

        static Isolated over(Path changed) throws MalformedURLException {
            List<URL> urls = new ArrayList<>();
            urls.add(changed.toUri().toURL());
            for (String element : System.getProperty("java.class.path").split(java.io.File.pathSeparator, -1)) {
                urls.add(Path.of(element).toUri().toURL());
            }
            return new Isolated(urls.toArray(URL[]::new));
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                if (loaded == null && name.startsWith("dev.weft.")) {
                    loaded = findClass(name);
                }
                return loaded == null ? super.loadClass(name, resolve) : loaded;
            }
        }
    }
}
