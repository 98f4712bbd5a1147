package dev.weft.agent.rules;

import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.rules.Protocol;
import dev.weft.controlplane.rules.RuleException;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.SignedText;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Shows and signs access rules for the HTTP interface. Methods may be called from any thread and may take seconds.
 * Invalid input causes an {@link IllegalArgumentException} that explains the fix.
 */
public interface RulesControl {
    /** Returns all rules in force. */
    RulesJson state();

    /** The rules that are in force at this moment. */
    Rulebook rulebook(Snapshot snapshot);

    /** Reports what the rules would change, without signing them. */
    RulesCheckJson check(RulesRequestJson request);

    /** What {@link #apply} signs, and a preview tries. */
    default TrustChange.SignRules toSign(RulesRequestJson request, Snapshot snapshot) {
        boolean onlyOwn = SignedRulesControl.isOnlyOwn(request);
        try {
            RuleFile file = rulebook(snapshot)
                    .parse(
                            Objects.requireNonNullElse(request.text(), ""),
                            SignedRulesControl.author(snapshot, onlyOwn),
                            snapshot.view());
            return new TrustChange.SignRules(
                    SignedText.write(file, snapshot.view()),
                    Objects.requireNonNullElse(request.trialSeconds(), 0L) * 1_000,
                    onlyOwn);
        } catch (RuleException e) {
            throw new IllegalArgumentException(e.in(Objects.requireNonNullElse(request.file(), "rules")), e);
        }
    }

    /** Signs the rules, replacing those that this machine signed earlier. */
    RulesJson apply(RulesRequestJson request);

    /** Makes the trial rules permanent by signing them again. */
    RulesJson keep();

    /**
     * Whether one member may reach a port of another, and why.
     *
     * @param port 0 for any port
     * @param protocol null for either
     */
    AccessJson explain(String from, String to, int port, @Nullable Protocol protocol);
}
