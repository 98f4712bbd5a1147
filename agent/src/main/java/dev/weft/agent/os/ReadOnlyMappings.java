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
 * Java's own code and its archives of classes, as this process has them mapped. A start touches most of their pages, an
 * agent at rest few. The others count as this process's memory until the machine runs short; given back, a page comes
 * in from the kernel's cache again when it is touched.
 */
public final class ReadOnlyMappings {

    private static final Logger LOG = LoggerFactory.getLogger(ReadOnlyMappings.class);
    private static final Path SELF = Path.of("/proc/self/smaps");

    private static final Pattern HEAD = Pattern.compile("([0-9a-f]+)-([0-9a-f]+) (\\S+) \\S+ \\S+ \\S+ *(.*)");
    private static final Pattern READ_ONLY = Pattern.compile("r-[-x][ps]");
    /** All were mapped before the agent was ready, and none is ever mapped otherwise. */
    private static final Pattern FILES =
            Pattern.compile(".*(\\.jsa|/lib/modules|/lib(jvm|sqlitejdbc|stdc\\+\\+)\\.so[.\\d]*)");

    /** Pages of this process that are not the file's any more: giving them back would lose what was written. */
    private static final String OWN_PAGES = "Anonymous:";

    /** The same, while they are swapped out; the kernel tells these after the others. */
    private static final String SWAPPED_PAGES = "Swap:";

    private static final String NONE = " 0 kB";

    private ReadOnlyMappings() {}

    /** A part of the address space; the end is not included. */
    record Range(long from, long to) {}

    /** Gives back what can be read again from its file. */
    public static void giveBack() {
        // Line by line: all of them at once would make Java collect its whole heap, which touches most pages again.
        try (BufferedReader smaps = Files.newBufferedReader(SELF, StandardCharsets.ISO_8859_1)) {
            // Looked at anew each time: what was given back after somebody has written there would be lost.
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

    /** Those of the mappings in {@code /proc/self/smaps} that hold nothing but their file. */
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
