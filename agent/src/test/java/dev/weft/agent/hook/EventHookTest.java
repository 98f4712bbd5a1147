package dev.weft.agent.hook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.os.Clock;
import dev.weft.agent.os.CommandException;
import dev.weft.agent.testing.Samples;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.MembershipEvent.Kind;
import dev.weft.controlplane.Prerequisite;
import dev.weft.controlplane.Snapshot;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(30)
class EventHookTest {
    private static final Member NODE2 = Samples.member(2, "node2", MemberStatus.DEAD);
    private static final Snapshot SNAPSHOT = Samples.snapshot(Samples.member(1, "node1", MemberStatus.ALIVE), NODE2);

    private final Path folder;

    EventHookTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        // The program runs as another user.
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    }

    /** Each reading advances it by a minute. */
    private static Clock fastClock() {
        AtomicLong minutes = new AtomicLong();
        return new Clock() {
            @Override
            public long monotonicMillis() {
                return minutes.incrementAndGet() * 60_000;
            }

            @Override
            public long epochSeconds() {
                return 0;
            }
        };
    }

    @Test
    void hookRunsForDeadMembersButNotForSuspects() throws InterruptedException {
        BlockingQueue<EventMessage> messages = new LinkedBlockingQueue<>();
        Starter starter = new Starter() {
            @Override
            public boolean isFree() {
                return true;
            }

            @Override
            public void start(EventMessage message) {
                messages.add(message);
            }
        };
        try (EventHook hook = new EventHook(starter, fastClock())) {
            hook.changed(
                    SNAPSHOT, List.of(new MembershipEvent(Kind.SUSPECTED, NODE2.withStatus(MemberStatus.SUSPECT))));
            hook.changed(SNAPSHOT, List.of(new MembershipEvent(Kind.DEAD, NODE2)));

            EventMessage message = messages.poll(10, TimeUnit.SECONDS);

            assertThat(message).isNotNull();
            assertThat(message.text()).isEqualTo("office: node2 is dead");
            assertThat(message.node()).isEqualTo("node1");
            assertThat(messages).isEmpty();
        }
    }

    private Path program(String... lines) throws IOException {
        Path program = folder.resolve("page-me");
        Files.writeString(program, "#!/bin/sh\n" + String.join("\n", lines) + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
        return program;
    }

    private static EventMessage message() {
        return EventMessage.of(
                SNAPSHOT, new EventQueue.Batch(List.of(EventQueueTest.event("member-dead", "node2; touch x")), 0));
    }

    @Test
    void rootRunsTheProgramAsAnUnprivilegedUser() throws IOException {
        Prerequisite.require(FolderOwner.isRoot(), "root");
        Path program = program(
                "cd " + folder,
                "cat >input",
                "echo \"$WEFT_TEXT\" >text",
                "id -un >user",
                "grep -E '^(Cap|NoNewPrivs|Groups)' /proc/self/status >rights",
                "env >environment");

        new SetprivStarter(program, "nobody").start(message());

        JsonNode input = Json.tree(Files.readString(folder.resolve("input")));
        assertThat(input.at("/events/0/member/name").asText()).isEqualTo("node2; touch x");
        assertThat(folder.resolve("text")).hasContent("office: node2; touch x is dead");
        assertThat(folder.resolve("user")).hasContent("nobody");
        assertThat(Files.readString(folder.resolve("rights")))
                .containsPattern("Groups:\\s*\n")
                .containsPattern("NoNewPrivs:\\s*1")
                .containsPattern("CapEff:\\s*0+\n")
                .containsPattern("CapBnd:\\s*0+\n");
        assertThat(Files.readString(folder.resolve("environment"))).doesNotContain("JAVA", "HOME=");
    }

    @Test
    void aProgramThatFailsSaysWhy() throws IOException {
        Prerequisite.require(FolderOwner.isRoot(), "root");
        Path program = program("echo no network >&2", "exit 3");

        assertThatThrownBy(() -> new SetprivStarter(program, "nobody").start(message()))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("exit code 3")
                .hasMessageContaining("no network");
    }

    /** As systemd does it, which opens the file and removes it afterwards. */
    @Test
    void unprivilegedAgentHandsTheEventToTheUnit() throws IOException, InterruptedException {
        Path program = program("cd " + folder, "cat >input", "echo \"$WEFT_TEXT\" >text");
        Path file = folder.resolve("event");
        HandOver handOver = new HandOver(program, file);
        assertThat(handOver.isFree()).isTrue();

        handOver.start(message());

        assertThat(handOver.isFree()).isFalse();
        Process unit = new ProcessBuilder("src/main/dist/on-event")
                .redirectInput(file.toFile())
                .redirectErrorStream(true)
                .start();
        assertThat(unit.waitFor()).isZero();
        assertThat(folder.resolve("input")).hasContent(message().json().strip());
        assertThat(folder.resolve("text")).hasContent("office: node2; touch x is dead");
    }
}
