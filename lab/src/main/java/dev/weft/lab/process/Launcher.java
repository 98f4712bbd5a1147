package dev.weft.lab.process;

import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The {@code weft} program that the lab's nodes run: the one that belongs to this code.
 *
 * @param program an executable file named {@code weft}
 */
public record Launcher(Path program) {
    private static final Path INSTALLED = Path.of("/usr/bin/weft");

    public static Launcher find() {
        try {
            Path code = Path.of(Launcher.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            // lab/target/weft-lab.jar, or lab/target/classes in a test
            Path inSourceTree =
                    code.resolve("../../../agent/src/main/dist/weft").normalize();
            return List.of(inSourceTree, INSTALLED).stream()
                    .filter(Files::isExecutable)
                    .findFirst()
                    .map(Launcher::new)
                    .orElseThrow(() ->
                            new LabException("there is no executable 'weft' that belongs to %s; build with ./run build"
                                    .formatted(code)));
        } catch (URISyntaxException e) {
            throw new LabException("cannot determine this program's location", e);
        }
    }

    /**
     * The command that users type for the lab. In the source tree it goes through {@code ./run}, since {@code weft} is
     * not on the PATH there.
     */
    public String labCommand() {
        return program.equals(INSTALLED) ? "weft lab" : "./run lab";
    }

    /** The {@code weft-chat} program in the same folder. */
    public Path chat() {
        Path chat = program.resolveSibling("weft-chat");
        if (!Files.isExecutable(chat)) {
            throw new LabException("there is no executable 'weft-chat' beside %s".formatted(program));
        }
        return chat;
    }

    /**
     * The environment for processes in a node: {@code weft} resolves to this program, and nothing is written to /tmp.
     */
    public Map<String, String> environment(LabFolder folder) {
        return Map.of(
                LabFolder.MARKER_VARIABLE,
                folder.path().toString(),
                "PATH",
                program.getParent() + ":" + System.getenv().getOrDefault("PATH", "/usr/sbin:/usr/bin:/sbin:/bin"),
                "TMPDIR",
                "/run/tmp",
                "WEFT_JAVA_OPTS",
                "-Djava.io.tmpdir=/run/tmp",
                "WEFT_CHAT_STATE",
                "/var/lib/weft-chat");
    }
}
