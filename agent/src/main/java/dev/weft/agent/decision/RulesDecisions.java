package dev.weft.agent.decision;

import dev.weft.agent.decision.json.TagsRequestJson;
import dev.weft.agent.rules.RulesRequestJson;
import dev.weft.agent.rules.edit.Remarks;
import dev.weft.agent.rules.edit.RulesEdit;
import dev.weft.agent.rules.edit.Versions;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.ledger.plan.TagPlan;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.Expectations;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.SignedText;
import dev.weft.program.http.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Signs access rules, and the tags that are part of them. */
public record RulesDecisions(Signer agent) {
    public Decision apply(RulesRequestJson request) {
        RulesEdit edit = RequestException.checked(
                "text",
                () -> request.edit(agent.rules().versions(agent.controlPlane(), agent.snapshot(), request.own())));
        if (!edit.changesAnything()) {
            return decision(List.of(), request, List.of());
        }
        boolean ifNobodyGains = Boolean.TRUE.equals(request.ifNobodyGains());
        Instant now = agent.now();
        edit.require(request.ifVersion(), ifNobodyGains, now);
        return decision(
                List.of(edit.toSign(request.ifVersion() != null || ifNobodyGains)), request, edit.breaches(now));
    }

    /** Makes the trial rules permanent by signing them again. The expectations were checked when the trial began. */
    public Decision keep() {
        Snapshot snapshot = agent.snapshot();
        Rulebook rulebook = agent.rules().rulebook(snapshot);
        NodeId usual = Versions.author(snapshot, false);
        AuthorRules trial = Stream.of(snapshot.self(), usual)
                .flatMap(author -> rulebook.of(author).stream())
                .filter(ruleSet -> ruleSet.signer().equals(snapshot.self()))
                .filter(ruleSet -> ruleSet.signed() != null && ruleSet.signed().isTrial())
                .reduce((older, newer) -> newer)
                .orElseThrow(
                        () -> new ControlPlaneException(
                                "no rules of this machine are on trial now; a trial that is over leaves nothing: apply them again"));
        if (rulebook.of(trial.author()).stream().anyMatch(other -> !other.equals(trial))) {
            throw new ControlPlaneException(
                    "other rules have been signed beside this trial, and keeping it would undo that: merge both with 'weft rules edit --trial 5m'");
        }
        String text = SignedText.write(Remarks.strip(trial.file()), snapshot.view());
        return Decision.of(
                        new TrustChange.SignRules(
                                text,
                                0,
                                !trial.author().equals(usual),
                                snapshot.view().rules()),
                        view -> agent.rules().state())
                .despiteExpectations();
    }

    private Decision decision(List<TrustChange> changes, RulesRequestJson request, List<Expectations.Breach> breaches) {
        return new Decision(changes, signed -> agent.rules().state())
                .ofRules(() -> agent.rules().check(request), breaches);
    }

    public Decision setTags(String holder, TagsRequestJson request, Supplier<Object> answer) {
        Snapshot snapshot = agent.snapshot();
        List<String> typed = request.tags();
        if (request.member() != null && !request.member().equals(holder)) {
            throw Problem.ofField("member", "the path names another member: leave this field out");
        } else if (typed == null || typed.stream().anyMatch(Objects::isNull)) {
            throw Problem.ofField("tags", "give a list of all its tags; an empty one takes them away");
        }
        TagPlan.Outcome plan = new TagPlan(snapshot.view(), agent.rules().rulebook(snapshot))
                .set(snapshot.self(), holder, typed, Boolean.TRUE.equals(request.declare()));
        return new Decision(plan.changes(), signed -> {
                    agent.routing().catchUp();
                    return answer.get();
                })
                .noting(preview -> plan.notes());
    }
}
