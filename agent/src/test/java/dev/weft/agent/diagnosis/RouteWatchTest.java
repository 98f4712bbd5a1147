package dev.weft.agent.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.reconcile.Worlds;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RouteWatchTest {
    @Test
    void theAgentsOwnRejectionOfAMemberThatHasJustComeBackIsNoDiversion() {
        Member self = Worlds.member(1, MemberStatus.ALIVE);
        Member other = Worlds.member(2, MemberStatus.ALIVE);
        Snapshot snapshot = Worlds.snapshot(1, self, other);
        FakeKernel kernel = new FakeKernel();
        kernel.plugIn("wg0", Objects.requireNonNull(self.meshIp4()).getHostAddress() + "/16");
        RouteWatch watch = new RouteWatch(kernel, new RejectingRoutes(), "wg0");

        watch.check(snapshot, Set.of(other.id()));
        assertThat(watch.last()).isEqualTo(RouteWatch.Result.FINE);

        watch.check(snapshot, Set.of());
        assertThat(watch.last().cutOff()).containsExactly(other.id());
    }

    /** Answers as {@code ip route get} does for an unreachable route. */
    private static final class RejectingRoutes implements CommandRunner {
        @Override
        public String run(List<String> command, String input) {
            throw new CommandException(command, "failed", "No route to host");
        }

        @Override
        public boolean has(String program) {
            return true;
        }
    }
}
