package dev.weft.program.log;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LogbackServiceProvider;
import org.slf4j.ILoggerFactory;

/**
 * A logback provider that is silent until {@link Logging#start}. The launchers select it because the default provider
 * searches the class path for settings, which takes a tenth of the agent's startup time. Without a launcher, that
 * search finds {@link NoLogByDefault}.
 */
public final class SilentLogback extends LogbackServiceProvider {
    private final LoggerContext context = new LoggerContext();

    @Override
    public void initialize() {
        context.setMDCAdapter(getMDCAdapter());
        NoLogByDefault.silence(context);
        context.start();
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return context;
    }
}
