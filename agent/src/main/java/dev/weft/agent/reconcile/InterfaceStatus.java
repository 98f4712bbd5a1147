package dev.weft.agent.reconcile;

import dev.weft.agent.path.StandingWish;
import dev.weft.agent.routing.RoutingStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.routing.LostAddresses;
import dev.weft.controlplane.rules.Applied;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the last pass has read back, as far as other parts of the agent and other members depend on it.
 *
 * @param applied which revocations and rules are in force
 * @param routing null before the first pass
 * @param wish the tunnels that this machine needs to be standing; null before the first pass
 * @param skipped human-readable reasons why members with invalid records have no peer
 * @param lostAddresses in the words of {@link LostAddresses}
 */
public record InterfaceStatus(
        Applied applied,
        Rules rules,
        @Nullable RoutingStatus routing,
        @Nullable StandingWish wish,
        List<String> skipped,
        String lostAddresses) {
    /** Whether this machine enforces the rules that bind it. */
    public enum Rules {
        /** No rules bind it, and it could enforce some. */
        ABLE,
        ENFORCED,

        /** It has no {@code nft}, or the table of the rules that bind it is not in place. */
        UNABLE
    }

    /** The attributes that this machine announces. */
    public Map<String, String> attributes() {
        Map<String, String> attributes = new TreeMap<>(Map.of(Service.MESH_APPLIED, applied.text()));
        if (rules != Rules.UNABLE) {
            attributes.put(Service.MESH_RULES, rules == Rules.ENFORCED ? Service.RULES_ENFORCED : Service.RULES_ABLE);
        }
        if (!lostAddresses.isEmpty()) {
            attributes.put(LostAddresses.ATTRIBUTE, lostAddresses);
        }
        return attributes;
    }
}
