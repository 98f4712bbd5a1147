package dev.weft.controlplane.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileTest {
    private static final byte[] NEW = "new".getBytes(StandardCharsets.UTF_8);

    private final Path folder;
    private final Path file;

    AtomicFileTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        file = Files.writeString(folder.resolve("file"), "old and longer");
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @Test
    void aDraftIsPrivateFromTheStartAndChangesNothingUntilItIsPutInPlace() throws IOException {
        try (AtomicFile next = AtomicFile.beside(file)) {
            assertThat(mode(next.draft())).isEqualTo("rw-------");
            next.write(NEW);
        }
        assertThat(file).hasContent("old and longer");
        assertThat(folder.toFile().list()).containsExactly("file");
    }

    @Test
    void aFailedRenameLeavesNoDraft() throws IOException {
        Path inTheWay = Files.createDirectory(folder.resolve("folder"));
        assertThatIOException().isThrownBy(() -> AtomicFile.writePrivate(inTheWay, NEW));
        assertThatIOException().isThrownBy(() -> AtomicFile.rewrite(inTheWay, NEW));
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("file", "folder");
    }

    @Test
    void rewritingKeepsTheLinkAndTheModeAndANewFileIsForEverybody() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        Path link = Files.createSymbolicLink(folder.resolve("link"), file);
        AtomicFile.rewrite(link, NEW);
        assertThat(link).isSymbolicLink();
        assertThat(file).hasContent("new");
        assertThat(mode(file)).isEqualTo("rw-r-----");

        AtomicFile.rewrite(folder.resolve("other"), NEW);
        assertThat(mode(folder.resolve("other"))).isEqualTo("rw-r--r--");
    }

    @Test
    void aDraftLocksOthersOutUntilItIsInPlace() throws IOException {
        Path lock = folder.resolve("lock");
        try (AtomicFile next = AtomicFile.at(lock)) {
            assertThatIOException().isThrownBy(() -> AtomicFile.at(lock));
            next.replace(file);
            Files.writeString(lock, "another writer's");
        }
        assertThat(lock).hasContent("another writer's");
    }
}
