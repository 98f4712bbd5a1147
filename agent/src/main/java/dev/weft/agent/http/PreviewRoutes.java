package dev.weft.agent.http;

import dev.weft.agent.http.connection.AccessCheck;
import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.PreviewJson;
import dev.weft.agent.http.json.PreviewRequestJson;
import dev.weft.agent.http.json.ReadmissionsJson;
import dev.weft.agent.http.json.RevocationRequestJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.os.Clock;
import dev.weft.agent.rules.Disagreements;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.inquiry.Aftermath;
import dev.weft.controlplane.ledger.inquiry.Difference;
import dev.weft.controlplane.ledger.inquiry.Reversal;
import dev.weft.controlplane.ledger.inquiry.Succession;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.ledger.plan.Revoking;
import dev.weft.controlplane.ledger.plan.TagPlan;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows what a change of trust would do. */
final class PreviewRoutes {
    private static final int MAX_REVOCATIONS = 1_000;

    private final AgentNode agent;
    private final Clock clock;

    PreviewRoutes(AgentNode agent, Clock clock) {
        this.agent = agent;
        this.clock = clock;
    }

    void register(RoutesConfig routes) {
        routes.post("/v1/previews", context -> {
            PreviewRequestJson request =
                    RequestBody.read(context, PreviewRequestJson.class, AgentServer.MAX_BODY_BYTES);
            if (request.recovery() != null && !AccessCheck.isOnSocket(context)) {
                throw new Problem(403, "the recovery phrase is not accepted from a browser: use 'weft recover'");
            }
            Answers.json(context, preview(request));
        });
        routes.post(
                "/v1/revocations/preview",
                context -> Answers.json(
                        context,
                        preview(PreviewRequestJson.of(List.of(
                                RequestBody.read(context, RevocationRequestJson.class, AgentServer.MAX_BODY_BYTES))))));
    }

    private PreviewJson preview(PreviewRequestJson request) {
        if (Stream.of(
                                request.revocations(),
                                request.role(),
                                request.replacement(),
                                request.recovery(),
                                request.tags(),
                                request.withdrawal(),
                                Boolean.TRUE.equals(request.leave()) ? "" : null)
                        .filter(Objects::nonNull)
                        .count()
                != 1) {
            throw new Problem(
                    400, "give exactly one of revocations, role, tags, replacement, recovery, withdrawal and leave");
        }
        TrustRequests requests = new TrustRequests(agent.controlPlane());
        if (request.revocations() != null) {
            List<Revoking> all =
                    revocations(request.revocations()).map(requests::revocation).toList();
            return json(rehearse(all.stream().<TrustChange>map(Revoking::change).toList()), all, List.of());
        } else if (request.replacement() != null) {
            InviteRoutes.plan(
                    request.replacement(), agent.controlPlane().snapshot().view());
            Revoking revoking = requests.replacement(request.replacement());
            Governance.Preview preview = rehearse(List.of(new TrustChange.Replace(revoking.change())));
            Succession succession =
                    new Succession(revoking.target(), preview.after().view());
            List<String> notes = new ArrayList<>(succession.notes());
            Disagreements.ofReplacement(succession.after()).ifPresent(notes::add);
            return json(preview, List.of(revoking), notes, succession::reword);
        } else if (request.tags() != null) {
            TagPlan.Outcome plan = TagRoutes.plan(agent, request.tags());
            return json(rehearse(plan.changes()), List.of(), plan.notes());
        } else if (request.withdrawal() != null) {
            String name = InviteRoutes.find(
                    RequestException.required("withdrawal", request.withdrawal()),
                    Routes.await(agent.controlPlane().ledger()),
                    clock);
            return json(rehearse(List.of(new TrustChange.Withdraw(name))), List.of(), List.of());
        } else if (request.recovery() != null) {
            Governance.Preview preview = rehearse(List.of(requests.recovery(request.recovery())));
            requests.requireUpgraded(preview.after().view(), request.recovery());
            return json(preview, List.of(), List.of());
        }
        if (request.role() != null) {
            return json(rehearse(List.of(requests.role(request.role()))), List.of(), List.of());
        }
        Governance.Preview leave = rehearse(List.of(new TrustChange.Leave()));
        return json(
                leave, List.of(), Aftermath.keyOfLeaver(leave.before()).stream().toList());
    }

    private static Stream<RevocationRequestJson> revocations(List<@Nullable RevocationRequestJson> given) {
        if (given.size() > MAX_REVOCATIONS || given.contains(null)) {
            throw Problem.ofField("revocations", "give up to " + MAX_REVOCATIONS + " objects, each with a node");
        }
        return given.stream().map(Objects::requireNonNull);
    }

    private Governance.Preview rehearse(List<TrustChange> changes) {
        return Routes.await(agent.controlPlane().governance().preview(changes));
    }

    private PreviewJson json(Governance.Preview preview, List<Revoking> revocations, List<String> given) {
        return json(preview, revocations, given, UnaryOperator.identity());
    }

    private PreviewJson json(
            Governance.Preview preview,
            List<Revoking> revocations,
            List<String> given,
            UnaryOperator<Difference.Change> wording) {
        List<String> notes = new ArrayList<>();
        revocations.forEach(revoking -> notes.addAll(revoking.notes(preview)));
        notes.addAll(given);
        notes.addAll(Reversal.notes(preview));
        View after = preview.after().view();
        Aftermath.noOwner(preview.before().view(), after).ifPresent(notes::add);
        Disagreements.note(after, member -> true).ifPresent(notes::add);
        return new PreviewJson(
                Difference.of(preview, Instant.ofEpochSecond(clock.epochSeconds())).stream()
                        .map(wording)
                        .map(PreviewJson.ChangeJson::of)
                        .toList(),
                union(revocations.stream().map(Revoking::keptOut).toList()),
                union(revocations.stream()
                        .map(revoking -> revoking.change().restored())
                        .toList()),
                notes);
    }

    private static ReadmissionsJson union(List<Readmissions> all) {
        Map<NodeId, String> members = new HashMap<>();
        Set<String> invites = new HashSet<>();
        Set<String> decisions = new HashSet<>();
        for (Readmissions some : all) {
            members.putAll(some.members());
            invites.addAll(some.invites());
            decisions.addAll(some.decisions());
        }
        return ReadmissionsJson.of(new Readmissions(members, invites, decisions));
    }
}
