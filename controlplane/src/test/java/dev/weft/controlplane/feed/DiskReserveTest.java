package dev.weft.controlplane.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reserve must also occupy its space on a compressing file system. */
class DiskReserveTest {
    private final Path store;
    private final Path file;

    DiskReserveTest(@TempDir Path folder) {
        store = folder.resolve("ledger.db");
        file = folder.resolve("ledger.db.reserve");
    }

    @Test
    void reserveIsIncompressible() throws IOException {
        new DiskReserve(store).keep();
        assertThat(compressedBytes()).isGreaterThan(DiskReserve.BYTES * 99 / 100);
    }

    @Test
    void zeroFilledReserveIsReplacedAndAGoodOneIsKept() throws IOException {
        Files.write(file, new byte[DiskReserve.BYTES]);
        DiskReserve reserve = new DiskReserve(store);
        assertThat(reserve.isHeld()).isTrue();
        reserve.keep();
        assertThat(reserve.isHeld()).isTrue();
        assertThat(compressedBytes()).isGreaterThan(DiskReserve.BYTES * 99 / 100);

        Object before = Files.readAttributes(file, "unix:ino").get("ino");
        new DiskReserve(store).keep();
        assertThat(Files.readAttributes(file, "unix:ino").get("ino")).isEqualTo(before);
    }

    @Test
    void reserveIsGivenUpPieceByPieceAndMadeWholeAgain() {
        DiskReserve reserve = new DiskReserve(store);
        reserve.keep();

        assertThat(reserve.release()).isTrue();
        assertThat(file).hasSize(DiskReserve.BYTES - DiskReserve.PIECE_BYTES);
        assertThat(new DiskReserve(store).isHeld()).isFalse();
        reserve.keep();
        assertThat(file).hasSize(DiskReserve.BYTES);
    }

    private int compressedBytes() throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (DeflaterOutputStream stream = new DeflaterOutputStream(compressed)) {
            stream.write(Files.readAllBytes(file));
        }
        return compressed.size();
    }
}
