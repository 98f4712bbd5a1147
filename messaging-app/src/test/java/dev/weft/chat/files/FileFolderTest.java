package dev.weft.chat.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.chat.conversation.FileId;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files arrive in pieces, and count only once they are complete and verified. */
class FileFolderTest {
    private static final byte[] CONTENT = {1, 2, 3, 4, 5};

    @TempDir
    Path folder;

    @Test
    void storedFileCanBeReadInPieces() throws IOException {
        FileFolder files = new FileFolder(folder.resolve("files"), 0);
        assertThat(files.list()).isEmpty();
        FileFolder.Found taken = files.take(new ByteArrayInputStream(CONTENT));
        assertThat(taken.bytes()).isEqualTo(5);
        assertThat(files.read(taken.file(), 3, 2)).containsExactly(4, 5);
        assertThatThrownBy(() -> files.read(taken.file(), 3, 3)).hasMessageContaining("shorter");
        assertThat(files.list()).containsExactly(taken);
        files.remove(taken.file());
        assertThat(files.list()).isEmpty();
    }

    @Test
    void downloadIsKeptOnlyIfItsHashMatches() throws IOException {
        FileId id = new FileFolder(folder.resolve("other"), 0)
                .take(new ByteArrayInputStream(CONTENT))
                .file();
        FileFolder files = new FileFolder(folder.resolve("files"), 0);
        files.write(id, 0, new byte[] {1, 2, 9});
        assertThat(files.list()).containsExactly(new FileFolder.Found(id, 3, false));
        assertThat(files.check(id)).isFalse();
        assertThat(files.bytes(id)).isZero();
        files.write(id, 0, new byte[] {1, 2, 3});
        files.write(id, 3, new byte[] {4, 5});
        assertThat(files.check(id)).isTrue();
        assertThat(files.path(id)).hasBinaryContent(CONTENT);
    }

    @Test
    void nearlyFullDiskRefusesWritesAndLeftoversAreDeleted() throws IOException {
        FileFolder files = new FileFolder(folder, Long.MAX_VALUE / 2);
        FileId id = new FileId("0".repeat(64));
        assertThatThrownBy(() -> files.write(id, 0, CONTENT)).hasMessageContaining("the disk is nearly full");
        assertThatThrownBy(() -> files.take(new ByteArrayInputStream(CONTENT))).hasMessageContaining("nearly full");
        Files.writeString(folder.resolve("taken-1"), "left by a daemon that was killed");
        assertThat(files.list()).isEmpty();
        assertThat(folder).isEmptyDirectory();
    }
}
