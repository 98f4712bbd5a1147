package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the member that a plan step concerns and the entry that caused the step. */
final class StepCauses {
    static final String LOCAL = "local";

    private static final String DRIFT = "drift";
    private static final int MAX_SHOWN = 5;

    private final View view;
    private final @Nullable View before;
    private final Set<Object> repairs = new HashSet<>();

    /** Filled lazily: most passes need no lookup, and some need one per member. */
    private final Map<PublicKey32, Member> owners = new HashMap<>();

    /**
     * Creates the lookup for one pass.
     *
     * @param drift the steps that only repair external changes
     * @param before the previous pass's view, which identifies the owners of keys no longer in use; null in the first
     *     pass
     */
    StepCauses(Plan drift, View view, @Nullable View before) {
        this.view = view;
        this.before = before;
        drift.steps().forEach(step -> repairs.add(subject(step)));
    }

    /** Identifies a step regardless of its endpoint, which may differ in the drift plan. */
    private static Object subject(Step step) {
        return step instanceof Step.OfPeer peer ? Map.entry(step.word(), peer.key()) : step;
    }

    /** The member that has this key, or had it before. */
    Optional<Member> owner(PublicKey32 key) {
        if (owners.isEmpty()) {
            view.members().forEach(member -> owners.putIfAbsent(member.wireguardKey(), member));
            for (Member former : before == null ? List.<Member>of() : before.members()) {
                owners.computeIfAbsent(
                        former.wireguardKey(), same -> view.member(former.id()).orElse(null));
            }
        }
        return Optional.ofNullable(owners.get(key));
    }

    /** The name of the key's owner; empty if there is none. */
    String nameOf(PublicKey32 key) {
        return owner(key).map(Member::name).orElse("");
    }

    /**
     * The entries that caused these steps: a member's entry when its peer is added, removed or updated from its
     * announcement, and this node's entry for its own key and addresses. Steps due to settings, reachability or drift
     * have no entry.
     */
    String of(List<Step> steps) {
        String causes =
                steps.stream().flatMap(this::causes).distinct().limit(MAX_SHOWN).collect(Collectors.joining(","));
        return causes.isEmpty() ? LOCAL : causes;
    }

    private Stream<String> causes(Step step) {
        if (!repairs.isEmpty() && repairs.contains(subject(step))) {
            return Stream.of(DRIFT);
        }
        return step instanceof Step.SetTable access
                ? access.table().sources().stream()
                : concerned(step).map(member -> member.cause().shortText());
    }

    private Stream<Member> concerned(Step step) {
        return switch (step) {
            case Step.ChangePeer change when change.endpoint().isEmpty() -> Stream.empty();
            case Step.OfPeer peer -> owner(peer.key()).stream();
            case Step.SetKeyAndPort key ->
                owner(key.config().ownKey())
                        .filter(member ->
                                member.wireguardKey().equals(key.config().ownKey()))
                        .stream();
            case Step.AddAddress add -> {
                InetAddress address = add.address().address();
                yield view.members().stream().filter(member -> member.hasAddress(address));
            }
            default -> Stream.empty();
        };
    }
}
