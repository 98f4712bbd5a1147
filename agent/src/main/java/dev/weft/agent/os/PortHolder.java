package dev.weft.agent.os;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the program that holds a local port. Only root can see the names of other users' programs. */
public final class PortHolder {
    static final String SOMEBODY = "another program (as root, 'ss -lunp' shows which)";

    private static final Pattern PROGRAM = Pattern.compile("\\(\"([^\"]+)\",pid=([0-9]+)");

    private final CommandRunner runner;

    public PortHolder(CommandRunner runner) {
        this.runner = runner;
    }

    /**
     * Describes the holder of a UDP port for users: {@code dnsmasq (process 4711)}, or a WireGuard interface. Empty if
     * the port is free.
     *
     * @param ownInterface a WireGuard interface to ignore
     */
    public Optional<String> ofUdp(int port, String ownInterface) {
        String sockets = ask(List.of("ss", "-H", "-lunp", "sport = :" + port));
        if (sockets.isBlank()) {
            return Optional.empty();
        }
        String programs = programs(sockets);
        return Optional.of(programs.isEmpty() ? wireguard(port, ownInterface).orElse(SOMEBODY) : programs);
    }

    /** The same for a TCP port. */
    public Optional<String> ofTcp(int port) {
        String sockets = ask(List.of("ss", "-H", "-ltnp", "sport = :" + port));
        String programs = programs(sockets);
        return sockets.isBlank()
                ? Optional.empty()
                : Optional.of(programs.isEmpty() ? SOMEBODY.replace("-lunp", "-ltnp") : programs);
    }

    /**
     * The error message for a UDP port that is taken.
     *
     * @param holder the result of {@link #ofUdp}
     * @param setting the settings key that selects the port
     */
    public static String text(int port, Optional<String> holder, String setting) {
        return "UDP port " + port + " is taken by " + holder.orElse("another program")
                + ": stop that, or choose another port with 'weft config set " + setting + " PORT'";
    }

    private static String programs(String sockets) {
        Set<String> programs = new LinkedHashSet<>();
        Matcher matcher = PROGRAM.matcher(sockets);
        while (matcher.find()) {
            programs.add(matcher.group(1) + " (process " + matcher.group(2) + ")");
        }
        return String.join(" and ", programs);
    }

    /** The kernel's own sockets belong to no process. */
    private Optional<String> wireguard(int port, String ownInterface) {
        return ask(List.of("wg", "show", "all", "listen-port"))
                .lines()
                .map(line -> line.split("\t", -1))
                .filter(fields ->
                        fields.length == 2 && fields[1].equals(String.valueOf(port)) && !fields[0].equals(ownInterface))
                .map(fields -> "the WireGuard interface " + fields[0])
                .findFirst();
    }

    /** The output only improves a message, so a failure yields an empty string. */
    private String ask(List<String> command) {
        try {
            return runner.run(command);
        } catch (MachineException e) {
            return "";
        }
    }
}
