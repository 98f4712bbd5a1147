package dev.weft.agent.hosts;

import dev.weft.agent.os.CommandRunner;
import java.util.ArrayList;
import java.util.List;

/**
 * Talks to systemd-resolved. Interfaces are named by index and the program is {@code busctl}, since the privileged unit
 * has no network in which {@code resolvectl} could look an interface up. Any user may read the properties.
 */
record ResolvedBus(CommandRunner runner) {
    private static final String SERVICE = "org.freedesktop.resolve1";
    private static final String OBJECT = "/org/freedesktop/resolve1";

    /** A property of the whole service, as {@code busctl} prints it: the signature, then the values. */
    String global(String property) {
        return run("get-property", List.of(OBJECT, SERVICE + ".Manager", property));
    }

    /** The same for one interface. */
    String link(int index, String property) {
        // D-Bus escapes a leading digit as "_3" and the digit.
        return run("get-property", List.of(OBJECT + "/link/_3" + index, SERVICE + ".Link", property));
    }

    void set(int index, String method, String signature, List<String> values) {
        List<String> arguments =
                new ArrayList<>(List.of(OBJECT, SERVICE + ".Manager", method, signature, Integer.toString(index)));
        arguments.addAll(values);
        run("call", arguments);
    }

    private String run(String verb, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("busctl", "--auto-start=no", verb, SERVICE));
        command.addAll(arguments);
        return runner.run(command).strip();
    }
}
