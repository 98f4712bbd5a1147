package dev.weft.agent.dns;

import dev.weft.agent.hosts.NameDuties;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whom the resolver answers, and from which zone. The zone is built only if somebody asks before the next change. */
final class Directory {
    private final Snapshot snapshot;
    private final NameDuties duties;
    private final List<IpPrefix> containers;
    private @Nullable Zone zone;

    /** @param containers the ranges of this machine's containers */
    Directory(Snapshot snapshot, NameDuties duties, List<IpPrefix> containers) {
        this.snapshot = snapshot;
        this.duties = duties;
        this.containers = containers;
    }

    /** Linux accepts packets for a mesh address on any interface, so listening there does not keep a LAN out. */
    boolean answers(InetAddress source) {
        return source.isLoopbackAddress()
                || isInMesh(snapshot.view(), source)
                || forwardsFor(source)
                || containers.stream().anyMatch(range -> range.contains(source));
    }

    boolean forwardsFor(InetAddress source) {
        return duties.forwardsFor().stream().anyMatch(range -> range.contains(source));
    }

    synchronized Zone zone() {
        if (zone == null) {
            zone = new Zone(snapshot, duties);
        }
        return zone;
    }

    static boolean isInMesh(View view, InetAddress address) {
        return address instanceof Inet4Address ipv4
                ? view.ipv4Range().contains(ipv4)
                : view.ipv6Range().contains((Inet6Address) address);
    }
}
