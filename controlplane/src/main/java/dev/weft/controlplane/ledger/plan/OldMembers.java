package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.MemberNames;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Names the members whose agents are too old for a decision, and refuses decisions that would split the network. */
public final class OldMembers {
    private OldMembers() {}

    /** The members whose agents ignore roles, replacements and recoveries; empty if there are none. */
    public static Optional<String> among(View view, Predicate<Member> among) {
        return new MemberNames(view)
                .list(member -> among.test(member)
                        // It may not have announced a level yet, but an older agent cannot read such a token.
                        && member.terms().isNone()
                        && isTooOld(member)
                        // A guest has no agent.
                        && view.member(member.id()).isPresent());
    }

    /**
     * Refuses a decision on which some members would disagree with the others.
     *
     * @param except a member that need not follow it; null if all must
     */
    public static void requireNone(View view, @Nullable NodeId except, @Nullable Boolean force) {
        Optional<String> tooOld = among(view, member -> !member.id().equals(except));
        if (tooOld.isPresent() && !Boolean.TRUE.equals(force)) {
            throw new ControlPlaneException(
                    "these members are too old to follow that, and would disagree about who is a member: "
                            + tooOld.get() + ". Upgrade or revoke them first, or insist with --force");
        }
    }

    /** Whether the member knows nothing of routes and guests. */
    public static boolean isTooOld(Member member) {
        return FeatureLevel.of(member) < FeatureLevel.OWNERS;
    }

    /** Says who ignores {@code what}, which is the own domain, aliases or DNS servers; empty if nobody does. */
    public static Optional<String> namingNote(View view, String what) {
        return new MemberNames(view)
                .list(member -> member.incarnation() > 1 && FeatureLevel.of(member) < FeatureLevel.NAMING)
                .map(names -> "these members are too old, so they and their guests ignore " + what + ": " + names);
    }

    /** Says who ignores routes, exits and guests; empty if nobody does. */
    public static Optional<String> routingNote(View view) {
        return new MemberNames(view)
                .list(member -> member.incarnation() > 1 && isTooOld(member))
                .map(names -> "these members are too old to take part in routes, exits and guests: " + names);
    }
}
