package dev.weft.agent.http.console;

import dev.weft.agent.os.LineFile;
import dev.weft.agent.os.MachineException;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.time.Clock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The unused links and the open sessions. They outlast a restart, and only the hashes of their secrets are kept. */
final class Sessions {
    static final String FILE = "console-sessions";

    /** Long enough to fetch a phone, or to set up an ssh forward. */
    static final Duration LINK_LIFETIME = Duration.ofMinutes(10);

    /**
     * Of links, and of sessions; one more ends the oldest. Readers on this machine count apart, and so end no other.
     */
    static final int MAX_TOKENS = 16;

    private static final int TOKEN_BYTES = 32;
    private static final String HEADER = "weft console sessions 1";

    private final Clock clock;
    private final RandomGenerator random;
    private final @Nullable LineFile file;

    /**
     * Oldest first, each with its end on the monotonic clock. It ends by whichever clock gets there first: the
     * monotonic one stands still while a laptop sleeps, and the other can be set back.
     */
    private final Map<Pass, Long> passes = new LinkedHashMap<>();

    private String damage = "";
    private boolean isFileStale;

    /** A link or a session, at the one moment at which its secret is known. */
    record Issued(String secret, Pass pass) {}

    /** @param path null keeps them in memory only */
    Sessions(Clock clock, RandomGenerator random, @Nullable Path path) {
        this.clock = clock;
        this.random = random;
        this.file = path == null ? null : new LineFile(path, HEADER);
        try {
            if (file != null) {
                file.read("'sudo weft page --end' ends all sessions and removes it", line -> keep(Pass.parse(line)));
            }
        } catch (MachineException | KeyFileException e) {
            passes.clear();
            damage = String.valueOf(e.getMessage());
        }
    }

    /**
     * Makes a link, which opens one session on these terms.
     *
     * @throws MachineException if the file is damaged
     */
    synchronized Issued link(Pass.Terms terms) {
        if (!damage.isEmpty()) {
            throw new MachineException(damage);
        }
        return issue(true, terms);
    }

    /** Uses a link up, and opens its session. */
    synchronized Optional<Issued> open(String link) {
        Optional<Pass> found = find(link).filter(Pass::isLink);
        found.ifPresent(passes::remove);
        return found.map(pass -> issue(false, pass.terms()));
    }

    /** Comparing hashes tells nothing about a secret, however long it takes. */
    synchronized Optional<Pass> find(String secret) {
        String hash = hash(secret);
        return all().stream().filter(pass -> pass.hash().equals(hash)).findFirst();
    }

    synchronized List<Pass> all() {
        end(pass -> timeLeft(pass).toMillis() <= 0);
        return List.copyOf(passes.keySet());
    }

    /** Ends the links and sessions that match, and returns them. */
    synchronized List<Pass> end(Predicate<Pass> which) {
        List<Pass> ended = passes.keySet().stream().filter(which).toList();
        ended.forEach(passes::remove);
        if (!ended.isEmpty() || isFileStale) {
            save();
        }
        return ended;
    }

    /** Ends all links and sessions, also those in a damaged file, and returns them. */
    synchronized List<Pass> endAll() {
        List<Pass> ended = all();
        passes.clear();
        damage = "";
        save();
        return ended;
    }

    /** Whether a restart could bring back what has ended, because the disk is read-only. */
    synchronized boolean isFileStale() {
        return isFileStale;
    }

    synchronized Duration timeLeft(Pass pass) {
        long now = clock.monotonicMillis();
        return Duration.ofMillis(Math.min(
                passes.getOrDefault(pass, now) - now, 1_000 * (pass.endEpochSeconds() - clock.epochSeconds())));
    }

    private Issued issue(boolean isLink, Pass.Terms terms) {
        List<Pass> same = all().stream()
                .filter(pass -> pass.isLink() == isLink && pass.terms().isLocalReader() == terms.isLocalReader())
                .toList();
        if (same.size() >= MAX_TOKENS) {
            passes.remove(same.get(0));
        }
        byte[] bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        String secret = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
        Pass pass = new Pass(hash(secret), isLink, clock.epochSeconds() + lifetimeSeconds(isLink, terms), terms);
        keep(pass);
        save();
        return new Issued(secret, pass);
    }

    private void keep(Pass pass) {
        long secondsLeft =
                Math.min(pass.endEpochSeconds() - clock.epochSeconds(), lifetimeSeconds(pass.isLink(), pass.terms()));
        passes.put(pass, clock.monotonicMillis() + 1_000 * secondsLeft);
    }

    private static long lifetimeSeconds(boolean isLink, Pass.Terms terms) {
        return (isLink ? LINK_LIFETIME : terms.length()).toSeconds();
    }

    /** A file that cannot be brought up to date is removed: losing all sessions is better than reviving one. */
    private void save() {
        if (file != null) {
            if (!passes.isEmpty()) {
                file.write(passes.keySet().stream().map(Pass::line).toList());
            }
            isFileStale = (passes.isEmpty() || !file.isSaved()) && !file.delete();
        }
    }

    private static String hash(String secret) {
        return HexFormat.of().formatHex(Hashes.sha256(secret.getBytes(StandardCharsets.UTF_8)));
    }
}
