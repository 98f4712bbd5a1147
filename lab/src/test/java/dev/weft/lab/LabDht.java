package dev.weft.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Prerequisite;
import dev.weft.lab.network.Namespaces;
import dev.weft.lab.process.LogTail;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * A DHT on the bridge of any lab: ten nodes of libtorrent, four of WebTorrent, four silent ones and four liars. It
 * needs no host of the lab, takes the addresses 198.18.0.200 to 198.18.0.224, and has no way out.
 */
final class LabDht implements AutoCloseable {
    static final int PORT = 6881;
    /** A node of libtorrent. */
    static final String BOOTSTRAP = "198.18.0.200:" + PORT;

    // The nodes' addresses, as ranges for nftables.
    static final String ALL = "198.18.0.200-198.18.0.224";
    static final String LIBTORRENT = "198.18.0.200-198.18.0.209";
    static final String WEBTORRENT = "198.18.0.210-198.18.0.213";

    private final Process nodes;

    /** Returns once the nodes know each other. */
    LabDht(Lab lab) throws IOException {
        Prerequisite.require(
                Files.exists(Path.of("../target/dht-programs/installed")), "libtorrent and bittorrent-dht");
        Path log = lab.folder().path().resolve("dht.log");
        nodes = new ProcessBuilder(Namespaces.inNetwork(
                        Objects.requireNonNull(lab.state().switchHost()),
                        List.of("/usr/bin/python3", "src/test/dht/nodes.py", "br0")))
                .redirectError(log.toFile())
                .start();
        assertThat(nodes.inputReader(StandardCharsets.UTF_8).readLine())
                .as(() -> LogTail.of(log))
                .isEqualTo("ready");
    }

    @Override
    public void close() {
        nodes.destroyForcibly().onExit().join();
    }
}
