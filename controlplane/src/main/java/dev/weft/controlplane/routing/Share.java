package dev.weft.controlplane.routing;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One port, by TCP and UDP, that a guest reaches for a time.
 *
 * @param member null if it is at a host; a successor takes the member's place
 * @param host behind a router; null if it is at a member
 */
public record Share(@Nullable NodeId member, @Nullable IpPrefix host, int port, Instant until) {
    /** Of one guest, whose fact has no room for more. */
    public static final int MAX_SHARES = 4;

    public Share {
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException(port + " is not a port: use a number from 1 to 65535");
        }
    }

    /** Reads what {@link #stored} has written. */
    static Share read(String text) {
        String[] words = text.split(" ", -1);
        if (words.length != 3) {
            throw new IllegalArgumentException("a share has three words");
        }
        boolean isHost = words[0].matches(".*[.:].*");
        return new Share(
                isHost ? null : NodeId.parse(words[0]),
                isHost ? IpPrefix.host(Endpoint.parseAddress(words[0])) : null,
                Integer.parseInt(words[1]),
                Instant.ofEpochSecond(Integer.toUnsignedLong(Integer.parseUnsignedInt(words[2]))));
    }

    String stored() {
        return (host == null ? member : Ranges.text(host)) + " " + port + " " + until.getEpochSecond();
    }

    /** Such as {@code home:8096}. */
    public String target(Function<NodeId, String> names) {
        return host == null
                ? names.apply(Objects.requireNonNull(member)) + ":" + port
                : new Endpoint(host.address(), port).toString();
    }

    /** With its end. */
    public String text(Function<NodeId, String> names) {
        return target(names) + " until " + until;
    }

    /** Whether both are about the same port of the same machine. */
    public boolean isAt(Share other) {
        return Objects.equals(member, other.member) && Objects.equals(host, other.host) && port == other.port;
    }

    public boolean hasEnded(long epochSeconds) {
        return epochSeconds >= until.getEpochSecond();
    }

    /** The one address at which the guest finds it; empty once its member is gone. */
    public Optional<IpPrefix> address(View view) {
        return host != null
                ? Optional.of(host)
                : view.member(view.inPlaceOf(Objects.requireNonNull(member)))
                        .filter(now -> !now.status().isGone())
                        .map(now ->
                                IpPrefix.host(Objects.<InetAddress>requireNonNullElse(now.meshIp4(), now.meshIp6())));
    }

    /** What a configuration has to route. */
    public static List<IpPrefix> addresses(List<Share> shares, View view) {
        return shares.stream()
                .flatMap(share -> share.address(view).stream())
                .distinct()
                .toList();
    }

    /** What both lists allow. */
    static List<Share> common(List<Share> one, List<Share> other) {
        return one.stream()
                .flatMap(share ->
                        other.stream().filter(share::isAt).map(same -> same.until.isBefore(share.until) ? same : share))
                .sorted(Comparator.comparing(Share::stored))
                .toList();
    }
}
