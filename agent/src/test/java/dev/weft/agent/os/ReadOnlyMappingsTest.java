package dev.weft.agent.os;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.ReadOnlyMappings.Range;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadOnlyMappingsTest {
    private static final Path SMAPS = Path.of("/proc/self/smaps");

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

    /** This very process goes on as if nothing had happened. */
    @Test
    void givesBackMostOfJavasOwnCode() throws IOException {
        long before = residentKilobytesOfJava();
        ReadOnlyMappings.giveBack();
        assertThat(residentKilobytesOfJava()).isLessThan(before * 3 / 4);
    }

    private static long residentKilobytesOfJava() throws IOException {
        long sum = 0;
        boolean isJava = false;
        for (String line : Files.readAllLines(SMAPS)) {
            if (line.matches("[0-9a-f]+-[0-9a-f]+ .*")) {
                isJava = line.endsWith("/libjvm.so") && line.contains(" r-xp ");
            } else if (isJava && line.startsWith("Rss:")) {
                sum += Long.parseLong(line.replaceAll("\\D", ""));
            }
        }
        assertThat(sum).isPositive();
        return sum;
    }
}
