package dev.weft.agent.fuzz;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The entry points for Jazzer, which finds them by their names, so that the build does not depend on it. */
public final class Fuzzing {
    private static @Nullable Parser parser;

    private Fuzzing() {}

    /** Writes each parser's seeds into a folder of its name, below the folder in the argument. */
    public static void main(String[] arguments) throws IOException {
        for (Parser each : Parser.values()) {
            Path folder = Files.createDirectories(Path.of(arguments[0], each.word()));
            List<byte[]> seeds = each.seeds();
            for (int i = 0; i < seeds.size(); i++) {
                Files.write(folder.resolve("seed-" + i), seeds.get(i));
            }
        }
    }

    /** Reading the seeds has the classes instrumented now, which would otherwise count as the first input's time. */
    public static void fuzzerInitialize(String[] arguments) {
        Parser named = Parser.named(arguments[0]);
        named.seeds().forEach(named::read);
        parser = named;
    }

    public static void fuzzerTestOneInput(byte[] input) {
        Objects.requireNonNull(parser).read(input);
    }
}
