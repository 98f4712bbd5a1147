package dev.weft.agent.http;

import dev.weft.agent.http.connection.Answers;
import dev.weft.agent.http.json.TagsJson;
import dev.weft.agent.http.json.TagsJson.HolderJson;
import dev.weft.agent.http.view.AgentNode;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.Tags;
import io.javalin.config.RoutesConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lists tags with their holders. */
record TagRoutes(AgentNode agent) {

    void register(RoutesConfig routes) {
        Answers.readJson(routes, "/v1/tags", context -> list());
    }

    TagsJson list() {
        Snapshot snapshot = agent.snapshot();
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
}
