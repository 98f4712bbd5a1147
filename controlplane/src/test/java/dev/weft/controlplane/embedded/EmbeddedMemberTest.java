package dev.weft.controlplane.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MembershipEvent.Kind;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
class EmbeddedMemberTest {
    private static final InviteRequest ONE_USE = new InviteRequest(Duration.ofHours(1), 1, false);

    @TempDir
    private Path folder;

    private static Endpoint freeAddress() throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            return new Endpoint(InetAddress.getLoopbackAddress(), socket.getLocalPort());
        }
    }

    private EmbeddedMember found(String name) throws IOException {
        return EmbeddedMember.found(folder.resolve(name), name, freeAddress());
    }

    private EmbeddedMember join(String name, String token) throws IOException {
        return EmbeddedMember.join(folder.resolve(name), name, freeAddress(), token);
    }

    /** Without updates and suspicions, which depend on timing. */
    private static BlockingQueue<String> watch(EmbeddedMember member) {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        member.watch(event -> {
            if (event.kind() == Kind.JOINED || event.kind() == Kind.LEFT) {
                events.add(event.kind() + " " + event.member().name());
            }
        });
        return events;
    }

    @Test
    void newcomersAreReportedByNameAndThoseWhoLeftAreNoNews() throws Exception {
        try (EmbeddedMember ann = found("ann")) {
            assertThat(ann.members()).extracting(Member::name).containsExactly("ann");
            BlockingQueue<String> events = watch(ann);
            assertThat(events.take()).isEqualTo("JOINED ann");

            try (EmbeddedMember bob = join("bob", ann.invite(ONE_USE))) {
                assertThat(events.take()).isEqualTo("JOINED bob");
                assertThat(watch(bob)).containsExactlyInAnyOrder("JOINED ann", "JOINED bob");
                assertThatThrownBy(() -> bob.invite(ONE_USE)).isInstanceOf(ControlPlaneException.class);
                bob.leave();
            }

            assertThat(events.take()).isEqualTo("LEFT bob");
            assertThat(ann.members()).extracting(Member::name).containsExactly("ann");
            assertThat(watch(ann)).containsExactly("JOINED ann");
            assertThatThrownBy(() -> EmbeddedMember.resume(folder.resolve("bob"), "bob", freeAddress()))
                    .hasMessageContaining("has left");
        }
    }

    @Test
    void joinWithoutAnAnswerNamesTheAddressAndCanBeRepeated() throws Exception {
        Endpoint address = freeAddress();
        String token;
        try (EmbeddedMember ann = EmbeddedMember.found(folder.resolve("ann"), "ann", address)) {
            token = ann.invite(ONE_USE);
        }

        assertThatThrownBy(() ->
                        EmbeddedMember.join(folder.resolve("bob"), "bob", freeAddress(), token, Duration.ofSeconds(2)))
                .isInstanceOf(ControlPlaneException.class)
                .hasMessageContainingAll("no member has answered", address.toString());

        try (EmbeddedMember ann = EmbeddedMember.resume(folder.resolve("ann"), "ann", address);
                EmbeddedMember bob = join("bob", token)) {
            assertThat(bob.members()).extracting(Member::name).containsExactlyInAnyOrder("ann", "bob");
            assertThat(ann.failure()).isNotDone();
        }
    }

    @Test
    void mistakesAreRefusedBeforeAnythingIsWritten() throws Exception {
        Path ann = folder.resolve("ann");
        assertThatThrownBy(() -> EmbeddedMember.found(ann, "Ann", freeAddress()))
                .hasMessageContaining("not a valid name");
        assertThatThrownBy(() -> EmbeddedMember.found(ann, "ann", Endpoint.parse("0.0.0.0:7000")))
                .hasMessageContaining("name one address");
        assertThatThrownBy(() -> join("ann", "nonsense")).isInstanceOf(ControlPlaneException.class);
        assertThatThrownBy(() -> EmbeddedMember.resume(ann, "ann", freeAddress()))
                .hasMessageContaining("holds no membership");
        assertThat(ann).doesNotExist();

        found("ann").close();
        assertThatThrownBy(() -> found("ann")).hasMessageContaining("resume it");
    }
}
