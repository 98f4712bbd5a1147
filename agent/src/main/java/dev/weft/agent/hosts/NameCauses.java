package dev.weft.agent.hosts;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.naming.Alias;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.controlplane.rules.MemberNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds the entries that caused a change of names, for the log. */
final class NameCauses {
    private static final int MAX_SHOWN = 5;

    private NameCauses() {}

    /**
     * The entries of the members whose lines changed.
     *
     * @param before the view at the last write; null if this agent has not written any names yet
     * @param sameLines whether the lines are those of the last write
     */
    static String of(@Nullable View before, View now, boolean sameLines) {
        if (before == null) {
            return "start";
        }
        TreeSet<NodeId> ids = new TreeSet<>();
        before.members().forEach(member -> ids.add(member.id()));
        now.members().forEach(member -> ids.add(member.id()));
        List<String> causes = new ArrayList<>();
        for (NodeId id : ids) {
            if (!lines(before, id).equals(lines(now, id))) {
                now.member(id)
                        .map(member -> member.cause().shortText())
                        .filter(cause -> causes.size() < MAX_SHOWN && !causes.contains(cause))
                        .ifPresent(causes::add);
            }
        }
        List<Fact<?>> given = new ArrayList<>();
        for (Topic<?> topic : List.of(GivenNames.TOPIC, Alias.TOPIC, OwnDomain.TOPIC)) {
            given.addAll(now.facts().of(topic));
            given.removeAll(new HashSet<Fact<?>>(before.facts().of(topic)));
        }
        given.stream().limit(MAX_SHOWN).forEach(fact -> causes.add(fact.entry().shortText()));
        if (!causes.isEmpty()) {
            return String.join(",", causes);
        }
        // If no line changed, another program must have modified the file.
        return sameLines && OwnDomain.in(before).equals(OwnDomain.in(now))
                ? "drift"
                : before.facts().equals(now.facts()) ? "local" : "facts";
    }

    /** The data in a member's lines; empty when it has none. */
    private static Optional<List<Object>> lines(View view, NodeId id) {
        return view.member(id)
                .filter(MemberNames::isCurrent)
                .map(member -> List.of(member.name(), Optional.ofNullable(member.meshIp4()), member.meshIp6()));
    }
}
