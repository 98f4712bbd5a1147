package dev.weft.agent.rules;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.View;
import dev.weft.controlplane.rules.Applied;
import dev.weft.controlplane.rules.MemberNames;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Which members have confirmed that the revocations and rules known to this machine are in force on theirs.
 *
 * @param machines the number of members, including this one
 * @param inForce how many have confirmed it
 * @param waiting the others, by name
 */
public record EnforcementJson(int machines, int inForce, List<WaitingJson> waiting) {
    /** Its agent answers, and should confirm in a moment. */
    public static final String PENDING = "pending";
    /** Its agent does not answer. Its interface may still be up, with the earlier peers and rules. */
    public static final String OFFLINE = "offline";
    /** Its agent reports that it cannot apply them. */
    public static final String FAILING = "failing";
    /** Its agent does not report what it has applied. */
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
        String digest = Applied.digest(view);
        MemberNames names = new MemberNames(view);
        List<Member> members =
                view.members().stream().filter(MemberNames::isCurrent).toList();
        List<WaitingJson> waiting = members.stream()
                .flatMap(member -> reason(member, digest).stream()
                        .map(reason -> new WaitingJson(member.id().toString(), names.label(member.id()), reason)))
                .sorted(Comparator.comparing(WaitingJson::name))
                .toList();
        return new EnforcementJson(members.size(), members.size() - waiting.size(), waiting);
    }

    /** Empty if the member has confirmed. */
    static Optional<String> reason(Member member, String digest) {
        Applied applied = Applied.by(member).orElse(null);
        if (applied != null && applied.isFailing()) {
            return Optional.of(FAILING);
        }
        if (applied != null && applied.decisions().equals(digest)) {
            return Optional.empty();
        }
        return Optional.of(member.status() == MemberStatus.DEAD ? OFFLINE : applied == null ? UNREPORTED : PENDING);
    }
}
