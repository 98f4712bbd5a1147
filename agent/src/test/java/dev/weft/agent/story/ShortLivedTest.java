package dev.weft.agent.story;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.story.Machine.Fault;
import dev.weft.agent.world.Kind;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The example of docs/3-how-to/short-lived-members.md. */
@Stories
public class ShortLivedTest {
    @Test
    public void aRunnerIsBoundByItsTagWhileItsInviterIsOffAndLeavesWhenItIsStopped(Stage stage) {
        List<Machine> pair = Mesh.of(stage, "owner", "cache");
        Machine owner = pair.get(0);
        Machine cache = pair.get(1);
        cache.serve(7_001, 7_002);
        List<InetSocketAddress> ports = Stream.of(7_001, 7_002)
                .map(port -> new InetSocketAddress(cache.meshAddress().orElseThrow(), port))
                .toList();
        Mesh.applyRules(owner, "tag ci =", "deny tag:ci to all port 7002");
        assertThat(owner.weft("rules")).contains("tag ci =\n");
        assertThat(Mesh.says(owner, "invite", "--tag", "cii")).contains("no tag 'cii'");
        stage.await(
                "the owner reaches both",
                Mesh.SOON,
                () -> owner.reachable(ports).size() == 2);

        // The cache hears of the invite only from the runner.
        cache.set(Fault.STOPPED, true);
        Machine runner = stage.join(stage.machine("runner", Kind.PUBLIC), owner, "--tag", "ci", "--ephemeral", "1m");
        owner.set(Fault.STOPPED, true);
        cache.start();
        stage.await("the runner reaches one port", Mesh.SOON, () -> {
            Set<InetSocketAddress> open = runner.reachable(ports);
            assertThat(open).doesNotContain(ports.get(1));
            return !open.isEmpty();
        });
        assertThat(Mesh.member(cache, runner).orElseThrow())
                .extracting(MemberJson::tags, MemberJson::ephemeralSeconds)
                .containsExactly(List.of("ci"), 60L);

        runner.set(Fault.STOPPED, true);
        stage.await("the runner has left", Mesh.SOON, () -> Mesh.allSee(List.of(cache), runner, "left"));

        owner.start();
        stage.await(
                "it is forgotten",
                ofMinutes(3),
                () -> Mesh.member(cache, runner).isEmpty());
        cache.set(Fault.STOPPED, true);
        cache.start();
        assertThat(cache.weft("ledger")).contains("for good").doesNotContain("joined, invited by owner, tagged");
    }
}
