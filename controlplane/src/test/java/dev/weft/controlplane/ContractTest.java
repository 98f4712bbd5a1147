package dev.weft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/**
 * Third-party control planes and programs written for version 0.1 keep working. {@code types.txt} is the output of
 * {@link PublicType} in that version, for all types of this package and those that they name; {@code elsewhere.jar} was
 * compiled against it from the sources beside it. Neither is ever changed.
 */
class ContractTest {
    private static final Path VERSION_01 = Path.of("src/test/resources/dev/weft/controlplane/contract-0.1");

    private final SortedSet<String> before = new TreeSet<>();
    private final SortedSet<String> now = new TreeSet<>();

    ContractTest() throws IOException, ClassNotFoundException {
        for (String line : Files.readAllLines(VERSION_01.resolve("types.txt"), StandardCharsets.UTF_8)) {
            if (line.startsWith("type ")) {
                now.addAll(PublicType.lines(Class.forName(line.substring("type ".length()))));
            } else {
                before.add(line);
            }
        }
    }

    @Test
    void promisedApiIsStillPresent() {
        SortedSet<String> gone = new TreeSet<>(before);
        gone.removeIf(line -> line.startsWith(PublicType.TO_IMPLEMENT));
        assertThat(gone).hasSizeGreaterThan(250);
        gone.removeAll(now);

        assertThat(gone).as("no longer there").isEmpty();
    }

    @Test
    void implementersNeedNoNewMethods() {
        SortedSet<String> more = new TreeSet<>(now);
        more.removeIf(line -> !line.startsWith(PublicType.TO_IMPLEMENT));
        assertThat(more).isNotEmpty();
        more.removeAll(before);

        assertThat(more).as("without a default").isEmpty();
    }

    @Test
    @SuppressWarnings("unchecked")
    void programCompiledAgainstVersion01StillRuns() throws Exception {
        URL[] program = {VERSION_01.resolve("elsewhere.jar").toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(program, ContractTest.class.getClassLoader())) {
            Object caller =
                    loader.loadClass("elsewhere.Caller").getConstructor().newInstance();

            List<String> lines = ((Callable<List<String>>) caller).call();

            assertThat(lines).isEqualTo(Files.readAllLines(VERSION_01.resolve("elsewhere.txt")));
        }
    }
}
