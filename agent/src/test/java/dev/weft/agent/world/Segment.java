package dev.weft.agent.world;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A LAN, or the internet, which counts as one hop. */
final class Segment {
    final Map<InetAddress, Consumer<Datagram>> attached = new LinkedHashMap<>();
    Consumer<Datagram> gateway = unroutable -> {};
    Predicate<Datagram> drops = any -> false;
    long delayMillis;

    private final Timeline time;
    private final int hops;

    Segment(Timeline time, int hops, long delayMillis) {
        this.time = time;
        this.hops = hops;
        this.delayMillis = delayMillis;
    }

    void send(Datagram datagram) {
        if (datagram.ttl() > hops && !drops.test(datagram)) {
            time.after(
                    delayMillis,
                    () -> attached.getOrDefault(datagram.to().address(), gateway)
                            .accept(datagram.withTtl(datagram.ttl() - hops)));
        }
    }
}
