package dev.weft.agent.http.console;

import dev.weft.agent.http.connection.TcpListeners;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.time.Clock;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the sessions that have lost their grounds, and keeps the console's port on the mesh open for exactly the devices
 * that have a link or a session. It works from the agent's start, when no HTTP server is loaded yet.
 */
public final class Doorkeeper {
    private static final Logger LOG = LoggerFactory.getLogger(Doorkeeper.class);

    final Sessions sessions;
    final TcpListeners ports;
    private final Supplier<Snapshot> snapshot;
    private final Clock clock;

    /** @param stateFile finds a file in the state folder, if there is such a folder */
    public Doorkeeper(
            Supplier<Snapshot> snapshot, Clock clock, TcpListeners ports, Function<String, Optional<Path>> stateFile) {
        this.snapshot = snapshot;
        this.clock = clock;
        this.ports = ports;
        this.sessions = new Sessions(
                Clock.system(), Entropy.secure(), stateFile.apply(Sessions.FILE).orElse(null));
    }

    /**
     * Reviews the sessions, and opens and closes the TCP ports.
     *
     * @return whether nothing more can be needed until the network changes
     */
    public synchronized boolean maintain() {
        Snapshot now = review();
        Set<InetAddress> own = new HashSet<>();
        Set<InetAddress> devices = new HashSet<>();
        for (Pass pass : sessions.all()) {
            pathOf(pass, now).ifPresent(path -> {
                own.add(path.own());
                devices.add(path.address());
            });
        }
        return ports.keep(now, own, devices) && devices.isEmpty() && !sessions.isFileStale();
    }

    /** Ends what must end, and returns the snapshot by which it has judged. */
    synchronized Snapshot review() {
        Snapshot now = snapshot.get();
        // A newcomer does not know its role yet, and admits nobody.
        if (now.standing() != Snapshot.Standing.JOINING) {
            for (Pass pass : sessions.all()) {
                reasonToEnd(pass, now).ifPresent(reason -> end(pass, reason));
            }
        }
        return now;
    }

    /** The names of the devices whose sessions would work in this network. */
    public Set<String> working(View view, Rulebook rules) {
        Snapshot then = new Snapshot(0, snapshot.get().self(), Snapshot.Standing.MEMBER, view, Reach.NONE, Map.of());
        return sessions.all().stream()
                .filter(pass -> reasonToEnd(pass, then).isEmpty())
                .flatMap(pass -> pathOf(pass, then).stream())
                .filter(path -> path.isOpenUnder(rules, ports.consolePort()))
                .map(path -> path.device().name())
                .collect(Collectors.toSet());
    }

    private Optional<String> reasonToEnd(Pass pass, Snapshot now) {
        boolean isForDevice = pass.terms().device() != null;
        if (pass.terms().isLocalReader()) {
            return Optional.empty();
        } else if (isForDevice ? roleIn(now) != Role.OWNER : roleIn(now) == Role.MEMBER) {
            return Optional.of("this machine has lost its role");
        } else if (!isForDevice) {
            return Optional.empty();
        }
        Optional<DevicePath> path = pathOf(pass, now);
        if (path.isEmpty()) {
            return Optional.of("its device is gone, has expired or has a new configuration");
        }
        return path.filter(found -> pass.terms().isAdmin() && found.hasUntrustedGateway())
                .map(found -> found.hop().name() + " could take it over");
    }

    Optional<DevicePath> pathOf(Pass pass, Snapshot now) {
        return Optional.ofNullable(pass.terms().device())
                .flatMap(device -> DevicePath.of(device, now, clock.epochSeconds()));
    }

    void end(Pass pass, String reason) {
        log(sessions.end(pass::equals), reason);
    }

    static void log(List<Pass> ended, String reason) {
        ended.forEach(pass -> LOG.atInfo()
                .addKeyValue("id", pass.id())
                .addKeyValue("reason", reason)
                .log("console.ended"));
    }

    static Role roleIn(Snapshot now) {
        return now.view()
                .member(now.self())
                .filter(self -> now.standing() == Snapshot.Standing.MEMBER)
                .map(now.view().owners()::roleOf)
                .orElse(Role.MEMBER);
    }
}
