package dev.weft.agent.http;

import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.ledger.inquiry.ExpectationGuard;
import dev.weft.controlplane.rules.Prospect;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** Puts a request's changes before {@link ExpectationGuard}. */
record Guard(AgentNode agent, Context context) {
    /** The query parameter that signs in spite of expectations, and the field of the problem that asks for it. */
    static final String OVERRIDE = "override";

    static boolean isOverridden(Context context) {
        return Routes.flag(context, OVERRIDE);
    }

    /** Returns the changes if they may be signed. */
    List<TrustChange> pass(List<TrustChange> changes) {
        require(() -> Routes.await(agent.controlPlane().governance().preview(changes)), List.of());
        return changes;
    }

    /** Returns if this machine may invite somebody with these tags. */
    void passInvite(List<String> tags) {
        require(
                () -> {
                    LedgerCopy ledger = Routes.await(agent.controlPlane().ledger());
                    return new Governance.Preview(ledger, ledger);
                },
                List.of(new Prospect(
                        "whoever joins with this invite",
                        agent.controlPlane().snapshot().self(),
                        tags)));
    }

    private void require(Supplier<Governance.Preview> change, List<Prospect> invited) {
        Snapshot snapshot = agent.controlPlane().snapshot();
        if (ExpectationGuard.isNeeded(snapshot.view())) {
            ExpectationGuard.require(
                    ExpectationGuard.breaches(
                            change.get(),
                            invited,
                            Instant.ofEpochSecond(agent.routing().epochSeconds())),
                    snapshot,
                    isOverridden(context));
        }
    }
}
