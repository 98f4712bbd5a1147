package dev.weft.agent.hosts;

import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the resolver registered with systemd-resolved. Only root may do that, so the agent leaves its wish for the
 * privileged unit, and leaves it again until it sees the result.
 */
public final class ResolvedKeeper {
    static final long RETRY_MILLIS = 9_000;
    static final int MAX_QUICK_TRIES = 6;

    /** Other programs, such as network managers, sometimes reset an interface's settings. */
    static final long RECHECK_MILLIS = 300_000;

    private static final Logger LOG = LoggerFactory.getLogger(ResolvedKeeper.class);

    private final Path file;
    private final Path stoppedFile;
    private final BooleanSupplier isResolvedRunning;
    private final ResolvedBus bus;
    private final Clock clock;
    private @Nullable ResolvedLink wanted;
    private @Nullable InetAddress wantedExit;
    private long nextMillis;
    private int tries;

    /**
     * A wish that is reported as unmet. It is seldom repeated, but somebody who applies it expects the finding to end.
     */
    private @Nullable ResolvedLink overdue;

    private long nextLookMillis;
    private @Nullable ResolvedLink whenStopped;
    private boolean isStopped;
    private volatile boolean isSilent;
    private volatile String problem = "";
    private volatile String lostTls = "";

    /** @param file where to leave the wish */
    ResolvedKeeper(Path file, BooleanSupplier isResolvedRunning, CommandRunner runner, Clock clock) {
        this.file = file;
        this.stoppedFile = file.resolveSibling(ResolvedLink.STOPPED_FILE);
        this.isResolvedRunning = isResolvedRunning;
        this.bus = new ResolvedBus(runner);
        this.clock = clock;
    }

    /**
     * Called every few seconds.
     *
     * @param link leads to this machine's own resolver; null while there is no interface
     * @param exit the mesh address of the exit in use, if there is one
     * @param isStrict whether the registration should stay as it is when the agent ends
     */
    public void update(@Nullable ResolvedLink link, @Nullable InetAddress exit, boolean isStrict) {
        if (isStopped) {
            return;
        }
        try {
            if (link == null || !isResolvedRunning.getAsBoolean()) {
                wanted = null;
                lostTls = "";
                problem = "";
                if (whenStopped != null) {
                    prepareStop(null);
                }
                Files.deleteIfExists(file);
                return;
            }
            if (!link.equals(wanted) || !Objects.equals(exit, wantedExit)) {
                wanted = link;
                wantedExit = exit;
                tries = 0;
                check(link, exit, isStrict);
            } else if (clock.monotonicMillis() >= nextMillis) {
                check(link, exit, isStrict);
            } else if (overdue != null && clock.monotonicMillis() >= nextLookMillis) {
                nextLookMillis = clock.monotonicMillis() + RETRY_MILLIS;
                if (overdue.isRegistered(bus)) {
                    check(link, exit, isStrict);
                }
            }
        } catch (IOException e) {
            warn("cannot change " + file + ": " + e.getMessage());
        } catch (MachineException e) {
            // It was stopped, or has not noticed the interface yet.
            isSilent = tries > 1;
            LOG.debug("systemd-resolved does not answer: {}", e.getMessage());
        }
    }

    private void check(ResolvedLink own, @Nullable InetAddress exit, boolean isStrict) throws IOException {
        tries++;
        overdue = null;
        nextMillis = clock.monotonicMillis() + (tries <= MAX_QUICK_TRIES ? RETRY_MILLIS : RECHECK_MILLIS);
        isSilent = false;
        ResolvedLink withoutAgent = withoutAgent(own, exit);
        // An interface has one server for all its domains, so only the agent can tell them apart.
        ResolvedLink link = own.domains().isEmpty()
                ? withoutAgent
                : new ResolvedLink(own.index(), own.server(), own.network(), withoutAgent.usesExit(), own.domains());
        prepareStop(isStrict || link.equals(withoutAgent) ? null : withoutAgent);
        if (link.isRegistered(bus)) {
            tries = 0;
            problem = "";
            // The unit applies the file whenever it runs, so a wish that is met must not stay there. It may have read
            // an
            // earlier wish already, and be about to apply that.
            nextMillis = clock.monotonicMillis() + (Files.deleteIfExists(file) ? RETRY_MILLIS : RECHECK_MILLIS);
            return;
        }
        if (tries > MAX_QUICK_TRIES) {
            overdue = link;
            warn("nobody gave " + file + " to systemd-resolved");
        }
        link.write(file);
    }

    /**
     * The exit's resolver gets all questions, unless they can go on to the machine's own servers by TLS. Without an
     * exit, single domains stay registered, so that their names are not revealed to the LAN.
     */
    private ResolvedLink withoutAgent(ResolvedLink own, @Nullable InetAddress exit) {
        lostTls = "";
        if (exit == null && !own.getsEverything()) {
            return own;
        }
        ResolvedSecurity security = ResolvedSecurity.read(bus, own.index());
        if (security.usesTls() && (own.getsEverything() || !security.keepsTlsThroughExit())) {
            lostTls = "systemd-resolved is set to use DNS over TLS, but asks "
                    + (own.getsEverything()
                            ? "the network's DNS servers without it"
                            : "the exit's resolver without it, so the exit can read the questions");
        }
        return exit == null || security.keepsTlsThroughExit()
                ? own.withoutRoot()
                : new ResolvedLink(own.index(), exit, own.network(), true, List.of());
    }

    private void prepareStop(@Nullable ResolvedLink link) throws IOException {
        if (link == null) {
            Files.deleteIfExists(stoppedFile);
        } else if (!link.equals(whenStopped)) {
            link.write(stoppedFile);
        }
        whenStopped = link;
    }

    /** Asks for a registration that works without the agent; later updates are ignored. */
    public void stop() {
        isStopped = true;
        try {
            if (whenStopped != null) {
                whenStopped.write(file);
            }
        } catch (IOException e) {
            warn("cannot change " + file + ": " + e.getMessage());
        }
    }

    /** Whether systemd-resolved runs. Its socket stays when it is stopped. */
    public boolean isAvailable() {
        return isResolvedRunning.getAsBoolean() && !isSilent;
    }

    /** What the exit or the network's servers do to DNS over TLS; empty if that goes on working, or is not used. */
    public String lostTls() {
        return lostTls;
    }

    /** Why systemd-resolved does not know the resolver; empty if it does, or does not run. */
    public String problem() {
        return problem;
    }

    private void warn(String reason) {
        if (reason.equals(problem)) {
            return;
        }
        problem = reason;
        LOG.atWarn()
                .addKeyValue("reason", reason)
                .addKeyValue(
                        "wayOut", "as root: weft hosts --apply, which registers the resolver or says why it cannot")
                .log("dns.unregistered");
    }
}
