package dev.weft.agent.hook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.EventJson;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.testing.SampleLedger;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.MemberStatus;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventQueueTest {
    private final EventQueue queue = new EventQueue();

    static EventJson event(String kind, String name) {
        return new EventJson(
                kind,
                7,
                "author/3",
                MemberJson.of(
                        Samples.member(3, name, MemberStatus.DEAD),
                        SampleLedger.snapshot(SampleLedger.revoked()),
                        Map.of(),
                        null),
                null,
                Map.of(),
                true);
    }

    @Test
    void eventsCloseTogetherShareOneRun() {
        queue.add(event("member-dead", "a"), 1_000);
        queue.add(event("member-dead", "b"), 2_500);

        assertThat(queue.waitMillis(1_000)).isEqualTo(EventQueue.GATHER_MILLIS);
        assertThat(queue.waitMillis(3_000)).isZero();
        assertThat(queue.take(3_000).events()).hasSize(2);
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void runsKeepAMinimumInterval() {
        queue.add(event("member-dead", "a"), 0);
        queue.take(2_000);

        queue.add(event("member-recovered", "a"), 2_100);

        assertThat(queue.waitMillis(2_100)).isEqualTo(EventQueue.MIN_INTERVAL_MILLIS - 100);
        assertThat(queue.waitMillis(20_000)).isZero();
    }

    @Test
    void newestEventsAreKeptAndTheRestCounted() {
        IntStream.rangeClosed(1, EventQueue.MAX_EVENTS + 5)
                .forEach(number -> queue.add(event("member-dead", "n" + number), 0));

        EventQueue.Batch batch = queue.take(2_000);

        assertThat(batch.missed()).isEqualTo(5);
        assertThat(batch.events()).hasSize(EventQueue.MAX_EVENTS);
        assertThat(batch.events().get(0).member().name()).isEqualTo("n6");
        assertThat(EventMessage.of(Samples.snapshot(Samples.member(1, "node1", MemberStatus.ALIVE)), batch)
                        .text())
                .startsWith("office: n6 is dead, n7 is dead")
                .endsWith(", and 59 more changes");
    }

    @Test
    void newMemberIsShownByItsLatestName() {
        EventQueue.Batch batch = new EventQueue.Batch(List.of(event("member-joined", "mmjkq7rz")), 0);

        assertThat(EventMessage.of(Samples.snapshot(Samples.member(3, "node3", MemberStatus.ALIVE)), batch)
                        .text())
                .isEqualTo("office: node3 has joined");
    }

    @Test
    void nameCannotInjectALineBreak() {
        EventQueue.Batch batch = new EventQueue.Batch(List.of(event("member-joined", "x\n$(reboot)\u001b[2J")), 0);

        assertThat(EventMessage.of(Samples.snapshot(Samples.member(1, "node1", MemberStatus.ALIVE)), batch)
                        .text())
                .isEqualTo("office: x?$(reboot)?[2J has joined");
    }
}
