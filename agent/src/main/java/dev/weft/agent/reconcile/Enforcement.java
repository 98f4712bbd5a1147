package dev.weft.agent.reconcile;

import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.controlplane.View;
import dev.weft.controlplane.rules.Applied;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which revocations and rules are in force on the interface. If a removed peer or an outdated table stays in
 * spite of several passes, switches the interface off, which takes no other program. The next pass that succeeds
 * switches it on again.
 */
final class Enforcement {
    /** One failure may be bad luck; this many take about a second. */
    static final int MAX_FAILED_PASSES = 3;

    private static final Logger LOG = LoggerFactory.getLogger(Reconciler.class);

    private final Machine machine;
    private final String interfaceName;
    private volatile String decisions = Applied.NOTHING;
    private volatile String failure = "";
    private int failedPasses;

    private @Nullable View digested;
    private String digest = "";

    Enforcement(Machine machine, String interfaceName) {
        this.machine = machine;
        this.interfaceName = interfaceName;
    }

    /** See {@link Applied#decisions}. */
    String decisions() {
        return decisions;
    }

    /** Why a removal or a rule is not in force, and what was done about it; empty if all are. */
    String failure() {
        return failure;
    }

    boolean isUpToDate(View view) {
        return decisions.equals(digest(view));
    }

    @SuppressWarnings("ReferenceEquality") // comparing views by content would cost more than the digest
    private String digest(View view) {
        if (view != digested) {
            digest = Applied.digest(view);
            digested = view;
        }
        return digest;
    }

    /** The interface admits nothing that this view forbids. */
    void reached(View view) {
        decisions = digest(view);
        failure = "";
        failedPasses = 0;
    }

    /** After a failed pass, the interface may admit something that is forbidden. */
    void missed(String reason) {
        if (++failedPasses < MAX_FAILED_PASSES) {
            return;
        }
        String consequence;
        try {
            machine.switchOff(interfaceName);
            consequence = "so it has switched " + interfaceName + " off until it can";
        } catch (MachineException e) {
            consequence = "nor switch " + interfaceName + " off (" + e.getMessage() + "), so it may be OPEN to them";
        }
        String text =
                "this machine cannot apply the removal of a member or the access rules, " + consequence + ": " + reason;
        if (!text.equals(failure)) {
            LOG.atError()
                    .addKeyValue("interface", interfaceName)
                    .addKeyValue("reason", text)
                    .log("enforcement.failed");
        }
        failure = text;
    }
}
