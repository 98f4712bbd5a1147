package dev.weft.agent.cli.command;

import dev.weft.agent.finding.Code;
import dev.weft.agent.hosts.HostsException;
import dev.weft.agent.hosts.WantedNames;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.agent.http.json.TunnelJson;
import dev.weft.agent.instance.Service;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.program.command.CliException;
import dev.weft.program.command.Remedy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts a network's service and reports progress until the interface is up, a member is reached, and names resolve.
 */
final class Startup {
    /** The service manager times out before this, which also ends the wait here. */
    private static final Duration START_LIMIT = Duration.ofMinutes(6);

    /** A joining node needs a response; a returning member can continue without one. */
    private static final Duration JOIN_LIMIT = Duration.ofSeconds(60);

    private static final Duration MEMBERS_LIMIT = Duration.ofSeconds(10);
    private static final Duration NAMES_LIMIT = Duration.ofSeconds(10);
    private static final Duration END_LIMIT = Duration.ofSeconds(20);
    private static final Duration SILENCE = Duration.ofSeconds(4);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Service service;
    private final Path socket;
    private final @Nullable Path hosts;
    private final Clock clock;
    private final Consumer<String> progress;
    private final Consumer<String> waiting;
    private final Set<String> explained = new HashSet<>();
    private boolean isReturning;

    /**
     * Does not start anything yet.
     *
     * @param hosts the hosts file; null if names are disabled
     * @param progress receives a line for each completed stage
     * @param waiting receives one for each stage that takes long
     */
    Startup(
            Service service,
            Path socket,
            @Nullable Path hosts,
            Clock clock,
            Consumer<String> progress,
            Consumer<String> waiting) {
        this.waiting = waiting;
        this.service = service;
        this.socket = socket;
        this.hosts = hosts;
        this.clock = clock;
        this.progress = progress;
    }

    /** @throws CliException when startup fails, with the reason from the service's log */
    void run(Remedy ifUnanswered) {
        long start = clock.monotonicMillis();
        service.start();
        awaitService(start);
        progress.accept(
                "service     " + service.unit() + " runs after " + seconds(start) + ", and starts with the machine");
        StatusJson status = awaitInterface(start);
        progress.accept("interface   " + status.interfaceName() + " is up");
        status = awaitMembers(clock.monotonicMillis(), ifUnanswered);
        progress.accept("members     " + members(status) + ", after " + seconds(start));
        awaitNames(status, clock.monotonicMillis());
    }

    /** For a member whose ledger may be old. It lists others as alive whom nobody has heard, so only tunnels count. */
    void runAgain() {
        isReturning = true;
        run(Remedy.PERSON);
    }

    /** The first thing users try after joining is a ping by name. Missing names are not fatal, though. */
    private void awaitNames(StatusJson status, long start) {
        try {
            while (hosts != null && names(hosts, status) < alive(status)) {
                if (isOver(start, NAMES_LIMIT)) {
                    progress.accept("names       not in " + hosts + " yet; weft doctor tells why");
                    return;
                }
                pause(start, "for the members' names");
            }
        } catch (HostsException e) {
            progress.accept("names       " + e.getMessage() + "; names will appear once that is fixed");
        }
    }

    /** A member has a line for each of its addresses. */
    private static long names(Path hosts, StatusJson status) {
        return WantedNames.inFile(hosts, NetworkId.parse(status.network().id())).stream()
                .map(line -> line.substring(line.indexOf(' ')))
                .distinct()
                .count();
    }

    private void awaitService(long start) {
        while (true) {
            Service.State state = service.state();
            if (state.isReady()) {
                return;
            }
            if (state.hasEnded() || isOver(start, START_LIMIT)) {
                throw failed();
            }
            pause(start, "for the agent to start");
        }
    }

    private StatusJson awaitInterface(long start) {
        while (true) {
            Optional<StatusJson> status = FormerMembership.ask(socket);
            if (status.isPresent() && status.get().interfaceProblem().isEmpty()) {
                return status.get();
            }
            if (isOver(start, START_LIMIT) || service.state().hasEnded()) {
                throw status.isEmpty()
                        ? failed()
                        : new CliException(service.unit() + " runs, but its interface is not up: "
                                + status.get().interfaceProblem()
                                + ". The agent keeps trying; check with weft status");
            }
            pause(start, "for the interface");
        }
    }

    private StatusJson awaitMembers(long began, Remedy ifUnanswered) {
        long start = began;
        long toldAt = began;
        long entries = Long.MAX_VALUE;
        while (true) {
            Optional<StatusJson> status = FormerMembership.ask(socket);
            long held = status.filter(Startup::isJoining)
                    .map(known -> known.ledger().entries())
                    .orElse(entries);
            if (held > entries) {
                // An old network's ledger takes minutes on a slow machine, so only the time without progress counts.
                start = clock.monotonicMillis();
                if (isOver(toldAt, SILENCE)) {
                    toldAt = start;
                    waiting.accept("Fetching the ledger: %,d entries so far …".formatted(held));
                }
            }
            entries = held;
            if (status.isPresent()
                    && (status.get().node().standing().equals("revoked") || isTurnedAway(status.get()))) {
                throw new CliException(
                        status.get().controlPlane().note(), status.get().remedy(Code.NOT_A_MEMBER));
            }
            if (status.isPresent() && hasArrived(status.get(), start)) {
                return status.get();
            }
            if (service.state().hasEnded()) {
                throw failed();
            }
            Remedy call = status.map(known -> known.remedy(Code.NOT_A_MEMBER)).orElse(Remedy.PERSON);
            if (isOver(start, JOIN_LIMIT)) {
                String note = status.map(known -> known.controlPlane().note()).orElse("");
                throw new CliException(
                        (note.isEmpty() ? "no member answers" : note) + ". " + service.unit()
                                + " keeps trying; check with weft status",
                        call.and(ifUnanswered));
            }
            if (isOver(start, MEMBERS_LIMIT)) {
                call.lines(true).stream().filter(explained::add).forEach(waiting);
            }
            pause(start, "for a member to answer");
        }
    }

    static boolean isTurnedAway(StatusJson status) {
        return isJoining(status) && Enrolment.isTurnedAway(status.controlPlane().counters());
    }

    private static boolean isJoining(StatusJson status) {
        return status.node().standing().equals("joining");
    }

    private boolean hasArrived(StatusJson status, long start) {
        return !isJoining(status)
                && ((isReturning ? connected(status) > 0 : alive(status) > 1)
                        || all(status) <= 1
                        || isOver(start, MEMBERS_LIMIT));
    }

    private static long connected(StatusJson status) {
        return status.tunnels().getOrDefault(TunnelJson.UP, 0L)
                + status.tunnels().getOrDefault(TunnelJson.RELAYED, 0L);
    }

    private String members(StatusJson status) {
        if (isReturning && all(status) > 1) {
            return "connected to " + connected(status) + " of " + Phrases.count((int) all(status) - 1, "other")
                    + " so far";
        }
        return all(status) <= 1 ? "this machine alone" : alive(status) + " alive of " + all(status);
    }

    private static long alive(StatusJson status) {
        return status.members().getOrDefault("alive", 0L);
    }

    private static long all(StatusJson status) {
        return alive(status)
                + status.members().getOrDefault("suspect", 0L)
                + status.members().getOrDefault("dead", 0L);
    }

    private CliException failed() {
        String reason = service.exitReason();
        return new CliException("the service " + service.unit() + " does not start: "
                + (reason.isEmpty() ? "journalctl -u " + service.unit() + " may tell why" : reason));
    }

    private boolean isOver(long startMillis, Duration limit) {
        return clock.monotonicMillis() - startMillis > limit.toMillis();
    }

    private String seconds(long startMillis) {
        long tenths = (clock.monotonicMillis() - startMillis) / 100;
        return tenths / 10 + "." + tenths % 10 + " s";
    }

    /** Gives an agent that was told to stop the time to do so. */
    static void awaitEnd(BooleanSupplier isRunning, Clock clock) {
        long start = clock.monotonicMillis();
        while (isRunning.getAsBoolean()) {
            if (clock.monotonicMillis() - start > END_LIMIT.toMillis()) {
                throw new CliException("the agent was told to stop, but is still running: stop it, and try again");
            }
            pause();
        }
    }

    private void pause(long startMillis, String reason) {
        if (isOver(startMillis, SILENCE) && explained.add(reason)) {
            waiting.accept("Waiting " + reason + " …");
        }
        pause();
    }

    private static void pause() {
        Surroundings.current().pause(PAUSE.toMillis());
    }
}
