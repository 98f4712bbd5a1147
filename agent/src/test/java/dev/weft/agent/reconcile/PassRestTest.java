package dev.weft.agent.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.finding.Health;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.path.StandingWish;
import dev.weft.agent.testing.FakeClock;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a large mesh, a slow pass is followed by a rest. */
class PassRestTest {
    /** Each look at the clock takes time, as on a starved machine. */
    private final FakeClock clock = new FakeClock(2);

    private static Snapshot withSecond(MemberStatus status) {
        return LargeViews.of(
                1,
                Map.of(2, new StandingWish(true, new TreeSet<>())),
                LargeViews.current(Worlds.member(2, status))
                        .withEndpoints(List.of(Endpoint.parse("198.18.0.2:51820"))));
    }

    private Reconciler reconciler(Path folder) {
        Path keyFile = folder.resolve(IdentityKeys.WIREGUARD_FILE);
        IdentityKeys.write(keyFile, PrivateKey32.random(Entropy.secure()));
        PublicKey32 key = new BouncyCastleCrypto().agreementPublicKey(IdentityKeys.read(keyFile));
        LocalSettings settings = Worlds.settings(new InterfaceConfig("wg0", 51_820, keyFile, 1_420, key, 25, false));
        return new Reconciler(
                FakeKernel.withTwoNetworks().machine(), settings, new Health(), clock, Reconciler.DEFAULT_POLL_MILLIS);
    }

    @Test
    void requestThatIsLateForTheTearDownSetsNothingUpAgain(@TempDir Path folder) {
        Reconciler reconciler = reconciler(folder);
        reconciler.view(withSecond(MemberStatus.ALIVE));
        reconciler.passNow();
        assertThat(reconciler.tearDown()).isTrue();

        reconciler.passNow();

        assertThat(reconciler.tearDown()).as("there is an interface again").isFalse();
    }

    @Test
    void theReturnOfASilentMemberEndsIt(@TempDir Path folder) {
        Reconciler reconciler = reconciler(folder);
        reconciler.view(withSecond(MemberStatus.DEAD));
        for (int pass = 0; pass < 5; pass++) {
            clock.nowMillis += Reconciler.MAX_REST_MILLIS;
            reconciler.turn();
        }
        assertThat(reconciler.silentMembers()).containsExactly(Worlds.node(2));

        reconciler.view(withSecond(MemberStatus.ALIVE));
        reconciler.turn();

        assertThat(reconciler.silentMembers()).isEmpty();
    }
}
