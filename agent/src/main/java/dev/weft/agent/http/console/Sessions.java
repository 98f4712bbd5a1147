package dev.weft.agent.http.console;

import dev.weft.agent.os.Clock;
import dev.weft.program.http.TokenAccess;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The unused links and the open sessions. They are kept in memory only, so a restart of the agent ends them. */
final class Sessions {
    /** Long enough to set up an ssh forward. */
    static final Duration LINK_LIFETIME = Duration.ofMinutes(10);

    /** Of links, and of sessions; one more ends the oldest. */
    static final int MAX_TOKENS = 16;

    private static final int TOKEN_BYTES = 32;

    private final Clock clock;
    private final RandomGenerator random;
    private final Deque<Token> links = new ArrayDeque<>();
    private final Deque<Token> sessions = new ArrayDeque<>();

    /**
     * A secret that ends by whichever clock gets there first: the monotonic one stands still while a laptop sleeps, and
     * the other can be set back.
     *
     * @param session how long the session lasts
     */
    private record Token(String secret, long endMillis, long endEpochSeconds, Duration session) {}

    Sessions(Clock clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
    }

    /** Returns the secret of a new link, which opens one session of the given length. */
    synchronized String link(Duration session) {
        return add(links, LINK_LIFETIME, session);
    }

    synchronized boolean isLink(String secret) {
        return find(links, secret).isPresent();
    }

    /** Uses a link up, and returns the secret of its session. */
    synchronized Optional<String> open(String link) {
        Optional<Token> found = find(links, link);
        found.ifPresent(links::remove);
        return found.map(token -> add(sessions, token.session(), token.session()));
    }

    /** For how long a session stays open; empty if it is not. */
    synchronized Optional<Duration> timeLeft(String secret) {
        return find(sessions, secret).map(this::timeLeft);
    }

    /** Ends all links and sessions, and returns how many sessions were open. */
    synchronized int endAll() {
        dropEnded(sessions);
        int open = sessions.size();
        sessions.clear();
        links.clear();
        return open;
    }

    private String add(Deque<Token> tokens, Duration lifetime, Duration session) {
        dropEnded(tokens);
        if (tokens.size() == MAX_TOKENS) {
            tokens.removeFirst();
        }
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        String secret = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        tokens.addLast(new Token(
                secret,
                clock.monotonicMillis() + lifetime.toMillis(),
                clock.epochSeconds() + lifetime.toSeconds(),
                session));
        return secret;
    }

    private Optional<Token> find(Deque<Token> tokens, String secret) {
        dropEnded(tokens);
        return tokens.stream()
                .filter(token -> TokenAccess.isSame(token.secret(), secret))
                .findFirst();
    }

    private void dropEnded(Deque<Token> tokens) {
        tokens.removeIf(token -> timeLeft(token).toMillis() <= 0);
    }

    private Duration timeLeft(Token token) {
        return Duration.ofMillis(Math.min(
                token.endMillis() - clock.monotonicMillis(), 1_000 * (token.endEpochSeconds() - clock.epochSeconds())));
    }
}
