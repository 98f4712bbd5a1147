package dev.weft.chat.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A user-supplied program that is run for each notification. It gets no arguments: text from other members reaches it
 * only as data on standard input. Only one instance runs at a time, with a time limit.
 */
final class NotifyProgram {
    static final int MAX_WAITING = 16;
    static final long TIME_LIMIT_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(NotifyProgram.class);
    private static final ThreadFactory THREADS =
            Thread.ofPlatform().name("weft-chat-notify").daemon().factory();

    private final Path program;
    private final long timeLimitMillis;
    private final ThreadPoolExecutor worker =
            new ThreadPoolExecutor(0, 1, 30, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING), THREADS);

    NotifyProgram(Path program, long timeLimitMillis) {
        this.program = program;
        this.timeLimitMillis = timeLimitMillis;
    }

    /** Queues a run of the program with one line of JSON; does not block. */
    void enqueue(String json) {
        try {
            worker.execute(() -> run(json));
        } catch (RejectedExecutionException e) {
            LOG.atWarn()
                    .setMessage("notify.dropped")
                    .addKeyValue("reason", MAX_WAITING + " notifications wait for " + program + " already")
                    .log();
        }
    }

    private void run(String json) {
        try {
            Process process = new ProcessBuilder(program.toString())
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
            // The program might never exit or read. Killing it breaks the pipe, which unblocks this thread.
            Executor later = CompletableFuture.delayedExecutor(timeLimitMillis, TimeUnit.MILLISECONDS);
            CompletableFuture<Void> limit = CompletableFuture.runAsync(() -> end(process), later);
            write(process, json);
            int exitCode = process.waitFor();
            if (limit.isDone()) {
                failed("it did not end within " + timeLimitMillis + " ms");
            } else if (exitCode != 0) {
                failed("exit code " + exitCode);
            }
            limit.cancel(false);
        } catch (IOException e) {
            failed(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void write(Process process, String json) {
        try (OutputStream input = process.getOutputStream()) {
            input.write((json + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.debug("notify.unread", e); // the program need not read its input
        }
    }

    private static void end(Process process) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    private void failed(String reason) {
        LOG.atWarn()
                .setMessage("notify.failed")
                .addKeyValue("program", program)
                .addKeyValue("reason", reason)
                .log();
    }
}
