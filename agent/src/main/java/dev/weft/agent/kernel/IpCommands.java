package dev.weft.agent.kernel;

import dev.weft.agent.os.network.Rule;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;

/** Steps as lines for {@code ip -batch}. */
final class IpCommands {
    private IpCommands() {}

    static List<String> of(Plan plan, String interfaceName) {
        return plan.steps().stream().map(step -> of(step, interfaceName)).toList();
    }

    private static String of(Step step, String interfaceName) {
        String device = " dev " + interfaceName;
        if (step instanceof Step.SetMtu set) {
            return "link set" + device + " mtu " + set.mtu();
        } else if (step instanceof Step.LinkUp) {
            return "link set" + device + " up";
        } else if (step instanceof Step.AddAddress add) {
            return "addr add " + add.address() + device;
        } else if (step instanceof Step.RemoveAddress remove) {
            return "addr del " + remove.address() + device;
        } else if (step instanceof Step.RemoveBootAddress remove) {
            return "addr del " + remove.address() + " dev lo";
        } else if (step instanceof Step.AddRoute add) {
            return connectedRoute(add.address(), device);
        } else if (step instanceof Step.AddRule add) {
            return "rule add " + add.rule().words() + Rule.OWNER;
        }
        return "rule del " + ((Step.RemoveRule) step).rule().words();
    }

    /** Adds the route as the kernel would for an address, so that it is removed along with the address. */
    private static String connectedRoute(IpPrefix address, String device) {
        String route = "route add " + address.network() + device + " proto kernel";
        return address.isIpv4()
                ? route + " scope link src " + address.address().getHostAddress()
                : route + " metric 256";
    }
}
