package dev.weft.agent.rendezvous;

import dev.weft.agent.endpoint.EndpointSource;
import dev.weft.agent.endpoint.Search;
import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Health;
import dev.weft.agent.finding.Remedies;
import dev.weft.agent.path.Hints;
import dev.weft.agent.path.Meeting;
import dev.weft.agent.path.OuterEndpoints;
import dev.weft.agent.routing.Statements;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.invite.Rendezvous;
import dev.weft.controlplane.invite.RendezvousTicket;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import dev.weft.controlplane.underlay.Underlay;
import dev.weft.program.command.Remedy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives the {@link Schedule}. It contacts nobody, and has no timer, while there is nobody to look for. */
public final class RendezvousSource implements EndpointSource, RendezvousControl {
    private static final Logger LOG = LoggerFactory.getLogger(RendezvousSource.class);

    private final Crypto crypto = new BouncyCastleCrypto();
    private final Schedule schedule = new Schedule(Entropy.secure());
    private final ExecutorService worker = Surroundings.current().pool("rendezvous", 1);
    private final ScheduledExecutorService loop;
    private final Supplier<Snapshot> snapshot;
    private final Loops.Loop lookUps = Loops.ofProcess().open("rendezvous");
    private final Path stateFolder;
    private final Partners partners;
    private final Underlay underlay;
    private final Health.Part findings;
    private final Clock clock;

    private volatile Runnable changed = () -> {};
    private @Nullable DhtAccess dht;
    private @Nullable ScheduledFuture<?> timer;
    private CompletableFuture<?> lookUp = CompletableFuture.completedFuture(null);
    private List<EndpointRecord> expected = List.of();

    public RendezvousSource(
            ScheduledExecutorService loop,
            NodePlane plane,
            Path stateFolder,
            Underlay underlay,
            Health health,
            Clock clock) {
        this.loop = loop;
        this.snapshot = plane::snapshot;
        this.stateFolder = stateFolder;
        this.partners = new Partners(plane, stateFolder, crypto, clock);

        this.underlay = underlay;
        this.findings = health.register();
        this.clock = clock;
    }

    @Override
    public void start(Runnable listener) {
        changed = listener;
    }

    @Override
    public RendezvousTicket ticket(Invite invite, Rendezvous rendezvous) {
        RendezvousTicket ticket = new RendezvousTicket(partners.issued(invite), rendezvous.bootstrap());
        changed.run();
        return ticket;
    }

    @Override
    public List<SearchJson> searches() {
        return Statements.await(CompletableFuture.supplyAsync(this::describe, loop));
    }

    private List<SearchJson> describe() {
        return schedule.describe(partner -> partner.label(snapshot.get().view()), clock.monotonicMillis());
    }

    @Override
    public Hints hints(Search search) {
        Partners.Wanted wanted = partners.wanted(search);
        long now = clock.monotonicMillis();
        if (!wanted.partners().isEmpty() && (dht == null || !dht.isFor(wanted.bootstrap()))) {
            // Nothing is published in this DHT yet, and the nodes of a former one must not be asked any more.
            schedule.want(List.of(), partners::mailbox, now);

            dht = new DhtAccess(wanted.bootstrap(), stateFolder, snapshot, underlay, crypto, clock);
        }
        schedule.want(wanted.partners(), partners::mailbox, now);
        DhtAccess asked = schedule.isSearching(now) ? dht : null;
        Meeting meeting =
                asked == null || asked.reflectors().isEmpty() ? Meeting.NONE : meeting(search, asked.reflectors());
        expected = meeting.equals(Meeting.NONE) ? List.of() : expected;
        OuterEndpoints outer = meeting.equals(Meeting.NONE) ? OuterEndpoints.UNKNOWN : search.outer();
        schedule.setOwn(ownRecord(search.snapshot(), outer), !outer.equals(OuterEndpoints.UNKNOWN), now);
        if (timer != null) {
            timer.cancel(false);
        }
        schedule.dueMillis()
                .ifPresent(due ->
                        timer = loop.schedule(() -> lookUps.run(this::lookUp), due - now, TimeUnit.MILLISECONDS));
        report(search.snapshot(), wanted, asked == null ? "" : asked.problem(), outer);
        return search.with(schedule.candidates(search.silent(), now)).withMeeting(meeting);
    }

    private static EndpointRecord ownRecord(Snapshot snapshot, OuterEndpoints outer) {
        Optional<Member> self = snapshot.view().member(snapshot.self());
        return new EndpointRecord(
                snapshot.self(),
                Stream.concat(outer.control().stream(), self.stream().flatMap(own -> own.controlEndpoints().stream()))
                        .toList(),
                Stream.concat(outer.wireguard().stream(), self.stream().flatMap(own -> own.endpoints().stream()))
                        .toList());
    }

    /** Opens the router for silent members, and for newcomers, whom the control plane cannot address yet. */
    private Meeting meeting(Search search, List<Endpoint> reflectors) {
        List<EndpointRecord> records = schedule.found()
                .filter(record -> search.silent().contains(record.node())
                        || search.snapshot().view().member(record.node()).isEmpty())
                .toList();

        records.stream()
                .filter(record ->
                        expected.stream().noneMatch(old -> old.control().equals(record.control())))
                .forEach(record -> LOG.atInfo()
                        .addKeyValue("node", record.node().shortText())
                        .addKeyValue("endpoints", record.control())
                        .log("rendezvous.found"));
        expected = records;
        return new Meeting(
                reflectors,
                records.stream().flatMap(record -> record.control().stream()).toList(),
                records.stream().flatMap(record -> record.wireguard().stream()).toList(),
                records.stream()
                        .filter(record -> search.outer()
                                .control()
                                .filter(record.awaited()::contains)
                                .isPresent())
                        .flatMap(record -> Stream.concat(record.control().stream(), record.wireguard().stream()))
                        .toList());
    }

    /** One at a time; its end sets the timer anew. */
    private void lookUp() {
        if (!lookUp.isDone()) {
            return;
        }
        List<Exchange.Task> tasks = schedule.begin(clock.monotonicMillis(), clock.epochSeconds());
        DhtAccess asked = dht;
        if (asked == null || tasks.isEmpty()) {
            changed.run();
            return;
        }
        var requests = tasks.stream().map(Exchange.Task::request).toList();
        lookUp = CompletableFuture.supplyAsync(() -> asked.run(requests), worker)
                .thenAcceptAsync(
                        results -> {
                            for (int i = 0; i < results.size(); i++) {
                                tasks.get(i).done().accept(results.get(i), clock.monotonicMillis());
                            }
                            changed.run();
                        },
                        loop)
                .exceptionally(failure -> {
                    lookUps.failed(failure);
                    return null;
                });
    }

    private void report(Snapshot current, Partners.Wanted wanted, String dhtProblem, OuterEndpoints outer) {
        boolean missesInviter = current.standing() == Snapshot.Standing.JOINING
                && describe().stream().anyMatch(search -> search.published() && search.found() == null);
        boolean lacksAnchor = current.standing() == Snapshot.Standing.MEMBER
                && Rendezvous.in(current.view())
                        .filter(stated -> !stated.isAnchoredIn(current.view()))
                        .isPresent();
        Finding anchors = Code.ANCHORS_GONE
                .found(lacksAnchor ? "no anchor of the rendezvous is a member any more" : "")
                .mendedBy(
                        Remedy.on(Remedies.anOwner(current), "To make that machine the anchor", "weft rendezvous on"));
        findings.set(List.of(
                Code.DHT_UNREACHABLE.found(dhtProblem),
                Code.OUTER_PORTS_UNKNOWN.found(dhtProblem.isEmpty() ? outer.problem() : ""),
                Code.INVITER_NOT_FOUND.found(
                        missesInviter
                                ? "the inviter has no record in the DHT yet: its agent must run, and the invite must be open"
                                : wanted.problem()),
                anchors));
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }
}
