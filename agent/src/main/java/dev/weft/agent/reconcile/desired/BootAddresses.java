package dev.weft.agent.reconcile.desired;

import dev.weft.agent.kernel.Footprint;
import dev.weft.agent.kernel.KernelState;
import dev.weft.agent.os.machine.FilterTables;
import dev.weft.controlplane.identity.IpPrefix;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The addresses that the loopback interface holds from boot until the mesh interface has them, so that services can
 * bind to them. They are comments in the {@link AddressTable}, so the two are always saved together.
 */
public final class BootAddresses {
    /** In the state folder. */
    public static final String FILE = "boot-addresses.nft";

    private static final String ADDRESS = "# address ";

    private BootAddresses() {}

    /** Empty if there is no address, or no {@code nft} to guard it. */
    public static String text(DesiredState desired) {
        String name = Footprint.addressTable(desired.routing().topology().mesh());
        String table = desired.kernel()
                .tables()
                .getOrDefault(name, KernelState.Table.NONE)
                .text();
        if (table.isEmpty()) {
            return "";
        }
        return desired.mesh().addresses().stream()
                        .map(address -> ADDRESS + IpPrefix.host(address.address()) + "\n")
                        .collect(Collectors.joining())
                + FilterTables.deleting(name)
                + table;
    }

    /** @throws IllegalArgumentException if the text is damaged */
    public static Set<IpPrefix> parse(String text) {
        return text.lines()
                .filter(line -> line.startsWith(ADDRESS))
                .map(line -> IpPrefix.parse(line.substring(ADDRESS.length())))
                .collect(Collectors.toSet());
    }
}
