package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Closing;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.Reviews;
import dev.weft.controlplane.ledger.UnheardPromotions;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Review;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.inquiry.Reversal;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.ledger.trust.PublishedFacts.Slot;
import dev.weft.controlplane.ledger.trust.Retaggings;
import dev.weft.controlplane.ledger.trust.RoleChange;
import dev.weft.controlplane.ledger.trust.RoleHistory;
import dev.weft.controlplane.rules.MemberNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Works out what is signed so that losing a machine opens nothing that it had closed; see {@link Reviews}. */
public record ReviewPlan(Ledger ledger) {
    /** So many entries at a time, which a checkpoint can keep. Further ones follow when these are dealt with. */
    public static final int MAX_COPIED = 50;

    /** Of the closings that do not count when a machine is removed. A thief can have signed any number. */
    public static final int MAX_LISTED = 10 * Review.MAX_CLOSINGS;

    /**
     * What goes before a removal.
     *
     * @param dealtWith the closings that the removal voids, and that its signer has signed again or chosen to undo
     * @param isTheft whether nothing is to be kept that the preview has not shown
     */
    static List<Event> opening(Ledger now, List<Closing> dealtWith, NodeId target, boolean isTheft) {
        Optional<Reviews.Case> earlier = now.reviews().cases().stream()
                .filter(each -> each.target().equals(target))
                .findFirst();
        boolean isOpen = earlier.map(Reviews.Case::opening).isPresent();
        boolean isKept = !isTheft
                && (isOpen || (!now.trust().fate(target).isCut() && now.rights().roleOf(target) != Role.MEMBER));
        if (!now.trust().wasAdmin(target) || (!isTheft && !isKept)) {
            return List.of();
        }
        Set<Entry> unseen = earlier.stream()
                .flatMap(each -> each.unlisted().stream())
                .map(item -> item.closing().last())
                .collect(Collectors.toSet());
        List<Long> shown = dealtWith.stream()
                .map(Closing::last)
                .filter(last -> !unseen.contains(last))
                .limit(MAX_LISTED)
                .map(Entry::shortHash)
                .toList();
        // Another owner may have made an admin an owner meanwhile.
        boolean asOwner = now.rights().roleOf(target) == Role.OWNER
                || !now.rights().wasOwner(target)
                || earlier.map(Reviews.Case::opening)
                        .filter(step -> ((Review) EventCodec.decode(step)).step() == Review.Step.KEEP_AS_OWNER)
                        .isPresent();
        Review.Step step = !isKept ? Review.Step.END : asOwner ? Review.Step.KEEP_AS_OWNER : Review.Step.KEEP_AS_ADMIN;
        return Stream.<Event>concat(
                        Review.of(target, Review.Step.SETTLED, shown).stream(),
                        Stream.of(new Review(target, step, List.of())))
                .toList();
    }

    /** Names the closings that stay although a theft ends the keeping of all others. */
    static List<Review> keeping(NodeId target, Stream<Closing> closings) {
        return Review.of(
                target,
                Review.Step.KEEP_AS_OWNER,
                closings.limit(MAX_LISTED)
                        .map(closing -> closing.last().shortHash())
                        .toList());
    }

    /** The closings that members enforce, and that their keeper has yet to sign again. */
    static Stream<Closing> kept(Ledger now, NodeId target) {
        return now.reviews().cases().stream()
                .filter(each -> each.target().equals(target))
                .flatMap(each -> each.unlisted().stream())
                .filter(Reviews.Item::isKept)
                .map(Reviews.Item::closing);
    }

    /**
     * What this node signs next.
     *
     * @param isInStep whether it has synced since the last removal of an owner. Until then it may only seem to be the
     *     keeper, and would repeat what has been dealt with
     */
    Stream<Event> due(boolean isInStep) {
        List<Event> late = Stream.of(
                        lateOpenings(), unwittingDemotions(), new UnheardPromotions(ledger).confirmations().stream())
                .flatMap(some -> some)
                .toList();
        return !late.isEmpty()
                ? late.stream()
                : cases().flatMap(each -> Stream.<Supplier<List<Event>>>of(
                                () -> isInStep && isKeeper(each) ? answers(each) : List.of(),
                                () -> copies(each),
                                () -> confirmation(each)))
                        .map(Supplier::get)
                        .filter(events -> !events.isEmpty())
                        .limit(1)
                        .flatMap(List::stream);
    }

    /**
     * For removals whose signer did not know of a promotion, and those whose review does not count although they do.
     */
    private Stream<Event> lateOpenings() {
        Set<NodeId> reviewed = ledger.reviews().cases().stream()
                .filter(Reviews.Case::isBegun)
                .map(Reviews.Case::target)
                .collect(Collectors.toSet());
        Map<NodeId, Review.Step> begun = ledger.reviews().beginnings();
        return Stream.concat(ledger.rights().promoted().stream(), begun.keySet().stream())
                .filter(node -> !reviewed.contains(node) && ledger.record(node).isPresent())
                .filter(node -> ledger.overruledBy(node)
                        .or(() -> Optional.of(node)
                                .filter(begun::containsKey)
                                .filter(ledger.rights()::wasOwner)
                                .flatMap(owner -> ledger.rights().history(owner).demotion())
                                .map(RoleChange::entry))
                        .filter(removal -> answersFor(removal.author(), node))
                        .isPresent())
                .filter(node ->
                        begun.containsKey(node) || ledger.rights().history(node).hasAny(Event.RoleSet::saysWhen))
                .sorted()
                .distinct()
                .map(node -> new Review(
                        node,
                        begun.get(node) == Review.Step.END ? Review.Step.END : Review.Step.KEEP_AS_OWNER,
                        List.of()));
    }

    /** For those whom this node has given a lesser role, while another owner has made them owners. */
    private Stream<Event> unwittingDemotions() {
        return ledger.rights().conflicts().stream()
                .filter(conflict -> conflict.promotion().set().role() == Role.OWNER
                        && ledger.rights().may(ledger.self(), Act.GOVERN))
                .map(RoleHistory.Conflict::demotion)
                .filter(demotion -> demotion.entry().author().equals(ledger.self())
                        && (demotion.set().isToBeTaken()
                                || ledger.reviews()
                                        .beginnings()
                                        .containsKey(demotion.set().target())))
                .<Event>mapMulti((demotion, due) -> {
                    Event opening = new Review(demotion.set().target(), Review.Step.KEEP_AS_OWNER, List.of());
                    if (ledger.feeds().range(ledger.self(), demotion.entry().sequence() - 1, Long.MAX_VALUE).stream()
                            .noneMatch(entry -> entry.kind() == EventCodec.REVIEW
                                    && EventCodec.decode(entry).equals(opening))) {
                        due.accept(opening);
                    }
                });
    }

    /** The removals that this node repeats. Planning them may take a replay. */
    public List<TrustChange> removals() {
        Stream<TrustChange> kept = cases().filter(this::isKeeper)
                .flatMap(each -> each.unlisted().stream())
                .filter(Reviews.Item::isKept)
                .flatMap(item -> switch (item.remedy()) {
                    case Closing.Revoke(NodeId member, long cut) -> Stream.of(revocation(member, cut));
                    case Closing.Demote(NodeId member, Role role) -> Stream.of(new TrustChange.SetRole(member, role));
                    case null, default -> Stream.empty();
                });
        Stream<TrustChange> ofOwners = ledger.reviews().outOwners().entrySet().stream()
                .filter(out -> ledger.trust().isMember(out.getKey())
                        && answersFor(out.getValue().author(), out.getKey()))
                .map(out -> revocation(
                        out.getKey(),
                        EventCodec.decode(out.getValue()) instanceof Event.Revoked revoked ? revoked.cut() : 1));
        return Stream.concat(kept, ofOwners).toList();
    }

    private TrustChange revocation(NodeId member, long cut) {
        boolean voidsDecisions =
                cut < ledger.feeds().headSequence(member) && ledger.trust().wasAdmin(member);
        return new TrustChange.Revoke(
                member, voidsDecisions ? OptionalLong.of(cut) : OptionalLong.empty(), Readmissions.NONE);
    }

    /** An owner answers for its own entry, or what a thief has signed would outlast a recovery under another name. */
    private boolean answersFor(NodeId signer, NodeId target) {
        List<NodeId> owners = ledger.rights().owners();
        return owners.stream()
                .filter(owner -> owners.contains(signer) ? owner.equals(signer) : !owner.equals(target))
                .limit(1)
                .anyMatch(ledger.self()::equals);
    }

    private Stream<Reviews.Case> cases() {
        return ledger.reviews().cases().stream().filter(each -> each.steps() < Reviews.MAX_STEPS);
    }

    private boolean isKeeper(Reviews.Case each) {
        return ledger.self().equals(each.keeper());
    }

    private List<Event> answers(Reviews.Case each) {
        List<Event> events = new ArrayList<>();
        List<Long> settled = new ArrayList<>();
        List<Long> reported = new ArrayList<>();
        Set<Slot> stated = new HashSet<>();
        for (Reviews.Item item : each.unlisted()) {
            long hash = item.closing().last().shortHash();
            List<Event> again =
                    !item.isKept() || settled.size() >= Review.MAX_CLOSINGS ? List.of() : again(item, stated);
            events.addAll(again);
            if (item.remedy() == null || !again.isEmpty()) {
                settled.add(hash);
            } else if (!item.isKept()) {
                reported.add(hash);
            }
        }
        events.addAll(Review.of(each.target(), Review.Step.SETTLED, settled));
        events.addAll(Review.of(each.target(), Review.Step.REPORTED, reported));
        Entry opening = each.opening();
        if (opening != null
                && each.unlisted().isEmpty()
                && ledger.reviews().whoHasHeard(opening).keySet().containsAll(witnesses(each))) {
            events.add(new Review(each.target(), Review.Step.CONFIRMED, List.of(opening.shortHash())));
        }
        return events;
    }

    /** @param stated so far; a second statement of a fact has to name the first, and waits for the next round */
    private List<Event> again(Reviews.Item item, Set<Slot> stated) {
        return switch (item.remedy()) {
            case Closing.Withdraw(Invite invite, List<NodeId> staying) ->
                List.copyOf(InviteWithdrawn.of(invite.inviteKey(), staying));
            case Closing.State(Slot slot, Map<String, String> fields, boolean isConflict)
            when stated.add(slot) ->
                isConflict
                        ? FactPlan.merging(slot, fields, ledger.facts().history(slot))
                        : FactPlan.replacing(slot, fields, ledger.facts().history(slot));
            case Closing.Rules(String text) -> rules(text, item.closing());
            case null, default -> List.of();
        };
    }

    /** A text that is too long for its further lines stays kept. */
    private List<Event> rules(String text, Closing closing) {
        List<Long> seen = Retaggings.seenByCopy(closing.last(), closing.rules().orElseThrow(), ledger.self());
        RulesText.Side side = new RulesText.Side(
                true, new MemberNames(ledger.view()).of(closing.last().author()));
        List<String> lapsed = Reversal.lapsed(ledger.copy()).stream()
                .filter(earlier -> RulesText.withoutPlace(earlier).equals(text))
                .toList();
        try {
            return lapsed.isEmpty()
                    ? RulesPlan.beside(ledger, List.of(RulesText.withSide(RulesText.replacing(text, seen), side)))
                    : RulesPlan.again(ledger, lapsed);
        } catch (ControlPlaneException tooLong) {
            return List.of();
        }
    }

    /** A demoted machine passes on its own feed. What a revoked one has closed may have reached any member. */
    private Set<NodeId> witnesses(Reviews.Case each) {
        return ledger.trust().isMember(each.target())
                ? Set.of(each.target())
                : ledger.records().stream()
                        .map(NodeRecord::id)
                        .filter(node -> ledger.trust().isMember(node) && !node.equals(each.keeper()))
                        .collect(Collectors.toSet());
    }

    private List<Event> copies(Reviews.Case each) {
        return toPassOn(each)
                .limit(MAX_COPIED)
                .filter(entry -> lacksCopy(each, entry))
                // A copy takes up to two entries, and what does not fit as a whole is not signed at all.
                .limit(Math.max(
                        1, (ledger.limits().entriesPerAuthor() - ledger.feeds().heldCount(ledger.self()) - 1) / 2))
                .<Event>flatMap(entry -> Event.Copy.of(entry).stream())
                .toList();
    }

    private Stream<Entry> toPassOn(Reviews.Case each) {
        Stream<Closing> toVouchFor =
                Stream.concat(each.reported().stream().map(Reviews.Item::closing), each.dormant().stream());
        return Stream.concat(each.unlisted().stream().map(Reviews.Item::closing), toVouchFor.filter(_ -> vouches(each)))
                .flatMap(closing -> closing.entries().stream())
                .distinct();
    }

    private boolean vouches(Reviews.Case each) {
        boolean awaitsDemoted = each.opening() != null && ledger.trust().isMember(each.target()) && !isKeeper(each);
        return (each.toConfirm() != null || awaitsDemoted) && !ledger.self().equals(each.target());
    }

    /**
     * No sync carries what lies beyond a cut. Until it or a demoted target has confirmed, a member also vouches for
     * what it holds.
     */
    private boolean lacksCopy(Reviews.Case each, Entry entry) {
        return vouches(each)
                ? !each.vouched().contains(entry.shortHash())
                        && !ledger.reviews().hasCopied(entry)
                : !Closing.isWithinCut(entry, ledger) && !ledger.reviews().isCopied(entry);
    }

    /** Only with the removal and all that its cut names does a member know which closings do not count. */
    private List<Event> confirmation(Reviews.Case each) {
        Entry opening = each.toConfirm();
        NodeId target = each.target();
        boolean isDue = opening != null
                && toPassOn(each).noneMatch(entry -> lacksCopy(each, entry))
                && (ledger.trust().fate(target).isCut()
                        ? !ledger.isCutExactly(target) || ledger.feeds().isSettled(target)
                        : hasLostItsRole(target, opening));
        return opening != null && isDue ? List.of(new Event.Heard(opening.shortHash())) : List.of();
    }

    private boolean hasLostItsRole(NodeId target, Entry opening) {
        return ledger.rights().history(target).hasDemotionAfter(opening)
                || (((Review) EventCodec.decode(opening)).step() == Review.Step.KEEP_AS_OWNER
                        && ledger.rights().wasOwner(target)
                        && ledger.rights().roleOf(target) != Role.OWNER);
    }
}
