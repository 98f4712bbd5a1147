package dev.weft.agent.kernel;

import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.TableRoute;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Everything that the agent wants the kernel to have. Whatever else {@link Ownership} finds is to be removed.
 *
 * @param interfaces by name
 * @param tables the nftables tables by name
 * @param routes each with the address to send from, if it names one
 * @param sysctls the settings to have on
 * @param withoutTable the features whose tables cannot be written, and are left as they are
 * @param switchedOff the features whose interfaces are to be down
 */
public record KernelState(
        Map<String, DesiredInterface> interfaces,
        Map<String, Table> tables,
        SortedSet<Rule> rules,
        Map<TableRoute, Optional<InetAddress>> routes,
        SortedSet<Sysctl> sysctls,
        Set<Feature> withoutTable,
        Set<Feature> switchedOff) {
    /** The state after {@code weft down}. */
    public static final KernelState NONE = ofTables(Map.of(), Set.of());

    /** A state that has only these tables. */
    public static KernelState ofTables(Map<String, Table> tables, Set<Feature> withoutTable) {
        return new KernelState(Map.of(), tables, new TreeSet<>(), Map.of(), new TreeSet<>(), withoutTable, Set.of());
    }

    /**
     * An nftables table.
     *
     * @param text input for {@code nft}
     * @param sources the entries that it follows from, as shown to users
     */
    public record Table(String text, List<String> sources) {
        public static final Table NONE = new Table("", List.of());
    }
}
