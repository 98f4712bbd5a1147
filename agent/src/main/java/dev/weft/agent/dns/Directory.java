package dev.weft.agent.dns;

import dev.weft.agent.hosts.NameDuties;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.routing.Ranges;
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
    private final OtherDomains others;
    private @Nullable Zone zone;
    private @Nullable Zone guestsZone;

    /** Deals with the names outside {@code .weft}. */
    interface OtherDomains {
        /** @param name its labels, in lower case */
        Handling handling(InetAddress source, List<String> name);

        Lookup lookup(Handling handling, byte[] query, boolean isTcp);
    }

    /** Passes every query from these sources on to the same servers. */
    record PassingOn(List<IpPrefix> sources, List<Turn> servers) implements OtherDomains {
        @Override
        public Handling handling(InetAddress source, List<String> name) {
            boolean isServed = sources.stream().anyMatch(range -> range.contains(source));
            return Handling.of(isServed ? Handling.Action.ASK_SYSTEM : Handling.Action.REFUSE);
        }

        @Override
        public Lookup lookup(Handling handling, byte[] query, boolean isTcp) {
            return new Lookup(query, isTcp, servers, Lookup.CLIENT_PATIENCE_MILLIS);
        }
    }

    /** @param containers the ranges of this machine's containers */
    Directory(Snapshot snapshot, NameDuties duties, List<IpPrefix> containers, OtherDomains others) {
        this.others = others;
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

    OtherDomains others() {
        return others;
    }

    synchronized Zone zoneFor(InetAddress source) {
        if (!duties.closedToGuests().isEmpty()
                && Ranges.guests(snapshot.view()).stream().anyMatch(range -> range.contains(source))) {
            if (guestsZone == null) {
                guestsZone = new Zone(snapshot, duties, this::isOpenToGuests);
            }
            return guestsZone;
        }
        if (zone == null) {
            zone = new Zone(snapshot, duties);
        }
        return zone;
    }

    private boolean isOpenToGuests(InetAddress address) {
        return duties.closedToGuests().stream().noneMatch(range -> range.contains(address))
                || snapshot.view()
                        .member(snapshot.self())
                        .filter(self -> self.hasAddress(address))
                        .isPresent();
    }

    static boolean isInMesh(View view, InetAddress address) {
        return address instanceof Inet4Address ipv4
                ? view.ipv4Range().contains(ipv4)
                : view.ipv6Range().contains((Inet6Address) address);
    }
}
