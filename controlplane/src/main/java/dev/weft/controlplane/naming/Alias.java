package dev.weft.controlplane.naming;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A further name that an owner has given to a member. */
public record Alias(String name, NodeId member) {
    public static final String MEMBER = "member";

    /**
     * Shares its name and its keys with the names of hosts. So a name is never both, and agents of version 0.4, which
     * cannot read an alias, still let no member take its name.
     */
    public static final Topic<Alias> TOPIC = new Topic<>(
            "name",
            true,
            alias -> Map.of(MEMBER, alias.member.toString()),
            (name, fields) -> new Alias(name, NodeId.parse(Topic.required(fields, MEMBER))));

    /** The fields of a name that stays reserved and stands for nobody, until an owner gives or removes it. */
    public static final Map<String, String> WITHHELD = Map.of(MEMBER, NodeId.NOBODY.toString());

    public Alias {
        name = NodeName.check(name);
    }

    /** All aliases by name, with successors in the place of replaced members. Some may stand for nothing. */
    public static List<Alias> in(View view) {
        return view.facts().of(TOPIC).stream()
                .map(fact -> new Alias(fact.key(), view.inPlaceOf(fact.value().member)))
                .toList();
    }

    /** See {@link #WITHHELD}. */
    public boolean isWithheld() {
        return member.equals(NodeId.NOBODY);
    }

    /** Empty once the member has left or was revoked. */
    public Optional<Member> memberIn(View view) {
        return view.holderOf(member);
    }
}
