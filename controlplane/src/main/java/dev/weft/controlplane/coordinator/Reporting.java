package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.coordinator.protocol.Bodies.Registered;
import dev.weft.controlplane.coordinator.protocol.Datagram;
import dev.weft.controlplane.coordinator.protocol.Report;
import dev.weft.controlplane.coordinator.protocol.Session;
import dev.weft.controlplane.coordinator.protocol.Update;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One session with the coordinator. Reports every second, retries promptly if there is no response, and accepts only
 * updates that are new and sealed by the coordinator it registered with.
 */
final class Reporting {
    /** Until the round-trip time is known, a report counts as lost after this long without a response. */
    static final long MAX_RETRY_MILLIS = 250;

    private static final long MIN_RETRY_MILLIS = 50;

    /** The retry delay as a multiple of the last round-trip time; each further retry waits twice as long. */
    private static final int PATIENCE = 3;

    /** The number of fast retries of a lost report before the client waits for the next regular heartbeat. */
    static final int MAX_RETRIES = 4;

    /** A short delay, so that events that arrive together trigger one report. */
    private static final long SOON_MILLIS = 20;

    /** What has waited in the socket while a report was overdue for this long says nothing of the present. */
    private static final long STALL_MILLIS = 10_000;

    /** How many times this machine sends the same entries of its own if the coordinator does not accept them. */
    private static final int MAX_REPEATS = 5;

    private final Crypto crypto;
    private final Session session;
    private final LocalEntries local;
    private final long heartbeatMillis;
    private long counter;
    private long beatAt;
    /** The counter of the first report since the last response. */
    private long unansweredFrom = 1;

    private int unanswered;
    private long nextAt;
    private long sentAt;
    private long retryMillis = MAX_RETRY_MILLIS;
    private boolean leaving;

    /** Whether no report since a stall has been answered yet. */
    private boolean hasStalled;

    private long run;
    private byte @Nullable [] updateKey;
    private long lastUpdate;
    private long entries;
    private long statuses;
    /** How much of this machine's feed the coordinator holds. */
    private long ownHeadAtCoordinator = Long.MAX_VALUE;

    private int repeats;

    Reporting(Crypto crypto, NodeId self, Registered registered, LocalEntries local, long now) {
        this.crypto = crypto;
        this.session = new Session(self, registered.session(), registered.sessionKey());
        this.local = local;
        this.heartbeatMillis = registered.heartbeatMillis();
        this.beatAt = now;
        this.nextAt = now;
    }

    /** Resumes where the previous session ended, since the coordinator is usually the same. */
    void continueFrom(Reporting before) {
        run = before.run;
        entries = before.entries;
        statuses = before.statuses;
    }

    long nextAt() {
        return nextAt;
    }

    long heartbeatMillis() {
        return heartbeatMillis;
    }

    /** Brings the next report forward. */
    void soon(long now) {
        nextAt = Math.min(nextAt, now + SOON_MILLIS);
    }

    /** Called when there are new local entries. If this machine wrote them, they are sent to the coordinator soon. */
    void changed(long now) {
        repeats = 0;
        if (hasOwnNews()) {
            soon(now);
        }
    }

    private boolean hasOwnNews() {
        return repeats < MAX_REPEATS && local.read(feeds -> feeds.rank(session.node())) > ownHeadAtCoordinator;
    }

    void leave(long now) {
        leaving = true;
        nextAt = now;
    }

    boolean isOf(Datagram stranger) {
        return stranger.node().equals(session.node())
                && stranger.context() == session.number()
                && stranger.counter() >= unansweredFrom
                && stranger.counter() <= counter;
    }

    /** Builds the report that is due. */
    byte[] report(long now) {
        noteStall(now);
        if (now >= beatAt + heartbeatMillis) {
            beatAt = now;
            unanswered = Math.min(unanswered, MAX_RETRIES + 1);
        }
        nextAt = unanswered < MAX_RETRIES
                ? now + (retryMillis << unanswered)
                : Math.max(beatAt + heartbeatMillis, now + MAX_RETRY_MILLIS);
        sentAt = now;
        unanswered++;
        counter++;
        Report report = new Report(
                run,
                lastUpdate,
                local.read(feeds -> feeds.digest()),
                entries,
                statuses,
                leaving,
                leaving ? List.of() : ownNews());
        return Datagram.seal(
                        crypto,
                        session.key(),
                        Datagram.Kind.REPORT,
                        session.node(),
                        session.number(),
                        counter,
                        report.encode())
                .encode();
    }

    private void noteStall(long now) {
        if (now - nextAt > STALL_MILLIS) {
            hasStalled = true;
            unansweredFrom = counter + 1;
        }
    }

    /** Returns this machine's own entries that the coordinator lacks, as many as fit. */
    private List<byte[]> ownNews() {
        List<Entry> lacking = ownHeadAtCoordinator == Long.MAX_VALUE || repeats >= MAX_REPEATS
                ? List.of()
                : local.read(feeds -> feeds.rank(session.node()) > ownHeadAtCoordinator
                        ? feeds.after(session.node(), ownHeadAtCoordinator, Report.MAX_ENTRIES)
                        : List.of());
        List<byte[]> fitting = new ArrayList<>();
        int left = Report.ENTRY_BUDGET_BYTES;
        for (Entry entry : lacking) {
            left -= entry.wireLength() + 3;
            if (left < 0) {
                break;
            }
            fitting.add(entry.wire());
        }
        repeats = fitting.isEmpty() ? repeats : repeats + 1;
        return fitting;
    }

    /**
     * Opens an update. Returns empty if the datagram is not an update, is stale, or was not sealed by the coordinator.
     */
    Optional<Update> open(Datagram datagram, long now) {
        boolean isSameRun = updateKey != null && datagram.context() == run;
        if (datagram.kind() != Datagram.Kind.UPDATE
                || !datagram.node().equals(session.node())
                || (isSameRun && datagram.counter() <= lastUpdate)) {
            return Optional.empty();
        }
        byte[] key = isSameRun && updateKey != null ? updateKey : session.keyOfRun(crypto, datagram.context());
        byte[] plain = datagram.open(crypto, key);
        if (plain == null) {
            return Optional.empty();
        }
        try {
            Update update = Update.decode(plain);
            noteStall(now);
            boolean answers = update.answers() >= unansweredFrom && update.answers() <= counter;
            if (!answers && (hasStalled || !isSameRun)) {
                // It has waited, or is a replay of an update sent before the coordinator restarted.
                return Optional.empty();
            }
            hasStalled = false;
            if (!isSameRun) {
                begin(datagram.context(), key, update);
                nextAt = now;
            }
            lastUpdate = datagram.counter();
            if (answers) {
                if (unanswered == 1) {
                    retryMillis = Math.clamp(PATIENCE * (now - sentAt), MIN_RETRY_MILLIS, MAX_RETRY_MILLIS);
                }
                unanswered = 0;
                unansweredFrom = counter + 1;
                nextAt = isSameRun ? Math.max(beatAt + heartbeatMillis, now) : now;
            }
            return Optional.of(update);
        } catch (MalformedException e) {
            return Optional.empty();
        }
    }

    /**
     * Starts following a new run at the current end of its log; the digests reveal any earlier entries that are
     * missing.
     */
    private void begin(long newRun, byte[] key, Update update) {
        updateKey = key;
        lastUpdate = 0;
        if (run == newRun) {
            return;
        }
        run = newRun;
        entries = update.log().all();
        statuses = 0;
    }

    /**
     * Advances to the end of the update.
     *
     * @return whether the update follows the previous one without a gap; if not, the lost part will be resent
     */
    boolean follow(Update update, long now) {
        if (update.own() != ownHeadAtCoordinator) {
            repeats = 0;
        }
        ownHeadAtCoordinator = update.own();
        if (update.log().from() > entries && local.read(feeds -> feeds.digest()) == update.digest()) {
            // A machine that already holds the same entries is not sent the log.
            entries = update.log().from();
        }
        boolean follows =
                update.log().from() <= entries && update.statuses().window().from() <= statuses;
        if (follows) {
            entries = Math.max(entries, update.log().to());
            statuses = Math.max(statuses, update.statuses().window().to());
        }
        boolean isBehind = entries < update.log().all()
                || statuses < update.statuses().window().all();
        if (!follows || isBehind || hasOwnNews()) {
            soon(now);
        }
        return follows;
    }
}
