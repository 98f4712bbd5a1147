package dev.weft.agent.reconcile;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.reconcile.plan.InterfaceConfig;
import dev.weft.agent.reconcile.tunnel.SteadyTime;
import dev.weft.agent.testing.FakeClock;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;

/** One run of an agent's reconciler in some {@link Role roles}, without its thread and in virtual time. */
final class TestAgent {
    private final FakeClock clock = new FakeClock();
    private final ReconcilePass pass;
    private final Snapshot snapshot;
    private final boolean isDown;

    TestAgent(Machine machine, Path folder, Set<Role> roles) {
        Path keyFile = folder.resolve(IdentityKeys.WIREGUARD_FILE);
        PublicKey32 key = key(keyFile, 1);
        key(folder.resolve(IdentityKeys.GUESTS_FILE), 2);
        InterfaceConfig config =
                new InterfaceConfig(Role.interfaceName(roles), 51820, keyFile, 1420, key, 25, roles.contains(Role.RELAY));
        pass = new ReconcilePass(machine, config, new SteadyTime(clock));
        pass.routing().use(new RoutingReconciler.Settings(
                51821, 51825, () -> roles.contains(Role.EXIT_USER) ? Role.SECOND : null));
        snapshot = Role.snapshot(roles, key);
        isDown = roles.contains(Role.DOWN);
    }

    private static PublicKey32 key(Path file, int filling) {
        byte[] bytes = new byte[PublicKey32.BYTES];
        Arrays.fill(bytes, (byte) (8 * filling));
        bytes[31] = 64;
        PrivateKey32 key = PrivateKey32.fromBytes(bytes);
        if (java.nio.file.Files.notExists(file)) {
            IdentityKeys.write(file, key);
        }
        return new BouncyCastleCrypto().agreementPublicKey(key);
    }

    /** Runs one pass, after every retry has become due. */
    void pass() {
        clock.nowMillis += 20_000;
        try {
            if (isDown) {
                pass.tearDown(snapshot);
            } else {
                pass.pass(snapshot);
            }
        } catch (MachineException e) {
            pass.failed(snapshot, "failed");
        }
    }
}
