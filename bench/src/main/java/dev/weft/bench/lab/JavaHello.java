package dev.weft.bench.lab;

import dev.weft.bench.ProcessUse;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * A hello-world program that measures the cost of the JVM alone. The limits of commands are multiples of this cost, so
 * that they hold on any machine and under any load.
 */
final class JavaHello {
    private JavaHello() {}

    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        System.out.println("hello");
    }

    static List<String> command() {
        try {
            Path classes = Path.of(JavaHello.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            String java =
                    Path.of(System.getProperty("java.home"), "bin", "java").toString();
            return List.of(
                    java,
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-Xshare:auto",
                    "-cp",
                    classes.toString(),
                    JavaHello.class.getName());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Runs it once, and returns how long that took. */
    static double seconds() throws IOException, InterruptedException {
        long start = System.nanoTime();
        int exitCode = new ProcessBuilder(command())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start()
                .waitFor();
        double seconds = (System.nanoTime() - start) / 1e9;
        if (exitCode != 0) {
            throw new IllegalStateException("Java's hello ends with " + exitCode);
        }
        return seconds;
    }

    /** CPU time of all child processes that have exited. */
    static double cpuSecondsOfChildren() {
        long self = ProcessHandle.current().pid();
        return ProcessUse.cpuSecondsWithChildren(self) - ProcessUse.cpuSeconds(self);
    }
}
