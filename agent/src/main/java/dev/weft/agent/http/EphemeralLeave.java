package dev.weft.agent.http;

import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.surroundings.Surroundings;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes an ephemeral member leave its network when its agent is stopped. */
public final class EphemeralLeave {
    /** Below the 10 s that container runtimes wait before they kill. */
    private static final int LIMIT_SECONDS = 5;

    private static final Logger LOG = LoggerFactory.getLogger(EphemeralLeave.class);

    private EphemeralLeave() {}

    /**
     * Does nothing on a permanent member. A failure is only logged, since an owner removes an absent member anyway.
     *
     * @return whether this machine has left
     */
    public static boolean run(AgentNode agent) {
        Snapshot snapshot = agent.snapshot();
        if (snapshot.view()
                .member(snapshot.self())
                .filter(self -> self.terms().isEphemeral())
                .isEmpty()) {
            return false;
        }
        try {
            Surroundings.current().get(agent.controlPlane().leave(), TimeUnit.SECONDS.toMillis(LIMIT_SECONDS));
            LOG.info("left the network, as an ephemeral member does when it is stopped");
            return true;
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("this ephemeral member could not leave its network: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
