package dev.weft.controlplane.rules;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The tags that were given outside a file of rules. They work in every rule set. */
final class GivenTags {
    private GivenTags() {}

    static Map<String, Set<NodeId>> in(View view) {
        Map<String, Set<NodeId>> tags = new HashMap<>();
        for (Fact<Guest> guest : Guest.in(view)) {
            guest.value()
                    .tags()
                    .forEach(tag -> tags.computeIfAbsent(tag, same -> new TreeSet<>())
                            .add(guest.value().id()));
        }
        return tags;
    }
}
