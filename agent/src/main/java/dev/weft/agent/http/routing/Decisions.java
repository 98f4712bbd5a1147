package dev.weft.agent.http.routing;

import dev.weft.agent.http.json.NamedNodeJson;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.MemberFinder;
import dev.weft.controlplane.rules.MemberNames;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the requests about routes and guests have in common. */
final class Decisions {

    private Decisions() {}

    static String required(String field, @Nullable String value) {
        if (value == null || value.isBlank()) {
            throw new IllegalArgumentException(field + " is missing");
        }
        return value;
    }

    static Member member(View view, String word) {
        NodeId id = MemberFinder.in(view).find(word.strip().toLowerCase(Locale.ROOT));
        return view.member(id)
                .orElseThrow(() -> new IllegalArgumentException("'" + word + "' is a guest, not a member"));
    }

    static NamedNodeJson named(View view, NodeId node) {
        return new NamedNodeJson(
                node.toString(), view.member(node).map(Member::name).orElse(node.shortText()));
    }

    static boolean isTooOld(Member member) {
        return FeatureLevel.of(member) < FeatureLevel.OWNERS;
    }

    static Optional<String> tooOld(View view) {
        return new MemberNames(view)
                .list(member -> member.incarnation() > 1 && isTooOld(member))
                .map(names -> "these members are too old to take part in routes, exits and guests: " + names);
    }
}
