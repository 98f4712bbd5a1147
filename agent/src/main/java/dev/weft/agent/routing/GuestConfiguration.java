package dev.weft.agent.routing;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.routing.Gateway;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a guest's configuration for WireGuard's apps. It names whole ranges, so that it outlasts members and routes.
 */
public final class GuestConfiguration {
    private static final String INTERFACE = "[Interface]\n";

    private GuestConfiguration() {}

    static String of(Guest guest, Member gateway, Gateway door, String endpoint, View view) {
        List<IpPrefix> ranges = new ArrayList<>(guest.exit() ? Ranges.EVERYTHING : Ranges.PRIVATE);
        Stream.concat(
                        Ranges.mesh(view).stream(),
                        OfferedRoute.in(view).stream()
                                .filter(route ->
                                        route.isApproved() && !route.offer().isExit())
                                .map(route -> route.offer().range()))
                .filter(range -> ranges.stream().noneMatch(wide -> wide.contains(range)))
                .forEachOrdered(ranges::add);
        InetAddress resolver = Objects.requireNonNullElse(gateway.meshIp4(), gateway.meshIp6());
        return INTERFACE
                + "Address = "
                + guest.addresses(view).stream()
                        .map(address -> Ranges.text(address) + "/" + address.prefixLength())
                        .collect(Collectors.joining(", "))
                + "\nDNS = " + resolver.getHostAddress() + ", weft"
                + "\nMTU = " + Guest.MTU
                + "\n\n[Peer]\nPublicKey = " + door.key()
                + "\nEndpoint = " + endpoint
                + "\nAllowedIPs = " + ranges.stream().map(Ranges::text).collect(Collectors.joining(", "))
                // Members can reach a guest behind a NAT only while its mapping is open.
                + "\nPersistentKeepalive = 25\n";
    }

    /** Completes a configuration. */
    public static String withKey(String configuration, PrivateKey32 key) {
        return configuration.replace(
                INTERFACE, INTERFACE + "PrivateKey = " + Base64.getEncoder().encodeToString(key.toBytes()) + "\n");
    }
}
