package dev.weft.agent.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.coordinator.CoordinatorAddress;
import dev.weft.controlplane.coordinator.CoordinatorClient;
import dev.weft.controlplane.coordinator.CoordinatorState;
import dev.weft.controlplane.coordinator.LocalEntries;
import dev.weft.controlplane.coordinator.service.CoordinatorService;
import dev.weft.controlplane.coordinator.service.CoordinatorSettings;
import dev.weft.controlplane.coordinator.service.core.HeartbeatTimes;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.feed.SqliteFeedStore;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.underlay.Underlay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The curl session of the manual, as somebody would type it, against a coordinator with one machine. */
@Tag("slow")
class CoordinatorSessionTest {
    private static final Path PAGE = Path.of("..", "docs", "6-understand", "coordinator-protocol.md");
    private static final Pattern SHELL = Pattern.compile("```sh\\n(.*?)```", Pattern.DOTALL);

    @TempDir
    Path folder;

    /** A machine that has only its first entry. */
    private record OneEntry(FeedSet feeds) implements LocalEntries {
        @Override
        public synchronized <T> T read(Function<FeedSet, T> reader) {
            return reader.apply(feeds);
        }
    }

    private static final class RecordingListener implements CoordinatorClient.Listener {
        final CountDownLatch inStep = new CountDownLatch(1);

        @Override
        public void entries(List<Entry> entries) {
            throw new AssertionError("there is nothing new");
        }

        @Override
        public void statuses(Map<NodeId, dev.weft.controlplane.MemberStatus> statuses, Instant asOf) {
            // The session asks for them.
        }

        @Override
        public void state(CoordinatorState state) {
            if (state.inStep()) {
                inStep.countDown();
            }
        }
    }

    @Test
    void curlSessionInTheManualWorks() throws Exception {
        Path machine = folder.resolve("machine");
        NetworkId network = Enrolment.found(machine, "office", Ipv4Range.DEFAULT);
        FeedSet feeds = new FeedSet();
        try (SqliteFeedStore store = SqliteFeedStore.open(machine.resolve("ledger.db"), network, 1_024)) {
            store.load().forEach(feeds::add);
        }
        RecordingListener listener = new RecordingListener();
        Path state = folder.resolve("coordinator");
        InetSocketAddress free = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (CoordinatorService service = CoordinatorService.start(
                        new CoordinatorSettings(state, Optional.of(network), free, HeartbeatTimes.DEFAULT));
                CoordinatorClient client = CoordinatorClient.start(
                        new CoordinatorAddress("127.0.0.1", service.address().getPort(), service.key()),
                        Underlay.SYSTEM,
                        IdentityKeys.load(machine),
                        network,
                        new OneEntry(feeds),
                        listener)) {
            assertThat(listener.inStep.await(30, TimeUnit.SECONDS))
                    .as(() -> client.state().toString())
                    .isTrue();

            String said = run(session(service, state, machine));

            assertThat(said)
                    .contains("\"status\" : \"ok\"", "\"network\" : \"" + network + "\"", "\"name\" : \"office\"")
                    .contains("\"status\" : \"alive\"", "weft_coordinator_machines{status=\"alive\"} 1")
                    .contains("\"sessionKey\":", "\"heartbeatMillis\":1000")
                    .doesNotContain("problem", "refused", "curl:");
        }
    }

    /** All blocks, with the values of this test in the first one. */
    private static String session(CoordinatorService service, Path state, Path machine) throws IOException {
        StringBuilder session = new StringBuilder("set -euo pipefail\n");
        Matcher block = SHELL.matcher(Files.readString(PAGE));
        while (block.find()) {
            session.append(block.group(1));
        }
        String text = session.toString();
        for (Map.Entry<String, String> value : Map.of(
                        "coordinator", "127.0.0.1:" + service.address().getPort(),
                        "key", service.key(),
                        "state", state.toString(),
                        "machine", machine.toString())
                .entrySet()) {
            Pattern line = Pattern.compile("(?m)^" + value.getKey() + "=.*$");
            assertThat(line.matcher(text).results()).as(value.getKey()).hasSize(1);
            text = line.matcher(text)
                    .replaceFirst(Matcher.quoteReplacement(value.getKey() + "='" + value.getValue() + "'"));
        }
        return text;
    }

    private String run(String session) throws IOException, InterruptedException {
        Path script = Files.writeString(folder.resolve("session.sh"), session);
        Path said = folder.resolve("said");
        Process bash = new ProcessBuilder("bash", script.toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start();
        boolean ended = bash.waitFor(60, TimeUnit.SECONDS);
        bash.destroy();
        String text = Files.readString(said);
        assertThat(ended && bash.exitValue() == 0).as(text).isTrue();
        return text;
    }
}
