package dev.weft.agent.rules;

import dev.weft.agent.routing.Statements;
import dev.weft.agent.rules.edit.Versions;
import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.rules.Protocol;
import dev.weft.controlplane.rules.Rulebook;
import org.jspecify.annotations.Nullable;

/**
 * Shows and checks access rules for the HTTP interface. Methods may be called from any thread and may take seconds.
 * Invalid input causes an {@link IllegalArgumentException} that explains the fix.
 */
public interface RulesControl {
    /** Returns all rules in force. */
    RulesJson state();

    /** The rules that are in force at this moment. */
    Rulebook rulebook(Snapshot snapshot);

    /** Reports what the rules would change, without signing them. */
    RulesCheckJson check(RulesRequestJson request);

    /** The versions of the rules that this machine edits. */
    default Versions versions(ControlPlane controlPlane, Snapshot snapshot, @Nullable Boolean onlyOwn) {
        return new Versions(
                snapshot,
                rulebook(snapshot),
                () -> Statements.await(controlPlane.ledger()),
                Boolean.TRUE.equals(onlyOwn));
    }

    /**
     * Whether one member may reach a port of another, and why.
     *
     * @param port 0 for any port
     * @param protocol null for either
     */
    AccessJson explain(String from, String to, int port, @Nullable Protocol protocol);
}
