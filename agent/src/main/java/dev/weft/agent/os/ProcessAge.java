package dev.weft.agent.os;

import com.sun.jna.NativeLong;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;

/** This process's uptime. Java can report it too, but only after loading all of its management support. */
public final class ProcessAge {
    private static final Path STAT = Path.of("/proc/self/stat");
    /** Counted from after the program name, which is the second field and may contain spaces. */
    private static final int START_FIELD = 19;
    /** USER_HZ: the same on every architecture that Java runs on. */
    private static final long MILLIS_PER_TICK = 10;

    private static final int CLOCK_BOOTTIME = 7;

    private ProcessAge() {}

    public static long millis() {
        try {
            return bootMillis() - startMillis(Files.readString(STAT));
        } catch (IOException e) {
            return ManagementFactory.getRuntimeMXBean().getUptime();
        }
    }

    /** The process's start time, measured from boot. */
    static long startMillis(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return Long.parseLong(fields[START_FIELD]) * MILLIS_PER_TICK;
    }

    private static long bootMillis() throws IOException {
        byte[] time = new byte[2 * Long.BYTES];
        if (LibC.clock_gettime(CLOCK_BOOTTIME, time) != 0) {
            throw new IOException("no CLOCK_BOOTTIME: error " + LibC.errorNumber());
        }
        ByteBuffer parts = ByteBuffer.wrap(time).order(ByteOrder.nativeOrder());
        boolean isLong = NativeLong.SIZE == Long.BYTES;
        long seconds = isLong ? parts.getLong() : parts.getInt();
        return seconds * 1_000 + (isLong ? parts.getLong() : parts.getInt()) / 1_000_000;
    }
}
