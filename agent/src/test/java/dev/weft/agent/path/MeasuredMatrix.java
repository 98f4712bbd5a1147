package dev.weft.agent.path;

import dev.weft.agent.world.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Which pairs {@code ./run bench matrix} has found direct with real agents and routers, as the manual records it. */
final class MeasuredMatrix {
    private static final Path PAGE = Path.of("../docs/6-understand/benches.md");

    private final List<List<String>> rows;

    MeasuredMatrix() {
        rows = lines().stream()
                .dropWhile(line -> !line.startsWith("| | public |"))
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> List.of(line.split(" *\\| *", 0)))
                .map(cells -> cells.subList(2, cells.size()))
                .toList();
    }

    private static List<String> lines() {
        try {
            return Files.readAllLines(PAGE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Kind> kinds() {
        return rows.get(0).stream().map(Kind::of).toList();
    }

    boolean isDirect(Kind newcomer, Kind resident) {
        return rows.get(2 + kinds().indexOf(newcomer))
                .get(kinds().indexOf(resident))
                .startsWith("D");
    }
}
