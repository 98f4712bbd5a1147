package dev.weft.agent.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the previous version offered to users and programs. The files come from that version, so do not edit them: its
 * {@code openapi.json} without the prose, the output of its {@code weft config}, and its metrics and command lines as
 * the tests that compare them list them.
 */
public final class PreviousOffer {
    /** Separates a feature from an input that it requires. */
    public static final String NEEDS = " needs ";

    /** What is gone on purpose, with all that it had. Each needs a step under "Upgrading" in the changelog. */
    private static final List<String> BREAKS =
            List.of("POST /v1/previews", "POST /v1/revocations/preview", "readableRelays", "strictDns");

    private static final Path FOLDER = Path.of("../agent/src/test/resources/dev/weft/agent/offer-0.8");

    private PreviousOffer() {}

    public static String read(String name) throws IOException {
        return Files.readString(FOLDER.resolve(name));
    }

    /** Both have one feature in each element. */
    public static void assertKept(Collection<String> before, Collection<String> now) {
        Set<String> gone = new TreeSet<>(before);
        gone.removeIf(line ->
                line.contains(NEEDS) || BREAKS.stream().anyMatch(broken -> (line + " ").startsWith(broken + " ")));
        assertThat(gone).hasSizeGreaterThan(20);
        gone.removeAll(now);
        Set<String> needed = new TreeSet<>(now);
        needed.removeIf(line -> !line.contains(NEEDS) || !before.contains(line.substring(0, line.indexOf(NEEDS))));
        needed.removeAll(before);

        assertThat(gone).as("offered by the previous version, and not now").isEmpty();
        assertThat(needed).as("not needed by the previous version").isEmpty();
    }
}
