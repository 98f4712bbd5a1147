package dev.weft.agent.truth.virtual;

import dev.weft.agent.access.virtual.VirtualTime;
import dev.weft.agent.path.simulated.Computer;
import dev.weft.agent.path.simulated.World;
import dev.weft.agent.truth.Site;
import dev.weft.controlplane.coordinator.service.SimulatedCoordinator;
import dev.weft.controlplane.time.SystemTime;
import dev.weft.controlplane.virtual.VirtualProcess;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The time, the network and the coordinator of a {@link VirtualSite}. */
final class Wires {
    private static final long TICK_MILLIS = 10;
    private static final long ONE_WAY_MILLIS = 5;

    final World world;
    final List<Computer> computers = new ArrayList<>();
    final Set<Integer> offline = new HashSet<>();
    Set<Integer> side = Set.of();

    private final Map<InetAddress, Integer> numbers = new HashMap<>();
    private final Map<Integer, Consumer<byte[]>> clients = new HashMap<>();
    private @Nullable SimulatedCoordinator coordinator;
    private VirtualProcess service = process(Site.COORDINATOR);
    private long reachedMillis;

    Wires(World world, int size) {
        this.world = world;
        for (int node = 0; node <= size; node++) {
            computers.add(new Computer(world, VirtualTime.currentTimeMillis()));
            numbers.put(computers.get(node).address(), node);
        }
        world.setRoundTrip(Duration.ofMillis(2 * ONE_WAY_MILLIS));
        world.drop((from, to) ->
                !connects(numbers.getOrDefault(from.address(), -1), numbers.getOrDefault(to.address(), -1)));
    }

    private boolean connects(int one, int other) {
        return !offline.contains(one) && !offline.contains(other) && side.contains(one) == side.contains(other);
    }

    void runUntil(BooleanSupplier condition, long atMostMillis) {
        for (long end = world.millis() + atMostMillis; world.millis() < end && !condition.getAsBoolean(); ) {
            world.run(Duration.ofMillis(Math.min(TICK_MILLIS, end - world.millis())));
            // A task that waited has let more time pass than this tick.
            reachedMillis = Math.max(reachedMillis, world.millis());
            world.skip(Duration.ofMillis(reachedMillis - world.millis()));
            VirtualTime.advanceTo(reachedMillis);
        }
    }

    private void after(long millis, Runnable action) {
        computers.get(0).after(millis, () -> {
            VirtualTime.advanceTo(world.millis());
            action.run();
        });
    }

    VirtualProcess startCoordinator(SimulatedCoordinator stored) {
        coordinator = stored;
        stored.start(SystemTime.now());
        service = process(Site.COORDINATOR);
        tick();
        return service;
    }

    private void tick() {
        serve(core -> core.wake(SystemTime.now()));
        service.after(5 * TICK_MILLIS, this::tick);
    }

    private void serve(Consumer<SimulatedCoordinator> work) {
        SimulatedCoordinator core = Objects.requireNonNull(coordinator);
        core.checkForStall(SystemTime.now());
        work.accept(core);
        core.carryOut((to, datagram) -> {
            int node = numbers.get(to.getAddress());
            carry(node, () -> clients.get(node).accept(datagram));
        });
    }

    private void carry(int node, Runnable arrival) {
        if (connects(node, Site.COORDINATOR)) {
            after(ONE_WAY_MILLIS, arrival);
        }
    }

    VirtualProcess process(int node) {
        return new VirtualProcess(new VirtualProcess.Surroundings() {
            @Override
            public void after(long millis, Runnable action) {
                Wires.this.after(millis, action);
            }

            @Override
            public void runUntil(BooleanSupplier condition, long atMostMillis) {
                Wires.this.runUntil(condition, atMostMillis);
            }

            @Override
            public void send(InetSocketAddress to, byte[] datagram, Runnable refused) {
                computers.get(node).send(to, datagram, refused);
            }

            @Override
            public void report(byte[] datagram, Consumer<byte[]> receiver) {
                clients.put(node, receiver);
                InetSocketAddress from =
                        new InetSocketAddress(computers.get(node).address(), 40_000);
                carry(node, () -> service.receive(() -> serve(core -> core.receive(datagram, from, SystemTime.now()))));
            }

            @Override
            public Optional<Map.Entry<Integer, byte[]>> ask(String path, String token, byte[] body) {
                List<Map.Entry<Integer, byte[]>> answer = new ArrayList<>();
                if (connects(node, Site.COORDINATOR)) {
                    service.run(() -> serve(core -> answer.add(core.ask("POST", path, token, body, SystemTime.now()))));
                }
                return answer.stream().findFirst();
            }
        });
    }
}
