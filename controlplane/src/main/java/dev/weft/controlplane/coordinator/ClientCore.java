package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.coordinator.CoordinatorState.Phase;
import dev.weft.controlplane.coordinator.Outgoing.Answer;
import dev.weft.controlplane.coordinator.Outgoing.Ask;
import dev.weft.controlplane.coordinator.protocol.AuthorIndex;
import dev.weft.controlplane.coordinator.protocol.Datagram;
import dev.weft.controlplane.coordinator.protocol.StatusChanges.Heard;
import dev.weft.controlplane.coordinator.protocol.Update;
import dev.weft.controlplane.coordinator.protocol.Update.Notice;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Backoff;
import dev.weft.controlplane.time.Moment;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The coordinator client's sans-IO core: it takes input and the time, and returns datagrams, requests and
 * notifications. One thread drives it.
 *
 * <pre>
 *   has no session      registers over HTTPS, retrying with backoff
 *   has one             reports each second; registers again when nothing comes back for some seconds
 *   digests differ      one {@link EntryExchange} round after another, until they are equal
 * </pre>
 */
final class ClientCore {
    /** The client tries a new session after this long without a response. */
    static final long SILENT_MILLIS = 5_000;

    /** How long entries may be in transit; they usually take much less. */
    static final long DIFFERENT_MILLIS = 1_500;

    private static final long FIRST_RETRY_MILLIS = 1_000;
    private static final long LAST_RETRY_MILLIS = 30_000;

    private static final long RETRY_AT_ONCE_MILLIS = 100;

    /** Staggers comparisons in a large network, because the first comparison supplies what most members lack. */
    private static final long SPREAD_MILLIS_PER_MEMBER = 2;

    private final CoordinatorAddress coordinator;
    private final Crypto crypto;
    private final LocalEntries local;
    private final RandomGenerator random;
    private final RegistrationClient registrationClient;
    private final EntryExchange entryExchange;
    private final CoordinatorStateTracker standing;
    private final Outgoing outgoing = new Outgoing();
    private final AuthorIndex authors = new AuthorIndex();
    private final Backoff registering;
    private final Backoff comparing;
    private final Map<NodeId, MemberStatus> statuses;
    private boolean hasStatusNews;
    private @Nullable Reporting reporting;
    private @Nullable Ask asked;
    private String token = "";
    private long registerAt;
    private long compareAt = Long.MAX_VALUE;
    private boolean isGone;
    private long theirDigest;

    /**
     * Creates a client that starts connecting.
     *
     * @param statuses an empty map in which the client keeps the statuses that the coordinator reports
     */
    ClientCore(
            CoordinatorAddress coordinator,
            RegistrationClient registrationClient,
            EntryExchange entryExchange,
            Crypto crypto,
            LocalEntries local,
            Map<NodeId, MemberStatus> statuses,
            RandomGenerator random,
            Moment now) {
        this.coordinator = coordinator;
        this.crypto = crypto;
        this.local = local;
        this.statuses = statuses;
        this.random = random;
        this.registrationClient = registrationClient;
        this.entryExchange = entryExchange;
        this.standing = new CoordinatorStateTracker(coordinator, now);
        this.registering = new Backoff(FIRST_RETRY_MILLIS, LAST_RETRY_MILLIS);
        this.comparing = new Backoff(FIRST_RETRY_MILLIS, LAST_RETRY_MILLIS);
        this.registerAt = now.millis();
    }

    CoordinatorState state() {
        return standing.state();
    }

    CoordinatorStateTracker.Expiring expiringState() {
        return standing.expiring();
    }

    /** Whether the coordinator has confirmed that it no longer tracks this machine. */
    boolean isGone() {
        return isGone;
    }

    Outgoing.Step takeStep() {
        return outgoing.take();
    }

    /** The time at which {@link #wake} is next due. */
    long nextWakeMillis() {
        Reporting current = reporting;
        long report = current == null ? Long.MAX_VALUE : current.nextAt();
        return asked != null ? report : Math.min(report, Math.min(registerAt, compareAt));
    }

    /** Runs any work that is due. */
    void wake(Moment now) {
        Reporting current = reporting;
        if (current != null && now.millis() >= current.nextAt()) {
            outgoing.send(current.report(now.millis()));
            compareDigests(now);
        }
        if (asked == null && now.millis() >= registerAt) {
            registerAt = now.millis() + spread(registering.next());
            ask(registrationClient.request(false, now));
        } else if (asked == null && current != null && now.millis() >= compareAt) {
            compareAt = now.millis() + spread(comparing.next());
            ask(entryExchange.begin(token));
        }
        standing.update(now, current == null ? 0 : current.heartbeatMillis(), entryExchange);
    }

    private void ask(Ask next) {
        asked = next;
        outgoing.ask(next);
    }

    /** Called when this machine's entries have changed. */
    void entriesChanged(Moment now) {
        Reporting current = reporting;
        if (current != null) {
            current.changed(now.millis());
        }
    }

    /** Asks the coordinator to stop tracking this machine's liveness. */
    void leave(Moment now) {
        Reporting current = reporting;
        isGone = current == null;
        if (current != null) {
            current.leave(now.millis());
        }
    }

    /** Handles an incoming datagram. */
    void receive(byte[] bytes, Moment now) {
        Reporting current = reporting;
        if (current == null) {
            return;
        }
        try {
            Datagram datagram = Datagram.decode(bytes);
            if (datagram.kind() == Datagram.Kind.STRANGER && current.isOf(datagram)) {
                // Anyone can forge this datagram, so keep the session until a new one replaces it.
                registerAt = Math.min(registerAt, now.millis() + random.nextLong(FIRST_RETRY_MILLIS));
            } else {
                current.open(datagram, now.millis()).ifPresent(update -> take(current, update, now));
            }
        } catch (MalformedException e) {
            // A stray datagram says nothing about the coordinator.
            return;
        }
    }

    private void take(Reporting current, Update update, Moment now) {
        boolean isFirst = standing.heard(now, update.notice());
        registering.reset();
        registerAt = now.millis() + SILENT_MILLIS + random.nextLong(SILENT_MILLIS);
        isGone |= update.notice() == Notice.FORGOTTEN;
        theirDigest = update.digest();
        // Entries are signed, and count even after a gap. A machine that they revoke could not ask for them again.
        entryExchange.take(update.entries(), outgoing);
        Map<NodeId, Heard> changes = namesOf(update);
        if (changes == null) {
            // This machine has gained entries since its last report; the next report reflects them.
            current.soon(now.millis());
        } else if (current.follow(update, now.millis())) {
            hasStatusNews |= isFirst;
            for (Map.Entry<NodeId, Heard> each : changes.entrySet()) {
                hasStatusNews |= apply(each.getKey(), each.getValue());
            }
            if (hasStatusNews
                    && !update.statuses().window().hasMore()
                    && entryExchange.doubt().isEmpty()) {
                hasStatusNews = false;
                outgoing.show(statuses);
            }
        }
        compareDigests(now);
        standing.update(now, current.heartbeatMillis(), entryExchange);
    }

    /**
     * Resolves the status changes to node ids. Returns null if they use places that cannot be resolved because the two
     * sides hold different entries.
     */
    private @Nullable Map<NodeId, Heard> namesOf(Update update) {
        Map<Integer, Heard> byPlace = update.statuses().byIndex();
        if (byPlace.isEmpty()) {
            return update.statuses().changes();
        }
        AuthorIndex places = local.read(feeds -> feeds.digest() == update.digest() ? authors.update(feeds) : null);
        if (places == null || byPlace.keySet().stream().anyMatch(place -> place >= places.size())) {
            return null;
        }
        Map<NodeId, Heard> changes = new HashMap<>(update.statuses().changes());
        byPlace.forEach((place, heard) -> changes.put(places.at(place), heard));
        return changes;
    }

    private boolean apply(NodeId node, Heard heard) {
        MemberStatus status = switch (heard) {
            case NOTHING -> null;
            case ALIVE -> MemberStatus.ALIVE;
            case SUSPECT -> MemberStatus.SUSPECT;
            case DEAD -> MemberStatus.DEAD;
        };
        return status == null ? statuses.remove(node) != null : statuses.put(node, status) != status;
    }

    private void compareDigests(Moment now) {
        if (!standing.isHeard()) {
            return;
        }
        if (local.read(feeds -> feeds.digest()) == theirDigest) {
            compareAt = Long.MAX_VALUE;
            comparing.reset();
            entryExchange.isEqual();
            standing.equal(true, now);
        } else if (compareAt == Long.MAX_VALUE) {
            // A newly connected client lacks many entries, and they are not already in transit.
            long members =
                    standing.wasEqual() ? local.read(feeds -> feeds.authors().size()) : 0;
            long usual = standing.wasEqual() ? DIFFERENT_MILLIS : 0;
            compareAt = now.millis() + usual + random.nextLong(1 + SPREAD_MILLIS_PER_MEMBER * members);
            standing.equal(false, now);
        }
    }

    /** Handles the response to a request, or its failure. */
    void answered(Answer answer, Moment now) {
        Ask question = asked;
        asked = null;
        if (question == null) {
            return;
        }
        if (question.path().equals(RegistrationClient.PATH)) {
            registered(registrationClient.answered(answer), now);
            return;
        }
        if (!answer.isGood()) {
            // A stale token or a full store: the next round retries, and the reports reveal the cause.
            return;
        }
        try {
            entryExchange.answered(question, answer, outgoing).ifPresentOrElse(this::ask, () -> {
                if (entryExchange.doubt().isEmpty()) {
                    compareAt = Math.min(compareAt, now.millis() + FIRST_RETRY_MILLIS);
                }
            });
        } catch (MalformedException e) {
            standing.failed(Phase.AWAY, coordinator + " sends " + e.getMessage());
        }
    }

    private void registered(RegistrationClient.Outcome outcome, Moment now) {
        outcome.registered()
                .ifPresentOrElse(
                        registered -> {
                            Reporting next =
                                    new Reporting(crypto, registrationClient.self(), registered, local, now.millis());
                            if (reporting != null) {
                                next.continueFrom(reporting);
                            }
                            reporting = next;
                            token = registered.token();
                            standing.registered(now);
                            registerAt = now.millis() + SILENT_MILLIS + spread(registering.next());
                        },
                        () -> {
                            standing.failed(outcome.phase(), outcome.text());
                            if (outcome.again()) {
                                registerAt = now.millis() + RETRY_AT_ONCE_MILLIS;
                            }
                        });
        standing.update(now, reporting == null ? 0 : reporting.heartbeatMillis(), entryExchange);
    }

    /**
     * Adds jitter, with half of the delay fixed and the rest random, because thousands of machines retry against the
     * same coordinator.
     */
    private long spread(long millis) {
        return millis / 2 + random.nextLong(millis / 2 + 1);
    }
}
