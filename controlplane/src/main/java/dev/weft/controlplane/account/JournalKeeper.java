package dev.weft.controlplane.account;

import dev.weft.controlplane.Account;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.inquiry.Arrivals;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.surroundings.Mutex;
import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Loops;
import dev.weft.controlplane.time.Moment;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the {@link Journal} of a running node. The control plane's threads only leave their news here. A turn words it,
 * syncs the ledger and then the journal's file, and only after that can a line be read. A disk that fails holds no line
 * back.
 */
public final class JournalKeeper implements Alerts {
    /** News without an alert shares one write with what follows in this time. */
    static final long GATHER_MILLIS = 2_000;

    /** So many turns in a row may leave a newcomer untold, whose line would lack its name for good. */
    static final int MAX_WAITING_TURNS = 10;

    private static final long ANSWER_MILLIS = 5_000;

    private final NodePlane node;
    private final Clock clock;
    private final ScheduledExecutorService worker;
    private final Map<NodeId, Account> stored;

    /** A backup holds the ledger, and no journal. */
    private final boolean isRestored;

    private final Loops.Loop loop = Loops.ofProcess().open("journal");

    /** Guards the five fields below. This object's monitor guards the news. */
    private final Mutex turns = new Mutex();

    private final Journal journal = new Journal();
    private final JournalFile file;
    private boolean isUnsaved;
    private int waitingTurns;
    private long rungFor;

    private final StateLines states;
    private final Deque<JournalLine> sighted = new ArrayDeque<>();
    private final Set<Entry> arrived = new HashSet<>();
    private Snapshot shown;
    private long turnWithinMillis = Long.MAX_VALUE;
    private volatile boolean isOpen;

    private BiFunction<List<MembershipEvent>, Snapshot, List<String>> writer = (alerts, snapshot) -> List.of();
    private volatile boolean hasReaders;
    private volatile Runnable bell = () -> {};

    /** Reads the node's folder, and writes nothing before {@link #start}. */
    public JournalKeeper(NodePlane node, Clock clock, ScheduledExecutorService worker) {
        this.node = node;
        this.clock = clock;
        this.worker = worker;
        shown = node.snapshot();
        file = new JournalFile(node.stateFolder());
        journal.add(file.read());
        List<JournalLine> lines = journal.whole().lines();
        states = new StateLines(lines);
        stored = lines.isEmpty() ? file.readFormer() : StateLines.accounts(lines);
        isRestored = stored.isEmpty()
                && shown.standing() == Snapshot.Standing.MEMBER
                && shown.view().members().size() > 1;
        if (lines.isEmpty()) {
            sighted.addAll(states.takeOver(stored, shown));
        }
    }

    /** What could not be read at the start. */
    public Optional<JournalFile.Damage> damage() {
        return file.damage();
    }

    /** The accounts with which the last run ended. */
    public Map<NodeId, Account> storedAccounts() {
        return stored;
    }

    /** The accounts of a run that begins now. */
    public Accounts resumeAccounts(Moment at) {
        Accounts accounts = new Accounts(stored, node.ranUntil(), at);
        return isRestored ? accounts.restored() : accounts;
    }

    /** Call it just before the node starts. It enters what the last run had stored in the ledger, and not yet here. */
    public synchronized void start(Snapshot first) {
        isOpen = true;
        node.onArrival(this::arrived);
        enter(first, AccountEvents.since(stored, first));
        turnWithin(GATHER_MILLIS);
    }

    /** Takes a snapshot with accounts and its events. It does not block. */
    public synchronized void see(Snapshot snapshot, List<MembershipEvent> events) {
        if (isOpen && enter(snapshot, events)) {
            turnWithin(0);
        } else if (!sighted.isEmpty()) {
            turnWithin(GATHER_MILLIS);
        }
    }

    /** Returns whether a reader is to be alerted. */
    private boolean enter(Snapshot snapshot, List<MembershipEvent> events) {
        shown = snapshot;
        Instant now = clock.instant();
        List<MembershipEvent> alerts =
                events.stream().flatMap(event -> event.alert(snapshot).stream()).toList();
        List<String> texts = hasReaders ? writer.apply(alerts, snapshot) : Collections.nCopies(alerts.size(), "");
        for (int i = 0; i < alerts.size(); i++) {
            MembershipEvent alert = alerts.get(i);
            sighted.add(states.see(alert.member(), alert, snapshot, now)
                    .orElseThrow()
                    .with(0, texts.get(i)));
        }
        snapshot.view()
                .members()
                .forEach(member -> states.see(member, null, snapshot, now).ifPresent(sighted::add));
        states.retain(snapshot.accounts().keySet());
        while (sighted.size() > Journal.MAX_LINES) {
            sighted.removeFirst();
        }
        return texts.stream().anyMatch(text -> !text.isEmpty());
    }

    private synchronized void arrived(List<Entry> entries) {
        if (!entries.isEmpty()) {
            // The others are found by their numbers.
            entries.stream().limit(Journal.MAX_LINES - arrived.size()).forEach(arrived::add);
            turnWithin(GATHER_MILLIS);
        }
    }

    private synchronized void turnWithin(long millis) {
        if (isOpen && millis < turnWithinMillis) {
            turnWithinMillis = millis;
            worker.schedule(() -> loop.run(() -> turns.run(this::turn)), millis, TimeUnit.MILLISECONDS);
        }
    }

    private void turn() {
        List<JournalLine> drafts;
        Set<Entry> entries;
        Snapshot snapshot;
        synchronized (this) {
            boolean hasNews = turnWithinMillis != Long.MAX_VALUE;
            turnWithinMillis = Long.MAX_VALUE;
            // A newcomer's ledger is not whole yet, so its entries would be worded wrongly.
            if (!isOpen || !hasNews || shown.standing() == Snapshot.Standing.JOINING) {
                return;
            }
            drafts = List.copyOf(sighted);
            entries = Set.copyOf(arrived);
            snapshot = shown;
            sighted.clear();
            arrived.clear();
        }
        Instant now = clock.instant();
        Map<NodeId, Long> read = journal.whole().read();
        boolean mayWait = waitingTurns < MAX_WAITING_TURNS;
        try {
            Optional<Arrivals> arrivals = await(node.read(ledger -> new Arrivals(ledger, read, entries, mayWait)));
            if (arrivals.isPresent()) {
                drafts = journal.draft(arrivals.get(), drafts, snapshot, now);
                // The next run would take a verdict that it reads again for a late one.
                isUnsaved |= arrivals.get().hasVerdict();
                waitingTurns = arrivals.get().awaitsName() ? waitingTurns + 1 : 0;
                if (waitingTurns > 0) {
                    turnWithin(GATHER_MILLIS);
                }
            }
        } finally {
            // No entry, whatever it holds, may cost an alert.
            journal.append(drafts, snapshot.accounts().keySet());
            isUnsaved |= !drafts.isEmpty();
            save();
            long newest = alerts().mapToLong(JournalLine::number).max().orElse(0);
            if (newest > rungFor) {
                rungFor = newest;
                bell.run();
            }
        }
    }

    private void save() {
        if (isOpen && isUnsaved && await(node.syncLedger()).orElse(false)) {
            isUnsaved = !file.save(journal.whole());
        }
    }

    /** Empty if the node has failed or is overloaded, which it reports itself. The next turn catches up. */
    private static <T> Optional<T> await(CompletableFuture<T> answer) {
        try {
            return Optional.of(Surroundings.current().join(answer, ANSWER_MILLIS));
        } catch (CompletionException e) {
            return Optional.empty();
        }
    }

    /** All lines up to now, the oldest first. It may wait for the disk. */
    public List<JournalLine> lines() {
        return turns.get(() -> {
            turn();
            return journal.whole().lines();
        });
    }

    @Override
    public synchronized void follow(BiFunction<List<MembershipEvent>, Snapshot, List<String>> writer, Runnable bell) {
        this.writer = writer;
        this.bell = bell;
    }

    @Override
    public void keepFor(Set<String> readers) {
        turns.run(() -> {
            turn();
            Map<String, Long> before = journal.whole().delivered();
            noteDelivered(readers.stream()
                    .collect(Collectors.toMap(
                            reader -> reader, reader -> before.getOrDefault(reader, journal.lastNumber()))));
            hasReaders = !readers.isEmpty();
        });
    }

    private Stream<JournalLine> alerts() {
        return journal.whole().lines().stream().filter(line -> !line.alert().isEmpty());
    }

    @Override
    public List<JournalLine> waiting(String reader) {
        return turns.get(() -> {
            long had = journal.whole().delivered().getOrDefault(reader, Long.MAX_VALUE);
            return alerts().filter(line -> line.number() > had).toList();
        });
    }

    @Override
    public void confirm(String reader, long number) {
        turns.run(() -> {
            Map<String, Long> delivered = new HashMap<>(journal.whole().delivered());
            delivered.computeIfPresent(reader, (same, had) -> Math.max(had, number));
            noteDelivered(delivered);
        });
    }

    private void noteDelivered(Map<String, Long> delivered) {
        isUnsaved |= !delivered.equals(journal.whole().delivered());
        journal.add(new Journal.Batch(List.of(), Map.of(), delivered));
        save();
    }

    /** Call it before the worker and the node end. */
    public void close() {
        turns.run(() -> {
            loop.run(this::turn);
            synchronized (this) {
                isOpen = false;
            }
        });
    }
}
