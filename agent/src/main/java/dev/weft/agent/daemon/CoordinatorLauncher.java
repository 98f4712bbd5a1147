package dev.weft.agent.daemon;

import dev.weft.agent.os.ServiceManager;
import dev.weft.controlplane.coordinator.service.CoordinatorService;
import dev.weft.controlplane.coordinator.service.CoordinatorSettings;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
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
        ServiceManager manager = ServiceManager.of(System.getenv());
        CoordinatorService service = CoordinatorService.start(settings);
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            manager.stopping();
                            service.close();
                            // The JVM would exit with 143, but this is a clean shutdown.
                            Runtime.getRuntime().halt(0);
                        },
                        "shutdown"));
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
                String reason = service.ended().get(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                if (!reason.isEmpty()) {
                    return reason;
                }
                // A signal stopped the service, and the process is about to exit.
                LockSupport.park();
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
