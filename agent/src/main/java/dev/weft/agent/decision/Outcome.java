package dev.weft.agent.decision;

import dev.weft.agent.decision.json.PreviewJson;
import dev.weft.agent.decision.json.ReadmissionsJson;
import dev.weft.agent.rules.RulesCheckJson;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.inquiry.Aftermath;
import dev.weft.controlplane.ledger.inquiry.Difference;
import dev.weft.controlplane.ledger.inquiry.ExpectationGuard;
import dev.weft.controlplane.ledger.inquiry.Reversal;
import dev.weft.controlplane.ledger.inquiry.Succession;
import dev.weft.controlplane.ledger.plan.Revoking;
import dev.weft.controlplane.rules.Access;
import dev.weft.controlplane.rules.AccessDifference;
import dev.weft.controlplane.rules.Expectations;
import dev.weft.controlplane.rules.Prospect;
import dev.weft.controlplane.rules.RulesInForce;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the rehearsal of a decision has shown. */
record Outcome(Decision decision, Governance.Preview preview, Instant now, Dependents.Sessions sessions) {
    List<Expectations.Breach> breaches() {
        if (decision.breaches != null) {
            return decision.breaches;
        }
        List<Prospect> invited = invites()
                .filter(invite -> invite.replaces() == null)
                .map(invite -> new Prospect(
                        "whoever joins with this invite",
                        preview.before().self(),
                        invite.request().terms().tags()))
                .toList();
        return ExpectationGuard.breaches(preview, invited, now);
    }

    Digest digest(long second) {
        return digest(second, changes(), stops(), decided());
    }

    /** Subjects are left out, because they hold the numbers of entries, which every announcement shifts. */
    private Digest digest(
            long second,
            List<Difference.Change> changes,
            List<PreviewJson.StopJson> stops,
            List<PreviewJson.DecidedJson> decided) {
        return Digest.of(
                second,
                List.of(
                        addsEntries(),
                        changes.stream()
                                .map(change -> String.join(
                                        "\n", change.kind().word(), change.id(), change.before(), change.after()))
                                .sorted()
                                .toList(),
                        stops,
                        decided,
                        union(Revoking::keptOut),
                        // A text replaces comments and expectations too, which no change shows.
                        decision.rules == null
                                        && decision.changes.stream().noneMatch(TrustChange.SignRules.class::isInstance)
                                ? List.of()
                                : preview.before().view().rules().stream()
                                        .map(rules -> rules.entry().toString())
                                        .toList()));
    }

    PreviewJson json(long second) {
        List<Difference.Change> changes = changes();
        List<PreviewJson.StopJson> stops = stops();
        List<PreviewJson.DecidedJson> decided = decided();
        RulesCheckJson rules = decision.rules == null ? null : decision.rules.get();
        List<String> notes = new ArrayList<>(rules == null ? List.of() : rules.remarks());
        decision.revocations.stream()
                .filter(revoking -> !isPlainLoss(revoking))
                .forEach(revoking -> notes.addAll(revoking.notes(preview)));

        takeBack().ifPresent(back -> notes.addAll(back.notes()));
        succession().ifPresent(succession -> {
            notes.add(succession.note());
            Leftovers.of(succession.old(), preview.before().view()).forEach(notes::add);
        });
        notes.addAll(decision.notes.apply(preview));
        if (rules == null && changes.stream().anyMatch(Outcome::mayChangeTags)) {
            notes.addAll(new AccessDifference(access(preview.before()), access(preview.after())).givenTwice());
        }
        if (addsEntries()) {
            notes.addAll(Aftermath.lostBranches(preview.before(), preview.after()));
            notes.addAll(Reversal.notes(preview));
            Aftermath.noOwner(preview.before().view(), preview.after().view()).ifPresent(notes::add);
        }
        return new PreviewJson(
                changes.stream().map(PreviewJson.ChangeJson::of).toList(),
                union(Revoking::keptOut),
                union(revoking -> revoking.change().restored()),
                notes.stream().distinct().toList(),
                addsEntries() || invites().findAny().isPresent(),
                stops,
                decided,
                rules,
                digest(second, changes, stops, decided).text());
    }

    private static boolean mayChangeTags(Difference.Change change) {
        return change.effect() == Difference.Effect.CHANGED
                && (change.kind() == Difference.Kind.TAGS || change.kind() == Difference.Kind.GUEST);
    }

    private Access access(LedgerCopy ledger) {
        return new Access(ledger.view(), new RulesInForce().at(ledger.view(), now.toEpochMilli(), 0));
    }

    /** Whoever replaces a machine that has merely died wants all that it has decided to stay. */
    private boolean isPlainLoss(Revoking revoking) {
        return succession().isPresent()
                && takeBack().isEmpty()
                && revoking.change().cut().isEmpty()
                && revoking.keptOut().decisions().isEmpty()
                && !revoking.target().status().isPresent();
    }

    private boolean addsEntries() {
        return !preview.before().entries().equals(preview.after().entries());
    }

    private Stream<TrustChange.Issue> invites() {
        return decision.changes.stream()
                .filter(TrustChange.Issue.class::isInstance)
                .map(TrustChange.Issue.class::cast);
    }

    private Optional<Succession> succession() {
        return invites()
                .filter(invite -> invite.replaces() != null)
                .findFirst()
                .map(invite -> new Succession(
                        decision.revocations.get(0).target(), preview.after().view(), invite.role()));
    }

    private List<Difference.Change> changes() {
        List<Difference.Change> changes = new ArrayList<>(addsEntries() ? Difference.of(preview, now) : List.of());
        succession().ifPresent(succession -> changes.replaceAll(succession::reword));
        invites().forEach(invite -> changes.add(Difference.of(invite)));
        breaches().forEach(breach -> changes.add(Difference.of(breach)));
        return changes;
    }

    private List<PreviewJson.StopJson> stops() {
        return addsEntries() ? Dependents.stoppedBy(preview, now, sessions) : List.of();
    }

    private List<PreviewJson.DecidedJson> decided() {
        Set<NodeId> devices =
                Origins.removedBy(decision.changes, preview.before().view());
        Set<NodeId> removed = Set.copyOf(devices);
        takeBack().ifPresent(back -> devices.addAll(back.devices()));
        if (devices.isEmpty()) {
            return List.of();
        }
        DecisionLog log = new DecisionLog(preview.before(), now);
        Predicate<Entry> isUndone =
                entry -> takeBack().filter(back -> back.undoes(entry)).isPresent();
        return devices.stream()
                .flatMap(device -> new DeviceDecisions(log, device, removed.contains(device), isUndone).told())
                .toList();
    }

    private Optional<TakeBack> takeBack() {
        return Optional.ofNullable(decision.takeBack);
    }

    private ReadmissionsJson union(Function<Revoking, Readmissions> part) {
        Map<NodeId, String> members = new HashMap<>();
        Set<String> invites = new HashSet<>();
        Set<String> decisions = new HashSet<>();
        decision.revocations.stream().map(part).forEach(some -> {
            members.putAll(some.members());
            invites.addAll(some.invites());
            decisions.addAll(some.decisions());
        });
        return ReadmissionsJson.of(new Readmissions(members, invites, decisions));
    }
}
