package dev.weft.agent.rendezvous;

import dev.weft.agent.endpoint.Search;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Metered;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Rendezvous;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Somebody with whom this machine shares a {@link Mailbox}. */
sealed interface Partner {
    int MAX_INVITES = 8;
    int MAX_MEMBERS = 32;

    /** A member that does not answer. */
    record Silent(NodeId member) implements Partner {}

    /** Whoever holds the token of one of this machine's open invites. */
    record Invited(Invite invite) implements Partner {}

    /** The issuer of the token that this machine was given. */
    record Issuer(StoredTicket stored) implements Partner {}

    /**
     * Whom the owners' decision has this machine look for. Beyond the limits, those win whose news is the most recent.
     *
     * @param invites this machine's open ones, oldest first
     */
    static List<Partner> of(Search search, Rendezvous rendezvous, List<Invite> invites) {
        Snapshot snapshot = search.snapshot();
        // A member that answers passes on where the others are, which has to do on a metered link.
        boolean savesData = search.silent().size() < search.members().size()
                && snapshot.view()
                        .member(snapshot.self())
                        .filter(self -> Metered.isAnnounced(self.services()))
                        .isPresent();
        Stream<Partner> members = snapshot.view().members().stream()
                .filter(member -> !savesData
                        && search.silent().contains(member.id())
                        && rendezvous.covers(snapshot.self(), member.id())
                        // These two know each other's endpoints, and still have no direct path.
                        && !(member.status() == MemberStatus.ALIVE
                                && snapshot.reach().relays().containsKey(member.id())))
                .sorted(Comparator.comparing(
                                (Member member) -> rendezvous.anchors().contains(member.id()))
                        .thenComparing(Member::since)
                        .reversed())
                .limit(MAX_MEMBERS)
                .map(member -> new Silent(member.id()));
        return Stream.concat(
                        invites.stream()
                                .skip(Math.max(0, invites.size() - MAX_INVITES))
                                .map(Invited::new),
                        members)
                .toList();
    }

    /** Whether this partner's record may say where that node is. */
    default boolean speaksFor(NodeId node) {
        return this instanceof Invited
                || (this instanceof Silent silent && silent.member().equals(node))
                || (this instanceof Issuer issuer && issuer.stored().inviter().equals(node));
    }

    /** For people. */
    default String label(View view) {
        if (this instanceof Silent silent) {
            return view.member(silent.member())
                    .map(Member::name)
                    .orElse(silent.member().shortText());
        }
        return this instanceof Invited invited ? "invite " + invited.invite().name() : "the inviter";
    }
}
