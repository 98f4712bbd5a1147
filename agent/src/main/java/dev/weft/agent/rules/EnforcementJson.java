package dev.weft.agent.rules;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.rules.Applied;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.MemberNames;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Which members have confirmed that the decisions known to this machine are in force on theirs.
 *
 * @param machines the number of members, including this one
 * @param inForce how many have confirmed it
 * @param waiting the others, by name
 * @param note why what is in force may be less than what was signed; left out if nothing says so
 */
public record EnforcementJson(
        int machines,
        int inForce,
        List<WaitingJson> waiting,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String note) {
    /** Its agent answers, and should confirm in a moment. */
    public static final String PENDING = "pending";
    /** Its agent does not answer. Its interface may still be up, with the earlier peers and rules. */
    public static final String OFFLINE = "offline";
    /** Its agent reports that it cannot apply them. */
    public static final String FAILING = "failing";
    /** Its agent does not report what it has applied, or is so old that it may read the decisions differently. */
    public static final String UNREPORTED = "unreported";

    /**
     * A member that has not confirmed.
     *
     * @param id 26 characters
     * @param name its display name
     * @param reason {@code pending}, {@code offline}, {@code failing} or {@code unreported}
     */
    public record WaitingJson(String id, String name, String reason) {
        /** The name with the reason, for people. */
        public String text() {
            return name + " ("
                    + switch (reason) {
                        case OFFLINE -> "offline";
                        case FAILING -> "cannot apply it; see 'weft status' there";
                        case UNREPORTED -> "its agent does not confirm; it may be older";
                        default -> "no confirmation yet";
                    }
                    + ")";
        }
    }

    /** Compares what each member has announced with the view. */
    public static EnforcementJson of(View view) {
        return of(view, reasons(view));
    }

    /**
     * The same after a change of guests, routes or roles, which a dead member cannot confirm: taking something back
     * restores an earlier digest, which may be the last that was heard of it.
     */
    public static EnforcementJson ofAll(View view) {
        Function<Member, Optional<String>> reasons = reasons(view);
        return of(view, member -> member.status() == MemberStatus.DEAD ? Optional.of(OFFLINE) : reasons.apply(member));
    }

    /** @param aware the members that have confirmed that this machine has left */
    public static EnforcementJson ofLeave(View view, Set<NodeId> aware) {
        return of(
                view, member -> aware.contains(member.id()) ? Optional.empty() : Optional.of(silence(member, PENDING)));
    }

    private static EnforcementJson of(View view, Function<Member, Optional<String>> reasons) {
        MemberNames names = new MemberNames(view);
        List<Member> members =
                view.members().stream().filter(MemberNames::isCurrent).toList();
        List<WaitingJson> waiting = members.stream()
                .flatMap(member -> reasons.apply(member).stream()
                        .map(reason -> new WaitingJson(member.id().toString(), names.label(member.id()), reason)))
                .sorted(Comparator.comparing(WaitingJson::name))
                .toList();
        return new EnforcementJson(members.size(), members.size() - waiting.size(), waiting, null);
    }

    /** The same, with a note if several versions of these rules apply. */
    public EnforcementJson about(List<AuthorRules> versions) {
        return versions.size() < 2
                ? this
                : new EnforcementJson(
                        machines,
                        inForce,
                        waiting,
                        "Other rules were signed at the same time, so only what all versions allow gets in. Edit the rules to merge them.");
    }

    /** For each member, why it has not confirmed; empty if it has. */
    public static Function<Member, Optional<String>> reasons(View view) {
        String digest = Applied.digest(view);
        String facts = Applied.factsDigest(view);
        return member -> {
            Applied applied = Applied.by(member).orElse(null);
            if (applied == null || FeatureLevel.isOutdated(member)) {
                return Optional.of(silence(member, UNREPORTED));
            } else if (applied.isFailing()) {
                return Optional.of(FAILING);
            }
            return applied.decisions().equals(digest) && applied.facts().equals(facts)
                    ? Optional.empty()
                    : Optional.of(silence(member, PENDING));
        };
    }

    private static String silence(Member member, String whileRunning) {
        return member.status() == MemberStatus.DEAD ? OFFLINE : whileRunning;
    }
}
