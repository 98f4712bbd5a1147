package dev.weft.agent.os;

import com.sun.jna.NativeLong;
import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** This machine's host name according to the kernel, without a DNS lookup. */
public final class HostName {
    private static final Path KERNEL = Path.of("/proc/sys/kernel/hostname");
    /** Linux allows 64 bytes. */
    private static final int MAX_BYTES = 65;

    /** What the kernel, systemd and DHCP clients put in for want of a name, and what has no letter to make one of. */
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "(?is)(localhost[46]?|localhost-live|\\(none\\)|fedora|archlinux|[^a-z0-9.]*)(\\..*)?|\\d+(\\.\\d+){3}");

    private HostName() {}

    /** Whether this host name says nothing about the machine. */
    public static boolean isPlaceholder(String name) {
        return PLACEHOLDER.matcher(name).matches();
    }

    /** The name, or an empty string. */
    public static String read() {
        try {
            return Files.readString(Surroundings.current().file(KERNEL)).strip();
        } catch (IOException e) {
            // A sandbox hides all of /proc but the processes.
            return ask();
        }
    }

    static String ask() {
        byte[] name = new byte[MAX_BYTES];
        if (LibC.gethostname(name, new NativeLong(name.length)) != 0) {
            return "";
        }
        return new String(name, StandardCharsets.US_ASCII).split("\0", 2)[0];
    }
}
