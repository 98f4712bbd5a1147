package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.rules.Expectations;
import dev.weft.controlplane.rules.Expectations.Breach;
import dev.weft.controlplane.rules.Prospect;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the expectations that a change would break, at once or when the trials are over, and refuses it. */
public final class ExpectationGuard {
    private static final int MAX_NAMED = 5;

    /** Refuses a change that its signer could make by overriding the expectations. */
    public static final class OverridableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        OverridableException(String message) {
            super(message);
        }
    }

    private ExpectationGuard() {}

    /** False if no rules have an expectation, which saves trying a change. */
    public static boolean isNeeded(View view) {
        return view.rules().stream().anyMatch(rules -> rules.text().contains("expect "));
    }

    /** @param invited who could join with an invite that is part of the change */
    public static List<Breach> breaches(Governance.Preview change, List<Prospect> invited, Instant now) {
        if (!isNeeded(change.after().view())) {
            return List.of();
        }
        return Stream.<Function<View, Rulebook>>of(
                        view -> new RulesInForce().at(view, now.toEpochMilli(), 0), RulesInForce::lasting)
                .flatMap(rules -> of(change.after(), rules.apply(change.after().view()), invited, now)
                        .breachesSince(
                                of(change.before(), rules.apply(change.before().view()), List.of(), now))
                        .stream())
                .distinct()
                .toList();
    }

    /** The same for a change of the rules alone. */
    public static List<Breach> breaches(LedgerCopy ledger, Rulebook before, Rulebook after, Instant now) {
        return of(ledger, after, List.of(), now).breachesSince(of(ledger, before, List.of(), now));
    }

    private static Expectations of(LedgerCopy ledger, Rulebook rules, List<Prospect> further, Instant now) {
        Stream<Prospect> invited = Invites.newcomers(ledger, now).stream();
        return new Expectations(
                ledger.view(),
                rules,
                ledger.self(),
                Stream.concat(invited, further.stream()).toList());
    }

    /** Anybody may override in order to close something, but only an owner in order to open something. */
    public static void require(List<Breach> breaches, Snapshot signer, boolean override) {
        if (breaches.isEmpty()) {
            return;
        }
        String refusal = "nothing was signed, because this would break what the rules expect:"
                + breaches.stream()
                        .limit(MAX_NAMED)
                        .map(breach -> "\n  " + breach.message() + ".")
                        .collect(Collectors.joining())
                + (breaches.size() > MAX_NAMED ? "\n  And " + (breaches.size() - MAX_NAMED) + " more." : "");
        if (!signer.view().owners().contains(signer.self()) && breaches.stream().anyMatch(Breach::needsOwner)) {
            throw new ControlPlaneException(refusal + "\nOnly an owner can override that");
        } else if (!override) {
            throw new OverridableException(refusal);
        }
    }
}
