package dev.weft.lab;

import static dev.weft.lab.HostLab.SUBJECT;

import java.nio.file.Path;
import java.util.List;

/** Docker or Podman on the machine of a {@link HostLab}, as {@code container-engine.sh} runs it. */
final class ContainerEngine implements AutoCloseable {
    /** Stands for the client of either engine. */
    static final String CLIENT = "/run/engine/bin/docker";

    /** Where {@code ./run test} unpacks Docker 28 or newer, if a test asks for it. */
    private static final Path RECENT_DOCKER =
            Path.of("../target/recent-docker").toAbsolutePath().normalize();

    private static final Path SCRIPT =
            Path.of("src/test/resources/dev/weft/lab/container-engine.sh").toAbsolutePath();

    private final HostLab lab;
    private final String name;

    ContainerEngine(HostLab lab, String name) {
        this.lab = lab;
        this.name = name;
    }

    /** Returns its version. */
    String start() {
        lab.unpackPrograms(SUBJECT);
        lab.sites.sh(SUBJECT, "cat >/etc/echo.pl <<'END'\n" + Probe.SERVER + "END");
        run("start");
        return lab.sites.sh(SUBJECT, CLIENT + " --version").strip();
    }

    /** Sends the machine's own probes from that container, and the others from their hosts. */
    List<Probe> failing(String container, List<Probe> probes) {
        return Probe.failing(
                lab.network.lab, probes, host -> host == SUBJECT ? List.of(CLIENT, "exec", container) : List.of());
    }

    private void run(String action) {
        lab.sites.sh(SUBJECT, "bash '%s' %s %s '%s'".formatted(SCRIPT, name, action, RECENT_DOCKER));
    }

    @Override
    public void close() {
        run("stop");
    }
}
