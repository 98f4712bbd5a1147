package dev.weft.agent.reconcile;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Health;
import dev.weft.agent.finding.Severity;
import dev.weft.agent.kernel.InterfaceConfig;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.SteadyTime;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.network.NetworkChange;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.agent.testing.FakeClock;
import dev.weft.agent.testing.FakeKernel;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.rules.OwnRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** One run of an agent's reconciler in some {@link Role roles}, without its thread and in virtual time. */
final class TestAgent {
    static final int GUEST_PORT = 51_825;

    /** Longer than any retry waits, and than anything that was read is taken as known. */
    private static final long PAUSE_MILLIS = 20_000;

    private static final Map<Integer, PublicKey32> PUBLIC_KEYS = new HashMap<>();

    final Health health = new Health();
    final ReconcilePass pass;

    /** A test may replace it with one that no roles give. */
    Snapshot snapshot;

    private final FakeClock clock = new FakeClock();
    private final LocalSettings settings;
    private boolean isDown;

    TestAgent(Machine machine, Path folder, Set<Role> roles) {
        Path keyFile = folder.resolve(IdentityKeys.WIREGUARD_FILE);
        key(folder.resolve(IdentityKeys.GUESTS_FILE), 2);
        InterfaceConfig config =
                new InterfaceConfig(Role.interfaceName(roles), 51_820, keyFile, 1_420, key(keyFile, 1), 25, false);
        settings = new LocalSettings(folder, config, 51_821, GUEST_PORT, new SettingsRules(OwnRules.NONE, null));
        pass = new ReconcilePass(machine, settings, health, new SteadyTime(clock));
        snapshot = Role.snapshot(roles, config.ownKey());
        assume(roles);
    }

    /** The same key in every run, so that recorded states can name it. */
    private static synchronized PublicKey32 key(Path file, int number) {
        byte[] bytes = new byte[PublicKey32.BYTES];
        Arrays.fill(bytes, (byte) (8 * number));
        bytes[31] = 64;
        PrivateKey32 key = PrivateKey32.fromBytes(bytes);
        if (Files.notExists(file)) {
            IdentityKeys.write(file, key);
        }
        return PUBLIC_KEYS.computeIfAbsent(number, same -> new BouncyCastleCrypto().agreementPublicKey(key));
    }

    /** Takes other roles, except for the interface's name, which needs another run. */
    TestAgent assume(Set<Role> roles) {
        snapshot = Role.snapshot(roles, settings.mesh().ownKey());
        settings.relays(roles.contains(Role.RELAY));
        if (roles.contains(Role.EXIT_USER) != settings.exit().isMade()) {
            settings.exit().set(roles.contains(Role.EXIT_USER) ? List.of(Role.SECOND) : List.of());
        }
        isDown = roles.contains(Role.DOWN);
        return this;
    }

    /** Lets time pass, in which the agent notices every change of the machine. */
    void pause() {
        clock.nowMillis += PAUSE_MILLIS;
        pass.see(NetworkChange.LOST);
    }

    /** Gives each peer a session, so that the next pass tries no handshakes beside its plan. */
    void shakeHands(FakeKernel kernel) {
        String name = settings.mesh().name();
        if (kernel.link(name).isPresent()) {
            kernel.machine()
                    .wireguard(name)
                    .read()
                    .peers()
                    .keySet()
                    .forEach(key -> kernel.setCounters(name, key, clock.epochSeconds(), 1_000, 1_000));
        }
    }

    /** Runs some passes, with a pause before each. A failure shows in the findings. */
    TestAgent run(int passes) {
        for (int count = 0; count < passes; count++) {
            pause();
            passAtOnce();
        }
        return this;
    }

    /** Polls as the reconciler's thread does while the kernel reports nothing. */
    void poll(int times) {
        for (int count = 0; count < times; count++) {
            clock.nowMillis += Reconciler.DEFAULT_POLL_MILLIS;

            pass.pass(snapshot);
        }
    }

    /** Returns whether the pass has succeeded. */
    boolean passAtOnce() {
        try {
            if (isDown) {
                pass.tearDown(snapshot);
            } else {
                pass.pass(snapshot);
            }
            return true;
        } catch (MachineException e) {
            return false;
        }
    }

    RoutingStatus routing() {
        return Objects.requireNonNull(pass.status().status().routing());
    }

    /** The findings that call for action. */
    List<Code> warnings() {
        return health.findings().stream()
                .map(Finding::code)
                .filter(code -> code.severity().compareTo(Severity.WARNING) <= 0)
                .toList();
    }
}
