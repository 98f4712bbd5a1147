package dev.weft.agent.metrics;

import dev.weft.controlplane.metrics.MetricsText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The disk that holds keys and ledger. */
public final class DiskMetrics {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMetrics.class);

    private DiskMetrics() {}

    public static void write(MetricsText text, Path stateFolder) {
        try {
            text.gauge("weft_state_available_bytes", "Room left on the disk that holds keys and ledger.", (double)
                    Files.getFileStore(stateFolder).getUsableSpace());
        } catch (IOException e) {
            LOG.debug("cannot read the disk usage of {}", stateFolder, e);
        }
    }
}
