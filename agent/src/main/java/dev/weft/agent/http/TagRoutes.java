package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.TagsJson;
import dev.weft.agent.http.json.TagsJson.HolderJson;
import dev.weft.agent.http.json.TagsRequestJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.agent.http.view.Views;
import dev.weft.agent.routing.Statements;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Retagging;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.Tags;
import dev.weft.program.http.Problem;
import dev.weft.program.http.RequestBody;
import io.javalin.config.RoutesConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lists tags, and sets those of a member or a guest. */
final class TagRoutes {
    private final AgentNode agent;

    /** What a request comes to. A preview and the change itself both use it, so they cannot differ. */
    record Plan(List<TrustChange> changes, List<String> notes) {}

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
            set(new TagsRequestJson(holder, body.tags(), body.declare()));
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
    private synchronized void set(TagsRequestJson request) {
        for (TrustChange change : plan(agent, request).changes()) {
            if (change instanceof TrustChange.SignRules rules) {
                Routes.await(agent.controlPlane().signRules(rules.text(), 0));
            } else if (change instanceof TrustChange.State<?> fact) {
                state(fact);
            }
        }
        agent.routing().catchUp();
    }

    private <T> void state(TrustChange.State<T> fact) {
        Statements.state(agent.controlPlane(), fact.topic(), fact.key(), fact.value());
    }

    static Plan plan(AgentNode agent, TagsRequestJson request) {
        Snapshot snapshot = agent.controlPlane().snapshot();
        View view = snapshot.view();
        String word = TrustRequests.required("member", request.member());
        List<String> typed = request.tags();
        if (typed == null || typed.stream().anyMatch(Objects::isNull)) {
            throw Problem.ofField("tags", "give a list of all its tags; an empty one takes them away");
        }
        if (!view.owners().contains(snapshot.self())) {
            throw new Problem(
                    409,
                    "only an owner can set tags: "
                            + new MemberNames(view)
                                    .list(member -> view.owners().contains(member.id()))
                                    .orElse("none is left; 'weft recover' makes one"));
        }
        List<String> tags = Routes.checked("tags", () -> parse(typed, view, Boolean.TRUE.equals(request.declare())));
        Rulebook rulebook = agent.rules().rulebook(snapshot);
        Retagging retagging = new Retagging(view, rulebook);
        List<TrustChange> changes;
        NodeId holder;
        Optional<Guest> guest = guest(view, word);
        if (guest.isPresent()) {
            holder = guest.get().id();
            changes = retagging.of(guest.get(), tags);
        } else {
            Member member = Views.find(snapshot, word);
            holder = member.id();
            changes = retagging.of(member, tags);
        }
        List<String> notes = new ArrayList<>(retagging.notes(holder, tags));
        Set<String> used = Tags.used(rulebook);
        tags.stream()
                .filter(tag -> !used.contains(tag))
                .forEach(tag -> notes.add("no rule uses tag:" + tag + " yet, so it grants and restricts nothing"));
        if (changes.stream().anyMatch(TrustChange.SignRules.class::isInstance)) {
            notes.add(
                    "this edits the tag lines of the network's rules, so applying an older copy of them would undo it");
        }
        return new Plan(changes, notes);
    }

    /** The first tags need no declaration, because there is none yet that they could be a misspelling of. */
    private static List<String> parse(List<String> typed, View view, boolean declare) {
        List<String> tags = Tags.parse(typed);
        SortedSet<String> known = Tags.inRules(view);
        if (!declare && !known.isEmpty()) {
            view.members().forEach(member -> known.addAll(member.terms().tags()));
            Guest.in(view).forEach(guest -> known.addAll(guest.value().tags()));
            Tags.requireKnown(tags, known, tag -> "declare it with --declare");
        }
        return tags;
    }

    private static Optional<Guest> guest(View view, String word) {
        String name = MemberFinder.withoutDomain(word.toLowerCase(Locale.ROOT));
        return Guest.in(view).stream()
                .map(Fact::value)
                .filter(guest ->
                        guest.name().equals(name) || guest.id().toString().equals(name))
                .findFirst();
    }
}
