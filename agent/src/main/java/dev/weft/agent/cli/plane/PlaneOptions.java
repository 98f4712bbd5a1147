package dev.weft.agent.cli.plane;

import dev.weft.agent.plane.PlaneRequestJson;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Options that select a control plane and supply any parameters missing from the settings. */
@SuppressWarnings("NullAway.Init") // picocli fills the annotated fields before it runs a command
final class PlaneOptions {
    @Parameters(paramLabel = "NAME", description = "gossip, coordinator or static.")
    private String name;

    @Option(
            names = "--coordinator",
            paramLabel = "HOST:PORT",
            description = "Where the coordinator is (default: as in the settings).")
    private @Nullable String coordinator;

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description =
                    "The coordinator's key, sha256//..., as 'weft coordinator' prints it (default: as in the settings).")
    private @Nullable String key;

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "The members file of a static plane (default: as in the settings).")
    private @Nullable Path file;

    PlaneRequestJson request(@Nullable Boolean all) {
        return new PlaneRequestJson(
                name,
                coordinator,
                key,
                file == null ? null : file.toAbsolutePath().toString(),
                all);
    }
}
