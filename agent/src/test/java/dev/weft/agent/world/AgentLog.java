package dev.weft.agent.world;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import dev.weft.controlplane.surroundings.Surroundings;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Takes what the processes of a {@link World} log. */
final class AgentLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    /** No fault of the world excuses these: a pass or a task has failed, or an agent takes its own work for drift. */
    private static final Set<String> FAULTS =
            Set.of("reconcile.failed", "drift", "task.failed", "listener.failed", "nodeplane.failed");

    final List<String> faults = new ArrayList<>();

    private final World world;
    private final Logger product = (Logger) LoggerFactory.getLogger("dev.weft");
    private final @Nullable Level formerLevel = product.getLevel();

    AgentLog(World world) {
        this.world = world;
        start();
        product.addAppender(this);
        product.setAdditive(false);
        product.setLevel(World.IS_VERBOSE ? Level.INFO : Level.WARN);
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (Surroundings.current() instanceof VirtualProcess process
                && process.world.equals(world)
                && !process.hasEnded()) {
            String line =
                    process + " " + event.getFormattedMessage() + " " + Objects.toString(event.getKeyValuePairs(), "")
                            + ThrowableProxyUtil.asString(event.getThrowableProxy());
            world.log(line);
            if (FAULTS.contains(event.getMessage())) {
                faults.add(line);
            }
        }
    }

    @Override
    public void close() {
        product.detachAppender(this);
        product.setAdditive(true);
        product.setLevel(formerLevel);
    }
}
