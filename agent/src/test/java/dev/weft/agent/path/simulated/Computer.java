package dev.weft.agent.path.simulated;

import dev.weft.agent.testing.FakeKernel;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A public host of the {@link World}, for a test that brings its own agent. */
public final class Computer {
    private final World world;
    private final Place place;
    private final List<IpPrefix> addresses;
    private final long clockAheadMillis;
    private Host host;
    private boolean hasPower;
    private @Nullable BiConsumer<byte[], InetSocketAddress> listener;

    private record Control(byte[] datagram, Runnable refused) {}

    /** ICMP's "port unreachable". */
    private record Refusal(Runnable arrived) {}

    public Computer(World world, long wallMillis) {
        this.world = world;
        place = world.place(Kind.PUBLIC);
        addresses = place.lease();
        clockAheadMillis = wallMillis - world.startMillis - world.millis();
        boot();
    }

    public void boot() {
        host = new Host(world);
        host.clockAheadMillis = clockAheadMillis;
        host.agent = this::receive;
        hasPower = true;
        plug();
    }

    public void cutPower() {
        hasPower = false;
        host.cutPower();
    }

    public void plug() {
        if (hasPower) {
            host.plug(place, addresses);
        }
    }

    public void unplug() {
        host.unplug(any -> true);
    }

    public InetAddress address() {
        return addresses.get(0).address();
    }

    public FakeKernel kernel() {
        return host;
    }

    public void after(long millis, Runnable action) {
        world.time.after(millis, action);
    }

    /** Opens the control port, or closes it with null. */
    public void listen(@Nullable BiConsumer<byte[], InetSocketAddress> receiver) {
        listener = receiver;
    }

    public void send(InetSocketAddress to, byte[] datagram, Runnable refused) {
        host.send(null, Host.CONTROL_PORT, Endpoint.of(to), datagram.length, new Control(datagram, refused));
    }

    private void receive(Datagram packet) {
        if (packet.payload() instanceof Refusal refusal) {
            refusal.arrived.run();
        } else if (packet.payload() instanceof Control control) {
            if (listener == null) {
                host.send(null, Host.CONTROL_PORT, packet.from(), packet.bytes(), new Refusal(control.refused));
            } else {
                listener.accept(control.datagram, packet.from().toSocketAddress());
            }
        }
    }

    public void ping(Computer other, Runnable answered) {
        other.host.meshAddresses().stream().findFirst().ifPresent(address -> host.ping(address.address(), answered));
    }
}
