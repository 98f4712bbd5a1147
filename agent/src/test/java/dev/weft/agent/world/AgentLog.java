package dev.weft.agent.world;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import dev.weft.controlplane.surroundings.Surroundings;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Takes what the processes of a {@link World} log. */
final class AgentLog implements AutoCloseable {
    /** No fault of the world excuses these: a pass or a task has failed, or an agent takes its own work for drift. */
    private static final Set<String> FAULTS =
            Set.of("reconcile.failed", "drift", "task.failed", "listener.failed", "nodeplane.failed");

    private static final Logger PRODUCT = (Logger) LoggerFactory.getLogger("dev.weft");

    private static final Appender<ILoggingEvent> TO_ITS_WORLD = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (Surroundings.current() instanceof VirtualProcess process && !process.hasEnded()) {
                process.world.log.take(process, event);
            }
        }
    };

    /** Worlds may run side by side, and the last one to close gives the logger back. */
    private static int open;

    private static @Nullable Level formerLevel;

    final List<String> faults = new ArrayList<>();

    private boolean isClosed;

    AgentLog() {
        takeLogger();
    }

    private static synchronized void takeLogger() {
        if (open++ == 0) {
            formerLevel = PRODUCT.getLevel();
            TO_ITS_WORLD.start();
            PRODUCT.addAppender(TO_ITS_WORLD);
            PRODUCT.setAdditive(false);
            PRODUCT.setLevel(World.IS_VERBOSE ? Level.INFO : Level.WARN);
        }
    }

    private static synchronized void returnLogger() {
        if (--open == 0) {
            PRODUCT.detachAppender(TO_ITS_WORLD);
            PRODUCT.setAdditive(true);
            PRODUCT.setLevel(formerLevel);
        }
    }

    private void take(VirtualProcess process, ILoggingEvent event) {
        String line = process + " " + event.getFormattedMessage() + " " + Objects.toString(event.getKeyValuePairs(), "")
                + ThrowableProxyUtil.asString(event.getThrowableProxy());
        process.world.log(line);
        if (FAULTS.contains(event.getMessage())) {
            faults.add(line);
        }
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            returnLogger();
        }
    }
}
