package dev.weft.program.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.slf4j.LoggerFactory;

/**
 * Turns logging on. Until then, and in every command except the daemon, nothing is logged: see {@link NoLogByDefault}.
 */
public final class Logging {
    private static final String OWN_LOGGERS = "dev.weft";

    private Logging() {}

    /** Starts logging to the stream; libraries log only warnings and errors. */
    public static void start(LogFormat format, LogLevel level, OutputStream stream) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        LogLineEncoder encoder = new LogLineEncoder(format);
        encoder.setContext(context);
        encoder.start();
        OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
        appender.setContext(context);
        appender.setEncoder(encoder);
        // An appender that is replaced closes its stream, and the next one writes to the same.
        appender.setOutputStream(new PrintStream(stream, true, StandardCharsets.UTF_8) {
            @Override
            public void close() {
                flush();
            }
        });
        appender.start();
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.detachAndStopAllAppenders();
        root.addAppender(appender);
        root.setLevel(Level.WARN);
        context.getLogger(OWN_LOGGERS).setLevel(Level.valueOf(level.name()));
    }

    /** Turns logging off again. */
    public static void stop() {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.getLogger(OWN_LOGGERS).setLevel(null);
        NoLogByDefault.silence(context);
    }
}
