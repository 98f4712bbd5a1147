package dev.weft.agent.hook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.EventJson;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventMessageTest {
    private static final Snapshot ALONE = Samples.snapshot(Samples.member(1, "node1", MemberStatus.ALIVE));

    static String event(String kind, String name) {
        return Json.text(new EventJson(
                kind,
                7,
                "author/3",
                MemberJson.of(Samples.member(3, name, MemberStatus.DEAD), ALONE, Map.of(), null),
                null,
                Map.of(),
                true));
    }

    @Test
    void newestEventsAreKeptAndTheRestCounted() throws IOException {
        EventMessage message = EventMessage.of(
                ALONE,
                IntStream.rangeClosed(1, 1_005)
                        .mapToObj(number -> event("member-dead", "n" + number))
                        .toList());

        assertThat(message.missed()).isEqualTo(5);
        assertThat(message.events()).hasSize(1_000);
        assertThat(message.json()).contains(event("member-dead", "n6"));
        assertThat(message.text())
                .startsWith("office: n996 is dead, n997 is dead")
                .endsWith(", and 995 more changes");
    }

    @Test
    void newMemberIsShownByItsLatestName() throws IOException {
        Snapshot now = Samples.snapshot(Samples.member(3, "node3", MemberStatus.ALIVE));

        assertThat(EventMessage.of(now, List.of(event("member-joined", "mmjkq7rz")))
                        .text())
                .isEqualTo("office: node3 has joined");
    }

    @Test
    void nameCannotInjectALineBreak() throws IOException {
        assertThat(EventMessage.of(ALONE, List.of(event("member-joined", "x\n$(reboot)\u001b[2J")))
                        .text())
                .isEqualTo("office: x?$(reboot)?[2J has joined");
    }
}
