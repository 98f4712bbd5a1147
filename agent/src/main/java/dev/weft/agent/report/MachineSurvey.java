package dev.weft.agent.report;

import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.HostName;
import dev.weft.agent.os.ProcessRunner;
import dev.weft.agent.os.machine.FilterTables;
import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the machine itself, and needs no agent. It only reads. */
public final class MachineSurvey {
    private static final int MAX_FILE_BYTES = 256 << 10;
    private static final List<String> FILES = List.of(
            "/proc/uptime",
            "/proc/loadavg",
            "/etc/timezone",
            "/sys/module/wireguard/version",
            "/sys/fs/selinux/enforce",
            "/sys/module/apparmor/parameters/enabled",
            "/run/systemd/container",
            "/proc/sys/net/ipv4/ip_forward",
            "/proc/sys/net/ipv4/conf/all/rp_filter",
            "/proc/sys/net/ipv6/conf/all/disable_ipv6");

    private final Sections sections;
    private final CommandRunner runner = ProcessRunner.local();

    public MachineSurvey(Sections sections) {
        this.sections = sections;
    }

    /** The versions of the system and of Java. */
    public static String versions() {
        return "system   " + lines("/etc/os-release", "PRETTY_NAME=.*").replaceAll("PRETTY_NAME=|\"", "")
                + "\nkernel   " + System.getProperty("os.version") + " " + System.getProperty("os.arch")
                + "\njava     " + Runtime.version() + " " + System.getProperty("java.vendor") + "\n";
    }

    /** Adds what the agent takes from the machine. */
    public void system(Path stateFolder) {
        sections.add(
                "system",
                () -> String.join(
                        "\n",
                        "host name: " + HostName.read(),
                        "Java's zone: " + ZoneId.systemDefault(),
                        "/dev/net/tun: "
                                + (Files.exists(Surroundings.current().file(Path.of("/dev/net/tun")))
                                        ? "present"
                                        : "absent"),
                        FILES.stream()
                                .map(file -> file + ": " + lines(file, ".*"))
                                .collect(Collectors.joining("\n")),
                        lines("/proc/meminfo", "Mem(Total|Available).*"),
                        "/etc/resolv.conf: " + lines("/etc/resolv.conf", "nameserver.*")));
        run("timedatectl", "show");
        run(
                "df",
                "-h",
                "--output=fstype,size,avail",
                stateFolder.toAbsolutePath().toString());
    }

    /** Adds the interfaces and routes. Of other programs' tables, it adds only the names. */
    public void network(String interfaceName) {
        Footprint own = new Footprint(interfaceName);
        run("wg", "show", interfaceName);
        if (run("ip", "address").contains(" " + own.guestInterface() + ":")) {
            run("wg", "show", own.guestInterface());
        }
        run("ip", "rule");
        run("ip", "-6", "rule");
        run("ip", "route", "show", "table", "all");
        run("nft", "list", "tables")
                .lines()
                .filter(line -> line.startsWith("table inet " + FilterTables.OWN_PREFIX))
                .forEach(line -> run("nft", "list", "table", "inet", line.substring("table inet ".length())));
    }

    /** Adds the units with their log. The hook's unit is left out, since it logs what the user's program prints. */
    public void service(String instance, UnaryOperator<String> shown) {
        List<String> units = Stream.of("weft@", "weft-guard@", "weft-hosts@")
                .map(unit -> unit + instance)
                .toList();
        sections.add(
                "units",
                () -> runner.run(Stream.concat(
                                Stream.of(
                                        "systemctl",
                                        "show",
                                        "--property=Id,ActiveState,SubState,UnitFileState,Result,NRestarts,ExecMainStatus"),
                                units.stream())
                        .toList()));
        sections.add(
                "log",
                () -> shown.apply(runner.run(Stream.concat(
                                Stream.of(
                                        "journalctl",
                                        "--no-pager",
                                        "--no-hostname",
                                        "--utc",
                                        "--output=short-iso",
                                        "--lines=" + Sections.MAX_LINES / 2),
                                units.stream().map(unit -> "--unit=" + unit))
                        .toList())));
    }

    private String run(String... command) {
        return sections.add(String.join(" ", command), () -> runner.run(List.of(command)));
    }

    /** The last whole lines of a file. */
    public static String endOf(Path file) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "r")) {
            long length = bytes.length();
            byte[] end = new byte[(int) Math.min(length, MAX_FILE_BYTES)];
            bytes.seek(length - end.length);
            bytes.readFully(end);
            String text = new String(end, StandardCharsets.UTF_8);
            return length > end.length ? text.replaceFirst(".*\\R?", "") : text;
        }
    }

    private static String lines(String file, String wanted) {
        try {
            return Files.readAllLines(Surroundings.current().file(Path.of(file))).stream()
                    .filter(line -> line.matches(wanted))
                    .collect(Collectors.joining("; "));
        } catch (IOException e) {
            return e instanceof NoSuchFileException ? "absent" : "unreadable";
        }
    }
}
