package dev.weft.agent.os;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.ReadOnlyMappings.Range;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadOnlyMappingsTest {
    private static final Path SMAPS = Path.of("/proc/self/smaps");

    /** Stays mapped until the process ends, as Java's own archives do. */
    private static @Nullable ByteBuffer mapped;

    private static List<Range> unchanged(String head, int ownKilobytes) throws IOException {
        return unchanged(head, ownKilobytes, 0);
    }

    private static List<Range> unchanged(String head, int ownKilobytes, int swappedKilobytes) throws IOException {
        String smaps = "%s\nSize:  64 kB\nAnonymous:    %d kB\nSwap:    %d kB\nSwapPss:    0 kB\nVmFlags: rd mr\n"
                .formatted(head, ownKilobytes, swappedKilobytes);
        return ReadOnlyMappings.unchanged(new BufferedReader(new StringReader(smaps)));
    }

    @Test
    void whatWasWrittenAndSwappedOutStays() throws IOException {
        assertThat(unchanged("7f00-7f10 r--p 00000000 fe:00 12 /usr/lib/jvm/lib/server/libjvm.so", 0, 20))
                .isEmpty();
    }

    @Test
    void whatWasNeverWrittenCanGo() throws IOException {
        assertThat(unchanged("7f00-7f10 r--s 00000000 fe:00 12 /usr/lib/jvm/lib/modules", 0))
                .hasSize(1);
        assertThat(unchanged("8012ca000-802f27000 r--p 012cb000 fe:00 55801   /usr/lib/weft/weft.jsa", 0))
                .containsExactly(new Range(0x8012ca000L, 0x802f27000L));
        assertThat(unchanged("7f00-7f10 r-xp 00000000 fe:00 12 /usr/lib/jvm/java 17/lib/server/libjvm.so", 0))
                .hasSize(1);
    }

    @Test
    void allElseStays() throws IOException {
        assertThat(unchanged("800000000-8012ca000 rw-p 00001000 fe:00 5580 /usr/lib/weft/weft.jsa", 0))
                .as("may be written at any moment")
                .isEmpty();
        assertThat(unchanged("7f00-7f10 r--p 00000000 fe:00 12 /usr/lib/jvm/lib/server/libjvm.so", 4))
                .as("was written before it was made read-only")
                .isEmpty();
        assertThat(unchanged("7f00-7f10 r-xp 00000000 fe:00 12 /tmp/libother.so", 0))
                .as("may be in the middle of being mapped")
                .isEmpty();
        assertThat(unchanged("7f00-7f10 r--p 00000000 00:00 0 ", 0)).isEmpty();
        assertThat(unchanged("ffffffffff600000-ffffffffff601000 --xp 00000000 00:00 0  [vsyscall]", 0))
                .isEmpty();
    }

    /** A file of the test's own: Java's compiler touches Java's pages again whenever it likes. */
    @Test
    void anArchiveLeavesMemoryAndCanStillBeRead(@TempDir Path folder) throws IOException {
        byte[] content = "classes ".repeat(32_768).getBytes(StandardCharsets.US_ASCII);
        Path archive = Files.write(folder.resolve("classes.jsa"), content).toRealPath();
        try (FileChannel file = FileChannel.open(archive)) {
            mapped = file.map(FileChannel.MapMode.READ_ONLY, 0, content.length).load();
        }
        assertThat(residentKilobytes(archive)).isPositive();

        ReadOnlyMappings.giveBack();

        assertThat(residentKilobytes(archive)).isZero();
        assertThat(mapped).isEqualTo(ByteBuffer.wrap(content));
    }

    private static long residentKilobytes(Path file) throws IOException {
        String resident = Files.readAllLines(SMAPS, StandardCharsets.ISO_8859_1).stream()
                .dropWhile(line -> !line.endsWith(" " + file))
                .filter(line -> line.startsWith("Rss:"))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(resident.replaceAll("\\D", ""));
    }
}
