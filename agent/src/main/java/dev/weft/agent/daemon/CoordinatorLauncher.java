package dev.weft.agent.daemon;

import dev.weft.agent.os.Host;
import dev.weft.agent.os.ServiceManager;
import dev.weft.controlplane.coordinator.service.CoordinatorService;
import dev.weft.controlplane.coordinator.service.CoordinatorSettings;
import dev.weft.controlplane.surroundings.Surroundings;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a coordinator until a signal ends it. */
public final class CoordinatorLauncher {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorLauncher.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    private CoordinatorLauncher() {}

    /**
     * Returns only when the coordinator fails.
     *
     * @param running called once the coordinator is serving
     */
    public static void run(CoordinatorSettings settings, String version, Consumer<CoordinatorService> running) {
        ServiceManager manager = ServiceManager.of(Host.current().environment());
        CoordinatorService service = CoordinatorService.start(settings);
        Host.current().onSignal("shutdown", () -> {
            manager.stopping();
            service.close();
            Host.current().exitCleanly();
        });
        LOG.atInfo()
                .addKeyValue("version", version)
                .addKeyValue("network", service.network())
                .addKeyValue("listen", service.address())
                .addKeyValue("key", service.key())
                .log("coordinator.ready");
        running.accept(service);
        manager.ready("serves network " + service.network());
        throw new AgentException(failure(service, manager));
    }

    private static String failure(CoordinatorService service, ServiceManager manager) {
        while (true) {
            try {
                String reason = Surroundings.current().get(service.ended(), POLL_INTERVAL.toMillis());
                if (!reason.isEmpty()) {
                    return reason;
                }
                // A signal stopped the service, and the process is about to exit.
                Surroundings.current().pause(Surroundings.FOREVER);
            } catch (TimeoutException e) {
                if (service.isAlive(POLL_INTERVAL)) {
                    manager.alive();
                }
            } catch (ExecutionException e) {
                return String.valueOf(e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return "interrupted";
            }
        }
    }
}
