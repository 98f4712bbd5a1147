package dev.weft.chat.files;

import dev.weft.chat.conversation.FileId;
import dev.weft.chat.core.files.FileExchange;
import dev.weft.chat.core.files.FileWork;
import dev.weft.controlplane.time.Moment;
import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the file exchange's disk I/O on its own thread, so that messages do not wait for the disk. */
public final class FileWorker implements AutoCloseable {
    static final int MAX_WAITING = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(FileWorker.class);
    private static final ThreadFactory THREADS =
            Thread.ofPlatform().name("weft-chat-files").daemon().factory();

    private final FileFolder folder;
    private final Consumer<Result> results;
    private final ThreadPoolExecutor thread =
            new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING), THREADS);

    /** The outcome of a task, to be applied on the thread that owns the exchange. */
    @FunctionalInterface
    public interface Result {
        void applyTo(FileExchange files, Moment now);
    }

    public FileWorker(FileFolder folder, Consumer<Result> results) {
        this.folder = folder;
        this.results = results;
    }

    /** Queues the work without blocking. If the queue is full, the work is dropped and will be requested again. */
    public void begin(FileWork work) {
        try {
            thread.execute(() -> run(work));
        } catch (RejectedExecutionException e) {
            LOG.warn("files.too-much");
        }
    }

    private void run(FileWork work) {
        switch (work) {
            case FileWork.Read read -> {
                byte[] bytes = read(read);
                results.accept((files, now) -> files.read(read.connection(), read.file(), read.offset(), bytes));
            }
            case FileWork.Write write -> attempt(write.file(), () -> write(write));

            case FileWork.Check check ->
                attempt(check.file(), () -> {
                    boolean isRight = folder.check(check.file());
                    results.accept((files, now) -> files.checked(check.file(), isRight, now));
                });

            case FileWork.Forget forget -> attempt(forget.file(), () -> folder.forget(forget.file()));

            case FileWork.Remove remove -> attempt(remove.file(), () -> folder.remove(remove.file()));
        }
    }

    private byte[] read(FileWork.Read read) {
        try {
            return folder.read(read.file(), read.offset(), read.length());
        } catch (IOException | RuntimeException e) {
            LOG.warn("files.not-read", e);
            return new byte[0];
        }
    }

    /** Skips pieces that follow a failed write. */
    private void write(FileWork.Write write) throws IOException {
        if (write.offset() == 0 || folder.bytes(write.file()) == write.offset()) {
            folder.write(write.file(), write.offset(), write.bytes());
            long bytes = write.offset() + write.bytes().length;
            results.accept((files, now) -> files.written(write.file(), bytes, now));
        }
    }

    private interface Attempt {
        void run() throws IOException;
    }

    private void attempt(FileId file, Attempt attempt) {
        try {
            attempt.run();
        } catch (IOException | RuntimeException e) {
            long there = there(file);
            String reason = String.valueOf(e.getMessage());
            results.accept((files, now) -> files.failed(file, there, reason, now));
        }
    }

    private long there(FileId file) {
        try {
            return folder.bytes(file);
        } catch (IOException e) {
            return 0;
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
