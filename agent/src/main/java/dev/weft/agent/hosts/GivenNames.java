package dev.weft.agent.hosts;

import dev.weft.agent.os.network.LocalAddresses;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.rules.ReservedNames;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The names that owners give to hosts that run no agent, such as those behind routers. */
public final class GivenNames {
    public static final int MAX_ADDRESSES = 4;

    private static final String ADDRESSES = ReservedNames.ADDRESSES;

    /** The key of a fact is the name. */
    public static final Topic<NamedHost> TOPIC = new Topic<>(
            ReservedNames.TOPIC,
            true,
            host -> Map.of(
                    ADDRESSES,
                    host.addresses().stream().map(InetAddress::getHostAddress).collect(Collectors.joining(","))),
            (name, fields) -> new NamedHost(
                    name, addresses(List.of(Topic.required(fields, ADDRESSES).split(",", -1)))));

    private GivenNames() {}

    public static List<NamedHost> of(View view) {
        return view.facts().of(TOPIC).stream().map(Fact::value).toList();
    }

    /**
     * The label in what a user typed: {@code nas} for {@code NAS.weft}.
     *
     * @throws IllegalArgumentException if that is not a single label
     */
    public static String label(String typed) {
        return NodeName.check(
                typed.strip().toLowerCase(Locale.ROOT).replaceFirst("\\." + HostNames.DOMAIN + "\\.?$", ""));
    }

    /** @throws IllegalArgumentException unless these are addresses that mean the same host on every member */
    public static List<InetAddress> addresses(List<String> texts) {
        List<InetAddress> addresses = texts.stream()
                .map(text -> Endpoint.parseAddress(text.strip()))
                .distinct()
                .toList();
        if (addresses.isEmpty() || addresses.size() > MAX_ADDRESSES) {
            throw new IllegalArgumentException("a name stands for 1 to " + MAX_ADDRESSES + " addresses");
        }
        for (InetAddress address : addresses) {
            if (!LocalAddresses.isReachable(address)) {
                throw new IllegalArgumentException(
                        address.getHostAddress()
                                + " would not lead to the same host from every member: give the address at which they reach it");
            }
        }
        return addresses;
    }
}
