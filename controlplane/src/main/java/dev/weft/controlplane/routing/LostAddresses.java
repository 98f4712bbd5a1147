package dev.weft.controlplane.routing;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The IPv4 addresses of the mesh that a member cannot use, because another of its networks needs them. It announces
 * them, so that both ends of each affected pair turn to IPv6. Its own address stands for all.
 */
public final class LostAddresses {
    /** An attribute of {@link Service#MESH}: the addresses, separated by commas. */
    public static final String ATTRIBUTE = "lost";

    /** As many as always fit into an attribute. */
    public static final int MAX_LISTED = 8;

    private LostAddresses() {}

    public static String text(Collection<InetAddress> lost, InetAddress own) {
        return lost.size() > MAX_LISTED
                ? own.getHostAddress()
                : lost.stream().map(InetAddress::getHostAddress).sorted().collect(Collectors.joining(","));
    }

    /** The address at which one member reaches another: that of IPv4, unless either end has lost it. */
    public static InetAddress reaching(Member member, NodeId from, View view) {
        InetAddress ipv4 = member.meshIp4();
        return ipv4 == null
                        || view.member(from)
                                .filter(self -> hasLost(self, member) || hasLost(member, self))
                                .isPresent()
                ? member.meshIp6()
                : ipv4;
    }

    private static boolean hasLost(Member one, Member other) {
        return Service.meshAttribute(one.services(), ATTRIBUTE)
                .map(text -> List.of(text.split(",", -1)))
                .filter(lost -> Stream.of(one, other)
                        .flatMap(end -> Stream.ofNullable(end.meshIp4()))
                        .map(InetAddress::getHostAddress)
                        .anyMatch(lost::contains))
                .isPresent();
    }
}
