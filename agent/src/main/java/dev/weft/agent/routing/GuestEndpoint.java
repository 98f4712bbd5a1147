package dev.weft.agent.routing;

import dev.weft.agent.config.PublicEndpoint;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.invite.NamedEndpoint;
import dev.weft.controlplane.routing.DialledAddress;
import dev.weft.controlplane.routing.Ranges;
import java.net.Inet4Address;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where a guest finds its gateway.
 *
 * @param host a DNS name or an address; an IPv6 address in brackets
 * @param port 0 for the gateway's own
 * @param mapping what the gateway's router has said; null if nothing
 */
public record GuestEndpoint(
        String host, int port, boolean isPrivate, @Nullable GuestMapping mapping) {
    GuestEndpoint(String host, int port, boolean isPrivate) {
        this(host, port, isPrivate, null);
    }

    /** @param given what the user has named; null to choose the gateway's DNS name, or its best address */
    public static GuestEndpoint of(@Nullable String given, Member gateway) {
        if (given != null) {
            PublicEndpoint named = PublicEndpoint.parse(given.strip());
            return new GuestEndpoint(
                    named.host().contains(":") ? "[" + named.host() + "]" : named.host(), named.port(), false);
        }
        return NamedEndpoint.wireguardIn(gateway.services())
                .map(named -> new GuestEndpoint(named.host(), 0, false))
                .or(() -> bestAddress(gateway.endpoints())
                        .map(address -> new GuestEndpoint(
                                address.isIpv4() ? Ranges.text(address) : "[" + Ranges.text(address) + "]",
                                0,
                                Ranges.isPrivate(address))))
                .orElseThrow(() -> ControlPlaneException.lacking(
                        "endpoint", gateway.name() + " announces no address: name its public one"));
    }

    static Optional<IpPrefix> bestAddress(List<Endpoint> endpoints) {
        return endpoints.stream()
                .map(endpoint -> IpPrefix.host(endpoint.address()))
                // A phone has IPv4 in more places than IPv6.
                .min(Comparator.comparing(Ranges::isPrivate).thenComparing(address -> !address.isIpv4()));
    }

    /** The endpoint that the gateway's router has mapped, or else this one. */
    public GuestEndpoint behind(GuestMapping router) {
        return router.outer()
                .filter(outer -> outer.address() instanceof Inet4Address)
                .map(outer -> new GuestEndpoint(outer.address().getHostAddress(), outer.port(), false, router))
                .orElse(new GuestEndpoint(host, port, isPrivate, router));
    }

    /** What the ledger keeps of it; null for a DNS name. */
    public @Nullable DialledAddress dialled(Member gateway) {
        return NamedEndpoint.isName(host)
                ? null
                : DialledAddress.of(Endpoint.parseAddress(host.replace("[", "").replace("]", "")), gateway);
    }

    /** As a user would give it. */
    public String text() {
        return port == 0 ? host : text(port);
    }

    public String text(int gatewayPort) {
        return host + ":" + (port == 0 ? gatewayPort : port);
    }

    public List<String> notes(String gateway, int gatewayPort) {
        return List.of(reach(gateway, gatewayPort), gateway + " can read all of this guest's traffic");
    }

    private String reach(String gateway, int gatewayPort) {
        if (isPrivate) {
            return host
                    + " is a private address, so the guest connects only from that network; for anywhere else, forward UDP port "
                    + gatewayPort + " to " + gateway + " and add the guest with --endpoint HOST[:PORT]";
        }
        if (mapping == null) {
            return "UDP port " + gatewayPort + " of " + gateway + " must be reachable at " + text(gatewayPort);
        }
        return mapping.outer().isPresent()
                ? "the router of " + gateway + " has mapped " + text(gatewayPort) + " for guests"
                : "the router of " + gateway + " has not mapped UDP port " + gatewayPort
                        + ", so the guest cannot connect unless " + text(gatewayPort)
                        + " is forwarded by hand; 'weft doctor' on " + gateway + " says why";
    }
}
