package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.MemberFinder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Works out what a member signs to offer, approve or remove a route or an exit. A range is given as the user typed it,
 * or as {@code exit}. Invalid input is an {@link IllegalArgumentException}.
 */
public record RoutePlan(View view, NodeId self) {
    /**
     * An owner's offer is approved in the same step.
     *
     * @param as the range under which the members reach it; null for the real one
     * @param usesExit whether this machine has chosen an exit
     */
    public List<TrustChange> offer(@Nullable String range, @Nullable String as, boolean masquerade, boolean usesExit) {
        Offer offer = Offer.EXIT;
        if (!Offer.EXIT_KEY.equals(range)) {
            IpPrefix lan = Ranges.parse(RequestException.required("range", range));
            offer = new Offer(as == null ? lan : Ranges.parse(as), lan, masquerade);
            if (offer.isExit()) {
                throw new IllegalArgumentException("'weft exit offer' offers the internet");
            }
        } else if (usesExit) {
            throw new ControlPlaneException("a machine that uses an exit cannot be one: 'weft exit off' first");
        }
        offer.objection(view).ifPresent(objection -> {
            throw new IllegalArgumentException(objection);
        });
        TrustChange offering = new TrustChange.State<>(Offer.OFFERED, offer.key(), offer);
        return view.owners().contains(self)
                ? List.of(offering, new TrustChange.State<>(Offer.APPROVED, offer.approvalKey(self), offer))
                : List.of(offering);
    }

    /** Approves exactly what the member offers now. */
    public List<TrustChange> approve(@Nullable String node, @Nullable String range) {
        Member router = member(view, RequestException.required("node", node));
        String key = key(range);
        Offer offer = offerOf(router, key).orElseThrow(() -> notOffered(router, key));
        return List.of(new TrustChange.State<>(Offer.APPROVED, offer.approvalKey(router.id()), offer));
    }

    /**
     * A router withdraws its offer, and an owner the approval.
     *
     * @param node null for this machine
     */
    public List<TrustChange> remove(@Nullable String node, @Nullable String range) {
        Member router = member(view, Objects.requireNonNullElse(node, self.toString()));
        String key = key(range);
        Optional<Offer> offer = offerOf(router, key);
        // An approval outlasts the offer, and would cover it again.
        String approval = offer.map(found -> found.approvalKey(router.id())).orElse(router.id() + " " + key);
        boolean isApproved = view.facts().of(Offer.APPROVED).stream()
                .anyMatch(fact -> fact.key().equals(approval));
        boolean isOwn = router.id().equals(self);
        if (offer.isEmpty() && !isApproved) {
            throw notOffered(router, key);
        }
        List<TrustChange> changes = new ArrayList<>();
        if (!isOwn || view.owners().contains(self)) {
            changes.add(new TrustChange.State<>(Offer.APPROVED, approval, null));
        }
        if (isOwn && offer.isPresent()) {
            changes.add(new TrustChange.State<>(Offer.OFFERED, offer.get().key(), null));
        }
        return changes;
    }

    private static String key(@Nullable String typed) {
        String range = RequestException.required("range", typed);
        return range.equals(Offer.EXIT_KEY) ? range : Ranges.text(Ranges.parse(range));
    }

    /** By the range that the members use or, failing that, by the real one. */
    private Optional<Offer> offerOf(Member router, String key) {
        return OfferedRoute.in(view).stream()
                .filter(route -> route.router().equals(router.id()))
                .map(OfferedRoute::offer)
                .filter(offer ->
                        offer.key().equals(key) || Ranges.text(offer.lan()).equals(key))
                .min(Comparator.comparing(offer -> !offer.key().equals(key)));
    }

    private static ControlPlaneException notOffered(Member router, String key) {
        return new ControlPlaneException(router.name() + " does not offer "
                + (key.equals(Offer.EXIT_KEY) ? "an exit" : key) + "; 'weft route' lists the offers");
    }

    /** The member that a user names, if this machine may use it as its exit. */
    public NodeId exitToUse(String node) {
        Member member = member(view, node);
        List<OfferedRoute> exits = OfferedRoute.in(view).stream()
                .filter(route -> route.offer().isExit())
                .toList();
        if (exits.stream().anyMatch(route -> route.router().equals(self))) {
            throw new ControlPlaneException("a machine that offers an exit cannot use one: 'weft exit remove' first");
        }
        OfferedRoute offered = exits.stream()
                .filter(route -> route.router().equals(member.id()))
                .findFirst()
                .orElseThrow(
                        () -> new ControlPlaneException(member.name() + " offers no exit; there: weft exit offer"));
        if (!offered.isApproved()) {
            throw new ControlPlaneException(
                    "no owner has approved that exit yet; on an owner: weft exit approve " + member.name());
        }
        return member.id();
    }

    static Member member(View view, String word) {
        NodeId id = MemberFinder.in(view).find(word.strip().toLowerCase(Locale.ROOT));
        return view.member(id)
                .orElseThrow(() -> new IllegalArgumentException("'" + word + "' is a guest, not a member"));
    }
}
