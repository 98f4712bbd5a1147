package dev.weft.agent.dns;

import dev.weft.agent.dns.Handling.Server;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The way of one query from server to server. It has no socket and no clock: {@link LookupLoop} carries it out.
 * Messages pass unchanged and are not cached, so DNSSEC works end to end.
 */
final class Lookup {
    /** Clients give up after 5 s. Until then, there is no reason to stop waiting for the last server. */
    static final int CLIENT_PATIENCE_MILLIS = 4_500;

    private static final int HEADER_BYTES = 12;

    final byte[] query;
    private final boolean isTcp;
    private final int patienceMillis;
    private final Deque<Turn> turns;
    private final Set<Server> askedAgain = new HashSet<>();

    /** Null unless the turns are those of the network's servers. */
    private @Nullable Failover failover;

    private @Nullable Supplier<List<Turn>> fallBack;
    private @Nullable Attempt attempt;
    private long startMillis;
    private byte @Nullable [] response;
    private boolean cameByTcp;
    private String reason = "there is no server";

    /** Asks these servers in turn. If all fail or refuse, the last such response counts: it may give the reason. */
    Lookup(byte[] query, boolean isTcp, List<Turn> turns, int patienceMillis) {
        this.query = query;
        this.isTcp = isTcp;
        this.turns = new ArrayDeque<>(turns);
        this.patienceMillis = patienceMillis;
    }

    /**
     * Asks the network's servers first. Filters block by refusing and validators by failing, so neither is bypassed.
     *
     * @param fallBack for the case that all are down; null if the query should then fail
     */
    Lookup(byte[] query, boolean isTcp, List<Turn> turns, Failover failover, @Nullable Supplier<List<Turn>> fallBack) {
        this(query, isTcp, turns, CLIENT_PATIENCE_MILLIS);
        this.failover = failover;
        this.fallBack = fallBack;
    }

    /** Begins the first or the next attempt; null if the look-up is over. */
    @Nullable
    Attempt proceed(long nowMillis) {
        if (attempt == null) {
            startMillis = nowMillis;
        }
        if (turns.isEmpty() && fallBack != null) {
            turns.addAll(fallBack.get());
            fallBack = null;
            failover = null;
        }
        Turn turn = turns.poll();
        if (turn == null) {
            return null;
        }
        long patientUntil = turns.isEmpty() && fallBack == null ? startMillis + patienceMillis : nowMillis;
        attempt = new Attempt(turn, isTcp, nowMillis, Math.max(patientUntil, nowMillis + turn.waitMillis()));
        return attempt;
    }

    /** Returns false for a message that is no response to the query, which changes nothing. */
    boolean received(Attempt by, byte[] message, boolean byTcp) {
        if (message.length < HEADER_BYTES || !Arrays.equals(message, 0, Short.BYTES, query, 0, Short.BYTES)) {
            return false;
        }
        response = message;
        cameByTcp = byTcp;
        fallBack = null;
        boolean isRefusal = Responder.isRefusal(message);
        if (failover != null) {
            failover.answered(by.turn.server(), isRefusal);
        }
        if (!Responder.isServerFailure(message) || (isRefusal && failover != null)) {
            turns.clear();
        }
        return true;
    }

    void gaveUp(Attempt on) {
        reason = on.reason();
        Server server = on.turn.server();
        if (failover == null) {
            return;
        }
        if (on.isRejected() || !failover.hasAnsweredSince(server, on.startMillis)) {
            failover.silent(server, reason);
            return;
        }
        // The server is busy or the name is slow. Neither is a reason to go past a filter.
        fallBack = null;
        if (askedAgain.add(server)) {
            turns.add(new Turn(server, on.turn.port(), on.turn.meshIndex(), Turn.WAIT_MILLIS));
        }
    }

    /** Empty if no server has responded. */
    Optional<byte[]> response() {
        return Optional.ofNullable(response);
    }

    boolean cameByTcp() {
        return cameByTcp;
    }

    /** Why the last server without a response has none. */
    String reason() {
        return reason;
    }
}
