package dev.weft.controlplane.rules;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Topic;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The names of permanent members that have left or were revoked. Those are never forgotten, so a name is reserved
 * without a further entry, and while no owner runs. Only letting a member have it takes a signature.
 */
public final class VacatedNames {
    /** The key is a name, and the value the member that may have it, or what {@link #freeing} returns. */
    public static final Topic<NodeId> TOPIC = new Topic<>(
            "vacated-name",
            true,
            id -> Map.of("for", id.toString()),
            (name, fields) -> NodeId.parse(Topic.required(fields, "for")));

    /**
     * The key of the fact which reserves the names of members of earlier versions too. Until an owner has stated it, a
     * member may have had such a name since before the upgrade.
     */
    public static final String ALL = "*";

    private final View view;
    private final Map<String, NodeId> stated;
    private final Map<String, List<Member>> former = new HashMap<>();

    private VacatedNames(View view, boolean ofAllVersions) {
        this.view = view;
        this.stated = view.facts().of(TOPIC).stream().collect(Collectors.toMap(Fact::key, Fact::value));
        for (Member member : view.members()) {
            if (!MemberNames.isCurrent(member)
                    && !member.terms().isEphemeral()
                    && member.hasAnnounced()
                    && (ofAllVersions
                            || coverAllVersions()
                            || FeatureLevel.of(member) >= FeatureLevel.RESERVED_NAMES)) {
                former.computeIfAbsent(member.name(), name -> new ArrayList<>()).add(member);
            }
        }
    }

    /** Those that are reserved now. */
    public static VacatedNames in(View view) {
        return new VacatedNames(view, false);
    }

    /** Those that are reserved once {@link #ALL} is stated. */
    public static VacatedNames ofAllVersions(View view) {
        return new VacatedNames(view, true);
    }

    /** Whether {@link #ALL} is stated. */
    public boolean coverAllVersions() {
        return stated.containsKey(ALL);
    }

    /** Whether this is such a name, and no owner has freed it for everybody. */
    public boolean contains(String name) {
        return former.containsKey(name)
                && !(stated.containsKey(name) && freeing(name).equals(stated.get(name)));
    }

    /** Whether the member calls itself by such a name, and is neither a successor nor allowed to. */
    public boolean isClaimant(Member member) {
        return MemberNames.isCurrent(member)
                && contains(member.name())
                && !member.id().equals(stated.get(member.name()))
                && !view.successors().containsValue(member.id());
    }

    /** Whether the name is reserved, and stands for no member. */
    public boolean isVacant(String name) {
        return contains(name) && called(name).stream().allMatch(this::isClaimant);
    }

    /** The current members that call themselves so. */
    public List<Member> called(String name) {
        return view.members().stream()
                .filter(member -> MemberNames.isCurrent(member) && member.name().equals(name))
                .toList();
    }

    /** The value that frees the name. It is a digest of those who had it, so the next one reserves it again. */
    public NodeId freeing(String name) {
        return NodeId.fromBytes(Hashes.sha256(former.getOrDefault(name, List.of()).stream()
                .map(member -> member.id().toBytes())
                .toArray(byte[][]::new)));
    }
}
