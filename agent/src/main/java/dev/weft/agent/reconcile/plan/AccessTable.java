package dev.weft.agent.reconcile.plan;

import dev.weft.agent.os.machine.FilterTable;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.Incoming;
import dev.weft.controlplane.rules.PortSet;
import dev.weft.controlplane.rules.RulesInForce;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * This machine's access rules as an nftables table. It filters packets that arrive on the mesh interface for the
 * machine itself or for hosts behind it, such as containers. Relayed mesh traffic is filtered by its receiver.
 *
 * @param text input for {@code nft}; empty if no rules bind this machine, in which case there is no table
 * @param sources the entries that contain the rules, as shown to users
 * @param restricted the members that may not reach every port, now or after a trial
 * @param trial the trial whose end changes what the table accepts; null if there is none
 */
public record AccessTable(
        String text,
        List<String> sources,
        Set<NodeId> restricted,
        @Nullable SignedRules trial) {
    public static final AccessTable NONE = new AccessTable("", List.of(), Set.of(), null);

    /**
     * The agent's own UDP ports; 0 for none.
     *
     * @param control where other agents probe this one inside the tunnel, whatever the rules say
     * @param wireguard where nested tunnels arrive from a relay; the rules judge what comes out of them
     * @param untracked the port whose encrypted packets are exempt from connection tracking, which the kernel applies
     *     to all packets once any table uses it; 0 if other firewalls may need them tracked
     */
    public record OwnPorts(int control, int wireguard, int untracked) {}

    public AccessTable {
        sources = List.copyOf(sources);
        restricted = Set.copyOf(restricted);
    }

    /** The name of an interface's table, which nothing else uses. */
    public static String nameOf(String interfaceName) {
        return FilterTable.OWN_PREFIX + interfaceName.replaceAll("[^A-Za-z0-9]", "_");
    }

    /** The command that must accompany a table with a {@link #trial}. */
    public static String startTrial(String interfaceName, long millisLeft) {
        return millisLeft > 0 ? TableText.startTrial(interfaceName, millisLeft) : "";
    }

    /**
     * Builds the table for this node's incoming traffic.
     *
     * @param trialEnds earliest first. From the first that makes a difference, the table accepts only what is allowed
     *     after that one and after each later one
     */
    public static AccessTable of(
            Incoming now, List<RulesInForce.TrialEnd> trialEnds, View view, String interfaceName, OwnPorts ports) {
        SignedRules trial = null;
        Incoming afterwards = now;
        for (RulesInForce.TrialEnd end : trialEnds) {
            Incoming then = end.afterwards().into(now.receiver());
            if (trial != null) {
                afterwards = afterwards.and(then);
            } else if (!then.acceptsSameAs(now)) {
                trial = end.trial();
                afterwards = then;
            }
        }
        Incoming always = trial == null ? now : now.and(afterwards);
        if (always.isFree()) {
            return NONE;
        }
        TableText text = new TableText(interfaceName);
        if (trial == null) {
            text.filter(now, view);
        } else {
            text.filter(now, RulesInForce.deadlineEpochSeconds(trial), afterwards, view);
        }
        Set<NodeId> named = always.named();
        PortSet others = always.fromOthers();
        return new AccessTable(
                text.write(ports),
                always.ruleSets().stream()
                        .map(AccessTable::source)
                        .distinct()
                        .sorted()
                        .toList(),
                view.members().stream()
                        .map(Member::id)
                        .filter(id -> !id.equals(now.receiver()))
                        .filter(id -> !(named.contains(id) ? always.from(id) : others).isAll())
                        .collect(Collectors.toSet()),
                trial);
    }

    static String source(AuthorRules ruleSet) {
        return ruleSet.signed() == null
                ? "in weft.toml"
                : ruleSet.signed().entry().shortText();
    }
}
