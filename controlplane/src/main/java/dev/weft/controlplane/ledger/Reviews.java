package dev.weft.controlplane.ledger;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.View;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.Review;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.LedgerLimits;
import dev.weft.controlplane.ledger.trust.Act;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows what revoked and demoted machines have closed without their remover's knowledge. Such a closing does not
 * count. Unless the machine was stolen, the members pass it on and go on enforcing it, until one machine has signed it
 * again.
 */
public final class Reviews {
    /** A key that goes on signing must not fill its remover's feed. Beyond this many steps, it gets no answer. */
    public static final int MAX_STEPS = 64;

    private static final Comparator<Entry> IN_TIME =
            Comparator.comparingLong(Entry::time).thenComparingLong(Entry::shortHash);

    private final Ledger ledger;
    private final Crypto crypto;
    private final Map<Entry, Event> entries = new LinkedHashMap<>();
    private final Map<List<Entry>, Optional<Entry>> joined = new HashMap<>();
    private final Map<NodeId, Read> read = new HashMap<>();
    private List<Case> cases = List.of();
    private Map<Long, Entry> copied = Map.of();
    private Map<NodeId, Entry> outOwners = Map.of();
    private long casesAt = -1;

    private record Read(Optional<Object> state, Cut cut, List<Entry> copies, List<Closing> closings) {}

    /**
     * One removed machine.
     *
     * @param isBegun whether an entry that counts says if its closings are kept
     * @param opening the entry by which its closings are kept; null once the keeper has stopped waiting
     * @param toConfirm that entry, until this node has confirmed it
     * @param vouched the hashes of the entries that members held when they heard of the removal
     * @param keeper the machine that signs them again; null if none may
     * @param unlisted the closings that no step has dealt with
     * @param dormant the revocations that are not needed at present
     */
    public record Case(
            NodeId target,
            boolean isBegun,
            @Nullable Entry opening,
            @Nullable Entry toConfirm,
            Set<Long> vouched,
            @Nullable NodeId keeper,
            int steps,
            List<Item> unlisted,
            List<Item> reported,
            List<Closing> dormant) {}

    /**
     * @param remedy null if it needs none
     * @param report the entry that has reported it
     */
    public record Item(
            Closing closing,
            Closing.@Nullable Remedy remedy,
            boolean isKept,
            @Nullable Entry report) {}

    Reviews(Ledger ledger, Crypto crypto) {
        this.ledger = ledger;
        this.crypto = crypto;
    }

    void taken(Entry entry, Event event) {
        if (event instanceof Review || event instanceof Event.Copy || event instanceof Event.Heard) {
            entries.put(entry, event);
        }
    }

    /** Called when fates or roles have changed. */
    void changed() {
        casesAt = -1;
    }

    public List<Case> cases() {
        if (casesAt != ledger.decisions()) {
            casesAt = ledger.decisions();
            entries.keySet().removeIf(entry -> !ledger.feeds().holds(entry));
            copied = joinCopies();
            outOwners = new UnheardPromotions(ledger).closings();
            Map<NodeId, List<Entry>> steps = new TreeMap<>();
            entries.forEach((entry, event) -> {
                if (event instanceof Review review && counts(entry, review)) {
                    steps.computeIfAbsent(review.target(), target -> new ArrayList<>())
                            .add(entry);
                }
            });
            read.keySet().retainAll(ledger.trust().nodes());
            cases = steps.entrySet().stream()
                    .filter(each -> ledger.record(each.getKey()).isPresent())
                    .map(each -> caseOf(each.getKey(), each.getValue()))
                    .toList();
        }
        return cases;
    }

    /** What a remover has dealt with stays so when it loses its own role. */
    private boolean counts(Entry entry, Review review) {
        NodeId author = entry.author();
        return Closing.isWithinCut(entry, ledger)
                && (ledger.rights().permits(entry, Act.revoke(review.target()))
                        || (!review.step().keeps()
                                && (!author.equals(review.target())
                                        || ledger.rights().isByOwner(entry))
                                && (ledger.rights().wasOwner(author)
                                        || ledger.trust()
                                                .ancestors(review.target())
                                                .contains(author))));
    }

    private Review reviewIn(Entry step) {
        return (Review) Objects.requireNonNull(entries.get(step));
    }

    private Case caseOf(NodeId target, List<Entry> steps) {
        steps.sort(IN_TIME);
        // Owners that cannot hear each other may each have removed it, and each removal has to be confirmed.
        SequencedMap<NodeId, Entry> openings = new LinkedHashMap<>();
        NodeId remover = null;
        Cut beforeTheft = Cut.at(0);
        Map<Long, Entry> listed = new HashMap<>();
        for (Entry step : steps) {
            Review review = reviewIn(step);
            review.closings().forEach(hash -> listed.put(hash, step));
            if (review.closings().isEmpty() && ledger.rights().permits(step, Act.revoke(target))) {
                remover = step.author();
                if (review.step().keeps()) {
                    openings.putLast(remover, step);
                } else {
                    openings.clear();
                    beforeTheft = ledger.trust()
                            .cutBy(remover, target)
                            .filter(cut -> ledger.feeds().isWhole(target, cut))
                            .orElse(Cut.at(0));
                }
            }
        }
        Entry opening = openings.reversed().values().stream()
                .min(Comparator.comparing(each -> listed.containsKey(each.shortHash())))
                .orElse(null);
        Entry confirmation = opening == null ? null : listed.get(opening.shortHash());
        remover = opening == null ? remover : opening.author();
        NodeId keeper = remover != null && ledger.rights().may(remover, Act.revoke(target))
                ? remover
                : ledger.rights().owners().stream()
                        .min(Comparator.comparing(target::equals))
                        .orElse(null);
        Review.Step stage =
                opening == null ? Review.Step.END : reviewIn(opening).step();
        Set<Long> vouched = opening == null ? Set.of() : vouchedFor(target, opening, confirmation);
        boolean isWaiting = confirmation == null;
        boolean isAwaited = opening != null
                && (!ledger.self().equals(remover) || wasForgotten(opening))
                && wasInvitedBefore(ledger.self(), confirmation)
                && !whoHasHeard(opening).containsKey(ledger.self());
        // Another owner's cut or demotion can void what the machine has closed before it was stolen.
        Set<Entry> honest = Set.copyOf(ledger.feeds().counting(target, beforeTheft));
        List<Closing> all = voidOf(target, copied.values());
        List<Item> items = all.stream()
                .filter(closing -> !closing.isDormant(ledger))
                .flatMap(closing -> {
                    Entry step = listed.get(closing.last().shortHash());
                    boolean isNamedToKeep =
                            step != null && reviewIn(step).step().keeps();
                    if (step != null && !isNamedToKeep && reviewIn(step).step() != Review.Step.REPORTED) {
                        return Stream.empty();
                    }
                    boolean isVouched = vouched.contains(closing.last().shortHash());
                    Review.Step its = isNamedToKeep || honest.contains(closing.last())
                            ? Review.Step.KEEP_AS_OWNER
                            : isWaiting || isVouched ? stage : Review.Step.END;
                    Item item = item(closing, target, keeper, its, null);
                    return Stream.of(
                            step == null || isNamedToKeep || (isVouched && item.isKept())
                                    ? item
                                    : item(closing, target, keeper, Review.Step.END, step));
                })
                .toList();
        return new Case(
                target,
                remover != null,
                isWaiting ? opening : null,
                isAwaited ? opening : null,
                vouched,
                keeper,
                steps.size(),
                items.stream().filter(item -> item.report() == null).toList(),
                items.stream().filter(item -> item.report() != null).toList(),
                all.stream().filter(closing -> closing.isDormant(ledger)).toList());
    }

    /**
     * The hashes of the entries that members held when they heard of the removal. They may arrive after the keeper has
     * stopped waiting: from a member that it did not know, or from an earlier run of a restored target.
     */
    private Set<Long> vouchedFor(NodeId target, Entry opening, @Nullable Entry confirmation) {
        Map<NodeId, Long> heard = whoHasHeard(opening);
        // A demoted machine goes on talking to members that have heard, and a restore may make it forget what it said.
        long targetHeard = ledger.trust().isMember(target) ? heard.getOrDefault(target, Long.MAX_VALUE) : 0;
        Set<Long> vouched = new HashSet<>();
        entries.forEach((entry, event) -> {
            NodeId member = entry.author();
            if (event instanceof Event.Copy copy
                    && !member.equals(target)
                    && entry.time() < Math.max(targetHeard, heard.getOrDefault(member, Long.MAX_VALUE))
                    && wasInvitedBefore(member, confirmation)) {
                vouched.add(copy.entry());
            }
        });
        return vouched;
    }

    private boolean wasInvitedBefore(NodeId member, @Nullable Entry confirmation) {
        return ledger.trust().isMember(member)
                && ledger.record(member)
                        .map(NodeRecord::invite)
                        .flatMap(ledger.trust()::publication)
                        .filter(invite -> confirmation != null && invite.time() > confirmation.time())
                        .isEmpty();
    }

    private Item item(
            Closing closing, NodeId target, @Nullable NodeId keeper, Review.Step stage, @Nullable Entry report) {
        Closing.Remedy remedy = closing.remedy(ledger, stage == Review.Step.KEEP_AS_OWNER)
                .filter(it -> ledger.rights().wasOwner(target) || closing.isForAdmins(it, ledger))
                // Of two that remove each other, the one whose removal has taken effect stays.
                .filter(it -> removedBy(it).filter(node -> node.equals(keeper)).isEmpty())
                .orElse(null);
        boolean isKept = remedy != null
                && (stage == Review.Step.KEEP_AS_OWNER || (stage.keeps() && closing.isForAdmins(remedy, ledger)))
                && removedBy(remedy)
                        .filter(node -> ledger.rights().may(node, Act.GOVERN))
                        .filter(owner -> keeper == null || ledger.rights().isSenior(owner, keeper))
                        .isEmpty();
        return new Item(closing, remedy, isKept, report);
    }

    private static Optional<NodeId> removedBy(Closing.Remedy remedy) {
        return switch (remedy) {
            case Closing.Revoke(NodeId member, var _) -> Optional.of(member);
            case Closing.Demote(NodeId member, var _) -> Optional.of(member);
            default -> Optional.empty();
        };
    }

    /** The held closings that do not count, of the target and of those whose appointment by it does not. */
    public List<Closing> voidOf(NodeId target) {
        return voidOf(target, List.of()).stream()
                .filter(closing -> !closing.isDormant(ledger))
                .toList();
    }

    private List<Closing> voidOf(NodeId target, Collection<Entry> copies) {
        List<Closing> found = new ArrayList<>();
        Map<NodeId, List<Entry>> appointments = new HashMap<>(Map.of(target, List.of()));
        Deque<NodeId> signers = new ArrayDeque<>(List.of(target));
        while (!signers.isEmpty()) {
            NodeId signer = signers.poll();
            for (Closing own : closingsOf(signer, copies)) {
                Closing closing = own.after(Objects.requireNonNull(appointments.get(signer)));
                if (!closing.isVoid(ledger)) {
                    continue;
                }
                if (!(EventCodec.decode(closing.last()) instanceof RoleSet set) || set.role() != Role.OWNER) {
                    found.add(closing);
                } else if (ledger.rights().wasOwner(target)
                        && (!ledger.rights().wasOwner(set.target())
                                || ledger.rights().may(set.target(), Act.GOVERN))
                        && appointments.size() < ledger.limits().owners()
                        && appointments.putIfAbsent(set.target(), closing.entries()) == null) {
                    signers.add(set.target());
                }
            }
        }
        return found;
    }

    /** Also those before its cut that it has replaced only beyond it. */
    private List<Closing> closingsOf(NodeId signer, Collection<Entry> copies) {
        List<Entry> its =
                copies.stream().filter(entry -> entry.author().equals(signer)).toList();
        Optional<Object> state = ledger.feeds().state(signer);
        Cut cut = ledger.trust().fate(signer).end();
        Read known = read.get(signer);
        if (known == null
                || !known.state().equals(state)
                || !known.cut().equals(cut)
                || !known.copies().equals(its)) {
            List<Entry> feed = Stream.concat(ledger.feeds().counting(signer, Cut.NONE).stream(), its.stream())
                    .distinct()
                    .sorted(Comparator.comparingLong(Entry::sequence).thenComparingLong(Entry::shortHash))
                    .toList();
            List<Closing> closings = Stream.of(feed, ledger.feeds().counting(signer, cut))
                    .distinct()
                    .flatMap(some -> Closing.in(some, ledger).stream())
                    .distinct()
                    .toList();
            known = new Read(state, cut, its, closings);
            read.put(signer, known);
        }
        return known.closings();
    }

    /** The well-signed entries that members have passed on, by their hashes. */
    private Map<Long, Entry> joinCopies() {
        Map<List<?>, SortedMap<Integer, Entry>> pieces = new LinkedHashMap<>();
        entries.forEach((entry, event) -> {
            if (event instanceof Event.Copy copy) {
                pieces.computeIfAbsent(List.of(entry.author(), copy.entry()), same -> new TreeMap<>())
                        .put(copy.part(), entry);
            }
        });
        Set<List<Entry>> all = pieces.values().stream()
                .map(parts -> List.copyOf(parts.values()))
                .collect(Collectors.toSet());
        joined.keySet().retainAll(all);
        Map<Long, Entry> whole = new TreeMap<>();
        all.forEach(parts ->
                joined.computeIfAbsent(parts, this::join).ifPresent(entry -> whole.put(entry.shortHash(), entry)));
        return whole;
    }

    private Optional<Entry> join(List<Entry> parts) {
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        parts.forEach(part -> wire.writeBytes(((Event.Copy) EventCodec.decode(part)).piece()));
        try {
            return Optional.of(Entry.decode(wire.toByteArray(), LedgerLimits.MAX_ENTRY_BYTES))
                    .filter(entry -> entry.hasValidSignature(crypto));
        } catch (MalformedException | IllegalArgumentException incompleteOrForged) {
            return Optional.empty();
        }
    }

    /** Whether a copy of the entry is on its way to all members. Call {@link #cases} first. */
    public boolean isCopied(Entry entry) {
        return copied.containsKey(entry.shortHash());
    }

    /** Whether this node has signed a copy of the entry. If that came too late to count, another would too. */
    public boolean hasCopied(Entry entry) {
        return entries.entrySet().stream()
                .anyMatch(each -> each.getValue() instanceof Event.Copy copy
                        && copy.entry() == entry.shortHash()
                        && each.getKey().author().equals(ledger.self()));
    }

    /**
     * The owners that are out unless this entry was signed in knowledge of their role; see {@link UnheardPromotions}.
     */
    public Map<NodeId, Entry> outOwners() {
        cases();
        return outOwners;
    }

    /** How each machine's latest review has begun, whether or not the owner that began it still counts. */
    public Map<NodeId, Review.Step> beginnings() {
        return entries.keySet().stream()
                .filter(entry -> entries.get(entry) instanceof Review review
                        && review.closings().isEmpty()
                        && !review.target().equals(entry.author())
                        && ledger.rights().wasOwner(entry.author()))
                .sorted(IN_TIME)
                .map(this::reviewIn)
                .collect(Collectors.toMap(Review::target, Review::step, (_, later) -> later));
    }

    /**
     * When each member has first confirmed that it has heard of the removal that this entry goes with. One that was
     * restored to before that has to confirm again.
     */
    public Map<NodeId, Long> whoHasHeard(Entry opening) {
        return signed(new Event.Heard(opening.shortHash()))
                .filter(heard -> !wasForgotten(heard))
                .collect(Collectors.toMap(Entry::author, Entry::time, Math::min));
    }

    /** Whether its author has since been restored from an earlier backup. */
    private boolean wasForgotten(Entry entry) {
        return ledger.feeds().contradictions(entry.author()).stream()
                .anyMatch(side -> side.sequence() <= entry.sequence() && side.time() > entry.time());
    }

    Stream<Entry> signed(Event.Heard heard) {
        return entries.entrySet().stream()
                .filter(each -> heard.equals(each.getValue()))
                .map(Map.Entry::getKey);
    }

    public boolean isOpen(Entry step) {
        return cases().stream().anyMatch(each -> Objects.equals(step, each.opening()));
    }

    boolean isAnyOpen() {
        return cases().stream().anyMatch(each -> each.opening() != null);
    }

    /** The view to enforce: with the closings that are kept, and that nobody has signed again yet. */
    public View applyTo(View view) {
        View closed = view;
        for (Case each : cases()) {
            for (Item item : each.unlisted()) {
                closed = item.isKept() ? KeptClosings.apply(item, closed, ledger) : closed;
            }
        }
        return outOwners.isEmpty() ? closed : KeptClosings.without(outOwners::containsKey, closed, ledger);
    }
}
