package dev.weft.lab;

import dev.weft.lab.process.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Background traffic during a failure: each node repeatedly writes to the group and to every other node, whether or not
 * its daemon is running.
 */
final class ChatTraffic implements AutoCloseable {
    private static final int MAX_TURNS = 100;
    private static final Duration PAUSE = Duration.ofMillis(60);

    private final List<CompletableFuture<Void>> writers = new ArrayList<>();
    private final ExecutorService threads;
    private volatile boolean stopped;

    private ChatTraffic(int writers) {
        this.threads = Executors.newFixedThreadPool(writers);
    }

    /**
     * Starts the traffic.
     *
     * @param mark included in every text to make it unique
     */
    static ChatTraffic start(ChatPosts posts, ChatJudge judge, List<Integer> nodes, String mark) {
        ChatTraffic traffic = new ChatTraffic(nodes.size());
        for (int node : nodes) {
            traffic.writers.add(CompletableFuture.runAsync(
                    () -> {
                        for (int turn = 0; turn < MAX_TURNS && !traffic.stopped; turn++) {
                            List<ChatPosts.Text> texts = new ArrayList<>();
                            for (int to : nodes) {
                                texts.add(new ChatPosts.Text(
                                        to == node ? 0 : to,
                                        "%s: number %d from node%d to %s"
                                                .formatted(mark, turn, node, to == node ? "all" : "node" + to)));
                            }
                            judge.take(posts.post(node, texts));
                            Deadline pause = Deadline.of(PAUSE);
                            pause.until(() -> traffic.stopped);
                        }
                    },
                    traffic.threads));
        }
        return traffic;
    }

    /** Stops the traffic and waits for the posts in progress. */
    void stop() {
        stopped = true;
        writers.forEach(CompletableFuture::join);
    }

    @Override
    public void close() {
        stopped = true;
        writers.forEach(writer -> writer.handle((done, failed) -> null).join());
        threads.shutdown();
    }
}
