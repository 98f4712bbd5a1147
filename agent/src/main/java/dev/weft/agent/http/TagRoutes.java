package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.TagsJson;
import dev.weft.agent.http.json.TagsJson.HolderJson;
import dev.weft.agent.http.json.TagsRequestJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.plan.RequestException;
import dev.weft.controlplane.ledger.plan.TagPlan;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.Tags;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lists tags, and sets those of a member or a guest. */
final class TagRoutes {
    private final AgentNode agent;

    TagRoutes(AgentNode agent) {
        this.agent = agent;
    }

    void register(RoutesConfig routes) {
        Answers.read(routes, "/v1/tags", context -> Answers.json(context, list()));
        routes.put("/v1/members/{idOrName}/tags", context -> {
            TagsRequestJson body = RequestBody.read(context, TagsRequestJson.class, AgentServer.MAX_BODY_BYTES);
            String holder = context.pathParam("idOrName");
            if (body.member() != null && !body.member().equals(holder)) {
                throw Problem.ofField("member", "the path names another member: leave this field out");
            }
            set(new TagsRequestJson(holder, body.tags(), body.declare()), new Guard(agent, context));
            Answers.json(context, list());
        });
    }

    private TagsJson list() {
        Snapshot snapshot = agent.controlPlane().snapshot();
        View view = snapshot.view();
        Rulebook rulebook = agent.rules().rulebook(snapshot);
        Map<NodeId, List<String>> held = rulebook.tags();
        Map<NodeId, List<String>> ofGuests =
                Guest.in(view).stream().map(Fact::value).collect(Collectors.toMap(Guest::id, Guest::tags));
        SortedMap<String, List<HolderJson>> holders = new TreeMap<>();
        Tags.inRules(view).forEach(tag -> holders.put(tag, new ArrayList<>()));
        for (Member member : Guest.withMembers(view).stream()
                .filter(MemberNames::isCurrent)
                .sorted(Comparator.comparing(Member::name))
                .toList()) {
            for (String tag : held.getOrDefault(member.id(), List.of())) {
                String source = member.terms().tags().contains(tag)
                        ? HolderJson.INVITE
                        : ofGuests.getOrDefault(member.id(), List.of()).contains(tag)
                                ? HolderJson.GUEST
                                : HolderJson.RULES;
                holders.computeIfAbsent(tag, same -> new ArrayList<>())
                        .add(new HolderJson(member.id().toString(), member.name(), source));
            }
        }
        Set<String> used = Tags.used(rulebook);
        return new TagsJson(holders.entrySet().stream()
                .map(tag -> new TagsJson.TagJson(tag.getKey(), used.contains(tag.getKey()), tag.getValue()))
                .toList());
    }

    /** One at a time, since each request signs an edited copy of the rules. */
    private synchronized void set(TagsRequestJson request, Guard guard) {
        for (TrustChange change : guard.pass(plan(agent, request).changes())) {
            Routes.await(agent.controlPlane().governance().sign(change));
        }
        agent.routing().catchUp();
    }

    static TagPlan.Outcome plan(AgentNode agent, TagsRequestJson request) {
        Snapshot snapshot = agent.controlPlane().snapshot();
        String word = RequestException.required("member", request.member());
        List<String> typed = request.tags();
        if (typed == null || typed.stream().anyMatch(Objects::isNull)) {
            throw Problem.ofField("tags", "give a list of all its tags; an empty one takes them away");
        }
        return new TagPlan(snapshot.view(), agent.rules().rulebook(snapshot))
                .set(snapshot.self(), word, typed, Boolean.TRUE.equals(request.declare()));
    }
}
