package dev.weft.agent.hosts;

import dev.weft.controlplane.surroundings.Surroundings;
import dev.weft.controlplane.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has NetworkManager's connectivity check paused while an exit blocks it. Only root may do that, so the agent leaves
 * its wish for the script {@code connectivity}, which the privileged unit runs.
 */
public final class ConnectivityCheck {
    private static final long RETRY_MILLIS = 30_000;
    private static final Logger LOG = LoggerFactory.getLogger(ConnectivityCheck.class);

    private final Path networkManager = Surroundings.current().file(Path.of("/run/NetworkManager"));
    private final Path wish;
    private final Path pause;
    private final Clock clock;
    private long nextMillis = Long.MIN_VALUE;

    /** @param wantedNames lies in the folder that the unit watches, which is named after the instance */
    public ConnectivityCheck(Path wantedNames, Clock clock) {
        this.wish = wantedNames.toAbsolutePath().resolveSibling("uses-exit");
        this.pause = networkManager.resolve("conf.d/weft-" + wish.getName(wish.getNameCount() - 2) + ".conf");
        this.clock = clock;
    }

    /** Called every few seconds. It asks again until it sees the result, since the unit can miss a signal. */
    public void update(boolean usesExit) {
        boolean wantsPause = usesExit && Files.isDirectory(networkManager);
        if (wantsPause == Files.exists(wish)
                && (wantsPause == Files.exists(pause) || clock.monotonicMillis() < nextMillis)) {
            return;
        }
        nextMillis = clock.monotonicMillis() + RETRY_MILLIS;
        try {
            if (wantsPause) {
                Path unusedWish = Files.write(wish, new byte[0]);
            } else {
                Files.deleteIfExists(wish);
            }
            Path unusedSignal = Files.write(wish.resolveSibling(WantedNames.SIGNAL), new byte[0]);
        } catch (IOException e) {
            LOG.debug("cannot change {}", wish, e);
        }
    }
}
