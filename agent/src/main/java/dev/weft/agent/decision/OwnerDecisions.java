package dev.weft.agent.decision;

import dev.weft.agent.decision.json.RecoveryJson;
import dev.weft.agent.decision.json.RecoveryKeyRequestJson;
import dev.weft.agent.decision.json.RecoveryRequestJson;
import dev.weft.agent.decision.json.RoleRequestJson;
import dev.weft.agent.decision.json.RolesJson;
import dev.weft.agent.decision.json.Times;
import dev.weft.agent.routing.Statements;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Fork;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.ledger.event.AcceptedForks;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.ledger.plan.Revoking;
import dev.weft.program.http.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** Sets roles, vouches for forks, and recovers the network. */
public record OwnerDecisions(Signer agent) {
    public Decision setRole(RoleRequestJson request) {
        Member target = agent.member(RequestException.required("node", request.node()));
        String word = RequestException.required("role", request.role());
        Role role = Role.of(word.toLowerCase(Locale.ROOT))
                .orElseThrow(() -> Problem.ofField("role", "'" + word + "' is not a role: use owner, admin or member"));
        return Decision.of(new TrustChange.SetRole(target.id(), role), RolesJson::of)
                .despiteExpectations();
    }

    public Decision setRecoveryKey(RecoveryKeyRequestJson request) {
        String text = RequestException.required("key", request.key());
        return Decision.of(
                new TrustChange.SetRecoveryKey(RequestException.checked("key", () -> PublicKey32.parse(text))),
                RolesJson::of);
    }

    /** With {@code dryRun}, it signs nothing, and answers as if it had. */
    public Decision recover(RecoveryRequestJson request) {
        if (!Boolean.TRUE.equals(request.dryRun())) {
            return recovery(request);
        }
        View after = Statements.await(agent.controlPlane().governance().preview(recovery(request).changes))
                .after()
                .view();
        return new Decision(List.of(), signed -> RecoveryJson.of(signed.before(), after));
    }

    private Decision recovery(RecoveryRequestJson request) {
        TrustChange.Recover recover = change(request);
        List<TrustChange> recovery = List.of(recover);
        TakeBack back = new Removals(agent).after(recovery, request.since());
        List<TrustChange> changes = new ArrayList<>(back == null ? recovery : back.changes());
        // A machine that a thief has put out can sign nothing yet.
        if (agent.snapshot().standing() == Snapshot.Standing.MEMBER) {
            recover.losses().forEach(loss -> changes.add(new TrustChange.WithdrawAll(loss.machine(), Set.of())));
        }
        return new Decision(changes, signed -> RecoveryJson.of(signed.before(), signed.after()))
                .takingBack(back)
                .despiteExpectations();
    }

    TrustChange.Recover change(RecoveryRequestJson request) {
        RecoveryPhrase phrase = RequestException.checked(
                "phrase", () -> RecoveryPhrase.parse(Objects.requireNonNullElse(request.phrase(), "")));
        List<String> names = Objects.requireNonNullElse(request.revoke(), List.of());
        String since = request.since();
        Revoking.checkLosses(names.size(), request.cut() != null, since != null);
        Instant time = since == null ? null : Times.parseSince(since, agent.now());
        return new TrustChange.Recover(
                phrase,
                names.stream()
                        .map(name -> agent.member(RequestException.required("revoke", name))
                                .id())
                        .distinct()
                        .map(machine -> new Governance.Loss(machine, request.cut(), time))
                        .toList());
    }

    public Decision acceptFork(String name, Function<View, Object> answer) {
        Snapshot snapshot = agent.snapshot();
        Member member = agent.member(name);
        List<Fork> forks = agent.controlPlane().status().forks().stream()
                .filter(fork -> fork.member().equals(member.id()))
                .toList();
        if (forks.isEmpty()) {
            throw new ControlPlaneException("no fork of " + member.name() + " is reported");
        } else if (!AcceptedForks.isIndependent(
                snapshot.self(), member.id(), snapshot.view().owners().bySeniority())) {
            throw new ControlPlaneException(
                    "a machine cannot vouch for itself: run this on an owner other than " + member.name());
        }
        return Decision.of(
                        new TrustChange.State<>(AcceptedForks.TOPIC, member.id().toString(), AcceptedForks.of(forks)),
                        answer)
                .noting(preview -> List.of("the members stop reporting the present forks of " + member.name()));
    }
}
