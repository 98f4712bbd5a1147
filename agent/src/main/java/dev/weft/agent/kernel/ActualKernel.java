package dev.weft.agent.kernel;

import dev.weft.agent.os.network.Ipv4Settings;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;

/**
 * What the kernel has of all that the agent {@link Ownership owns}, as it was read.
 *
 * @param interfaces those that exist, by name
 * @param tables the texts of those that exist, by name; see {@link FilterTables#read}
 * @param bootAddresses the mesh addresses that the loopback interface has held since boot
 */
public record ActualKernel(
        Map<String, ActualInterface> interfaces,
        Map<String, String> tables,
        Routing routing,
        List<IpPrefix> bootAddresses) {
    /**
     * The part that decides where packets go.
     *
     * @param otherRules the rules that are not the agent's
     * @param settings those of all interfaces
     * @param switchedOn the settings that the agent has switched on
     */
    public record Routing(
            SortedSet<Rule> rules,
            List<Rule> otherRules,
            Set<TableRoute> routes,
            Map<String, Ipv4Settings> settings,
            SortedSet<Sysctl> switchedOn) {}

    public ActualInterface of(String interfaceName) {
        return interfaces.getOrDefault(interfaceName, ActualInterface.ABSENT);
    }

    /** Empty if there is no such table. */
    public String table(String name) {
        return tables.getOrDefault(name, "");
    }

    /**
     * Whether nothing differs but the counters, handshakes and endpoints of one interface's peers. Much faster than
     * {@link #equals} with hundreds of peers.
     */
    public boolean differsOnlyInTraffic(ActualKernel other, String interfaceName) {
        return interfaces.keySet().equals(other.interfaces.keySet())
                && interfaces.keySet().stream()
                        .allMatch(name -> of(name).isSameAs(
                                        other.of(name),
                                        name.equals(interfaceName) ? PeerState::differsOnlyInTraffic : Objects::equals))
                && tables.equals(other.tables)
                && routing.equals(other.routing)
                && bootAddresses.equals(other.bootAddresses);
    }
}
