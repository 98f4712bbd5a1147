package dev.weft.agent.os;

import com.sun.jna.NativeLong;
import com.sun.jna.Pointer;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This process's mappings of the JVM's code and class archives. Startup touches most of their pages, an idle agent only
 * a few. The rest count towards this process's memory until the machine runs short. A released page is reloaded from
 * the kernel's cache on the next access.
 */
public final class ReadOnlyMappings {

    private static final Logger LOG = LoggerFactory.getLogger(ReadOnlyMappings.class);
    private static final Path SELF = Path.of("/proc/self/smaps");

    private static final Pattern HEAD = Pattern.compile("([0-9a-f]+)-([0-9a-f]+) (\\S+) \\S+ \\S+ \\S+ *(.*)");
    private static final Pattern READ_ONLY = Pattern.compile("r-[-x][ps]");
    /** All are mapped before the agent is ready, and none is ever remapped. */
    private static final Pattern FILES =
            Pattern.compile(".*(\\.jsa|/lib/modules|/lib(jvm|sqlitejdbc|stdc\\+\\+)\\.so[.\\d]*)");

    /** Private pages that no longer match the file; releasing them would lose the changes. */
    private static final String OWN_PAGES = "Anonymous:";

    /** Private pages that are swapped out; the kernel lists them after the anonymous pages. */
    private static final String SWAPPED_PAGES = "Swap:";

    private static final String NONE = " 0 kB";

    private ReadOnlyMappings() {}

    /** An address range; the end is exclusive. */
    record Range(long from, long to) {}

    /** Releases the pages that can be reloaded from their files. */
    public static void giveBack() {
        // Read line by line: reading everything at once would trigger a full GC, which touches most pages again.
        try (BufferedReader smaps = Files.newBufferedReader(SELF, StandardCharsets.ISO_8859_1)) {
            // Check on every call: releasing a page that has since been written to would lose the write.
            for (Range range : unchanged(smaps)) {
                NativeLong length = new NativeLong(range.to - range.from);
                if (LibC.madvise(new Pointer(range.from), length, LibC.MADV_DONTNEED) != 0) {
                    LOG.atDebug().addKeyValue("error", LibC.errorNumber()).log("memory.kept");
                }
            }
        } catch (IOException e) {
            LOG.debug("memory.kept", e);
        }
    }

    /** The mappings in {@code /proc/self/smaps} that hold only unmodified file content. */
    static List<Range> unchanged(BufferedReader smaps) throws IOException {
        List<Range> unchanged = new ArrayList<>();
        Range current = null;
        Matcher head = HEAD.matcher("");
        for (String line = smaps.readLine(); line != null; line = smaps.readLine()) {
            if (line.indexOf('-') > 0 && head.reset(line).matches()) {
                boolean isMeant = READ_ONLY.matcher(head.group(3)).matches()
                        && FILES.matcher(head.group(4)).matches();
                current = isMeant
                        ? new Range(Long.parseLong(head.group(1), 16), Long.parseLong(head.group(2), 16))
                        : null;
            } else if (line.startsWith(OWN_PAGES) && !line.endsWith(NONE)) {
                current = null;
            } else if (current != null && line.startsWith(SWAPPED_PAGES) && line.endsWith(NONE)) {
                unchanged.add(current);
            }
        }
        return unchanged;
    }
}
