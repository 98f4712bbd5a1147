package dev.weft.agent.announcement;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.link.Relays;
import dev.weft.agent.portmap.PortMapping;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Reach;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.invite.Contact;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Decides whether a machine whose settings do not mention {@code relay} offers one.
 *
 * @param forwards whether the machine forwards packets for something else, such as a LAN, which a relay's routing rules
 *     would close to the mesh
 */
record DefaultRelay(AgentConfig config, BooleanSupplier forwards) {
    /** A relay and a pair. */
    private static final int MIN_MEMBERS = 3;

    static DefaultRelay ofThisMachine(AgentConfig config) {
        return new DefaultRelay(config, () -> Stream.of("ipv4", "ipv6").anyMatch(DefaultRelay::forwardsEverywhere));
    }

    private static boolean forwardsEverywhere(String family) {
        try {
            return !Files.readString(
                            Surroundings.current().file(Path.of("/proc/sys/net", family, "conf/all/forwarding")))
                    .startsWith("0");
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            return true;
        }
    }

    /**
     * An offer that is in the ledger survives a restart, after which the agent does not know everything again at once.
     *
     * @param canFilter whether nftables is known to work
     */
    boolean isOffered(Snapshot snapshot, List<InetAddress> addresses, PortMapping mapping, boolean canFilter) {
        if (!config.nat().relayByDefault()
                || !snapshot.view().owners().isFoundedWithPhrase()
                || snapshot.view().members().stream()
                                .filter(MemberNames::isCurrent)
                                .count()
                        < MIN_MEMBERS) {
            return false;
        }
        boolean wasOffered =
                snapshot.view().member(snapshot.self()).filter(Relays::isRelay).isPresent();
        boolean isMapped = mapping.isConfirmedBy(snapshot.reach().sightings())
                || (wasOffered && (mapping.wireguard().isPresent() || mapping.equals(PortMapping.PENDING)));
        boolean isReached = config.publicEndpoint() != null
                || isMapped
                || isPublic(addresses, snapshot.reach())
                || InheritedReach.holds(snapshot, config.listenPort());
        return isReached && (canFilter || wasOffered) && !forwards.getAsBoolean();
    }

    /** A public IPv6 address does not count: most laptops have one, behind their router's firewall. */
    static boolean isPublic(List<InetAddress> addresses, Reach reach) {
        return addresses.stream()
                        .anyMatch(address -> address instanceof Inet4Address
                                && !Contact.isPrivate(new Endpoint(address, AgentConfig.DEFAULT_LISTEN_PORT)))
                && reach.observed().stream().map(Endpoint::address).allMatch(addresses::contains);
    }
}
