package dev.weft.simulator.laws;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Cut;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.Event.Announced;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.Forgotten;
import dev.weft.controlplane.ledger.event.Event.Genesis;
import dev.weft.controlplane.ledger.event.Event.Gone;
import dev.weft.controlplane.ledger.event.Event.InviteIssued;
import dev.weft.controlplane.ledger.event.Event.InviteWithdrawn;
import dev.weft.controlplane.ledger.event.Event.Left;
import dev.weft.controlplane.ledger.event.Event.RecoveryBegun;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.Event.Superseding;
import dev.weft.controlplane.ledger.event.Event.TermsMet;
import dev.weft.controlplane.ledger.event.ForgettingCodec;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.trust.Limits;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The numbered rules of {@code docs/6-understand/authority.md}, as a function of a set of entries. It uses the codecs
 * and none of the code that judges. It settles the owners, then the other nodes from the founder downwards, and then
 * reads rules and facts from what counts. Signatures are taken as checked.
 */
final class Reference {
    private static final Cut VOID = Cut.at(0);
    private static final Cut FIRST_ONLY = Cut.at(1);
    private static final Comparator<Entry> BY_TIME =
            Comparator.comparingLong(Entry::time).thenComparingLong(Entry::shortHash);
    private static final Comparator<Entry> BY_NUMBER =
            Comparator.comparingLong(Entry::sequence).thenComparing(Entry::shortHash, Long::compareUnsigned);
    private static final Comparator<Entry> IN_FEED =
            Comparator.comparingLong(Entry::sequence).thenComparingLong(Entry::shortHash);
    private static final Comparator<Entry> JOINING =
            Comparator.comparingLong(Entry::time).thenComparing(Entry::author);

    /** Rule 16: the order in which agents before version 0.5 replace statements. */
    private static final Comparator<Signed<Stated>> PRECEDENCE = Comparator.comparingLong(
                    (Signed<Stated> each) -> each.event().version())
            .thenComparing(each -> each.event().isRemoval())
            .thenComparing(Signed::entry, BY_TIME);

    private final Map<Entry, Event> events;
    private final NodeId self;
    private final Limits limits;
    private final Map<NodeId, List<Entry>> feeds;
    private final NodeId founder;
    /** Rule 8. A ledger holds the feed of no other key than the network's, so there is at most one. */
    private final List<NodeId> recoveryKey;

    private final Office office;
    private final Set<Gone> forgotten;
    /** For each node that has joined, how much of its feed counts. */
    private final Map<NodeId, Cut> cuts = new HashMap<>();

    private record Signed<E>(Entry entry, E event) {
        NodeId author() {
            return entry.author();
        }
    }

    /** @param cut null for a demotion */
    private record Removal(
            NodeId target, Entry entry, @Nullable Cut cut) {}

    private record Text(Entry last, long digest, String text, long trialMillis) {}

    /** @param events the entries, each with its event; the genesis is among them */
    static Outcome of(Map<Entry, Event> events, NodeId self, Limits limits) {
        return new Reference(events, self, limits).outcome();
    }

    private Reference(Map<Entry, Event> events, NodeId self, Limits limits) {
        this.events = events;
        this.self = self;
        this.limits = limits;
        feeds = events.keySet().stream().sorted(BY_NUMBER).collect(Collectors.groupingBy(Entry::author));
        founder = beginningWith(Genesis.class).get(0);
        recoveryKey = beginningWith(RecoveryBegun.class);
        office = afterRemovals();
        forgotten = office.deciders().stream()
                .flatMap(author -> only(Forgotten.class, counting(author, office.cut(author))).stream())
                .filter(list -> office.mayDecide(list.entry()))
                .flatMap(list -> list.event().members().stream())
                .collect(Collectors.toSet());
        Stream.concat(Stream.of(founder), beginningWith(Admission.class).stream())
                .sorted(Comparator.comparingInt(node -> above(node).size()))
                .forEachOrdered(node -> cuts.put(node, judge(node)));
    }

    private Outcome outcome() {
        Map<NodeId, NodeId> successors = successors();
        Map<NodeId, Outcome.Standing> standings = new TreeMap<>();
        Map<NodeId, Role> roles = new TreeMap<>();
        for (NodeId node : cuts.keySet()) {
            if (isMember(node) && (node.equals(self) || !waitsForPlace(node, successors))) {
                standings.put(node, Outcome.Standing.MEMBER);
                roles.put(node, office.role(node));
            } else if (!isMember(node) && isListed(node)) {
                standings.put(node, isCut(node) ? Outcome.Standing.REVOKED : Outcome.Standing.GONE);
            }
        }
        List<NodeId> owners = office.seniority.stream()
                .filter(node -> isMember(node) && office.isOwner(node))
                .toList();
        Map<NodeId, List<Entry>> inEffect = new HashMap<>();
        feeds.keySet().forEach(author -> inEffect.put(author, counting(author, cutOf(author))));
        return new Outcome(standings, roles, owners, rules(inEffect, successors), facts(inEffect, successors));
    }

    // Which entries count

    /**
     * Rule 1, for the entries up to a number. No history here has a checkpoint of version 0.8, so rule 2 is left out.
     */
    private List<Entry> unreleased(NodeId author, long last) {
        List<Entry> feed = upTo(author, last);
        Optional<Signed<Checkpoint>> newest =
                reversed(only(Checkpoint.class, feed)).stream().findFirst();
        long base = newest.map(each -> each.entry().sequence()).orElse(1L);
        Optional<Entry> announcement =
                only(Announced.class, feed).stream().map(Signed::entry).max(BY_NUMBER);
        List<Entry> forks = forkSides(feed);
        boolean wasAdmin = joinedAsAdmin(author) || office.wasPromoted(author);
        long beyondOwn = feed(author).stream()
                .filter(entry -> !wasAdmin && isAboutItself(events.get(entry)))
                .skip(limits.decisionsOfMember())
                .mapToLong(Entry::sequence)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        return feed.stream()
                .filter(entry -> entry.sequence() <= base + 2_000)
                .filter(entry -> entry.sequence() == 1
                        || entry.sequence() > base
                        || entry.equals(newest.orElseThrow().entry())
                        || newest.orElseThrow().event().kept().contains(entry.sequence())
                        || announcement.equals(Optional.of(entry))
                        || forks.contains(entry)
                        || events.get(entry) instanceof Left
                        || (isAboutItself(events.get(entry)) && entry.sequence() < beyondOwn)
                        || (wasAdmin
                                && isAboutOthers(entry, newest.orElseThrow().event())))
                .toList();
    }

    /** Rule 1: the decisions that any member can make. */
    private static boolean isAboutItself(Event event) {
        return event instanceof AccessRules
                || event instanceof Superseding
                || event instanceof Event.Heard
                || (event instanceof Stated fact
                        && !fact.byOwners()
                        && fact.topic().equals("route"));
    }

    /** Rule 1: those of admins and owners. */
    private boolean isAboutOthers(Entry entry, Checkpoint checkpoint) {
        return switch (events.get(entry)) {
            case Event.Decision _, Event.InviteTerms _, Event.Origin _, Event.RoleTaken _, Event.Review _ -> true;
            case Stated fact -> fact.byOwners();
            case InviteIssued(Invite invite) ->
                !invite.terms().isEphemeral() || invite.expiresAtMillis() >= checkpoint.expiredBeforeMillis();
            default -> ForgettingCodec.isFull(entry);
        };
    }

    /** Rule 3. */
    private List<Entry> counting(NodeId author, Cut cut) {
        return namedBy(author, cut)
                .orElseGet(() -> Stream.concat(
                                unreleased(author, cut.last()).stream(),
                                feed(author).stream()
                                        .filter(entry -> cut.older().contains(entry.shortHash())))
                        .distinct()
                        .sorted(BY_NUMBER)
                        .toList());
    }

    /** Rule 3: the entries that an exact cut names, if all are held. */
    private Optional<List<Entry>> namedBy(NodeId author, Cut cut) {
        if (!cut.isExact()) {
            return Optional.empty();
        }
        List<Entry> chain = new ArrayList<>();
        for (Entry entry : reversed(upTo(author, cut.last()))) {
            if (entry.sequence() >= cut.first()
                    && (chain.isEmpty()
                            ? entry.shortHash() == cut.hash()
                            : chain.get(0).follows(entry))) {
                chain.add(0, entry);
            }
        }
        List<Entry> named = feed(author).stream()
                .filter(entry -> entry.sequence() == 1
                        || chain.contains(entry)
                        || cut.older().contains(entry.shortHash()))
                .toList();
        boolean isWhole = chain.size() == cut.last() - cut.first() + 1
                && named.stream().map(Entry::shortHash).toList().containsAll(cut.older());
        return isWhole ? Optional.of(named) : Optional.empty();
    }

    /** Rule 3, for a lasting entry. */
    private boolean isWithin(Entry entry, Cut cut) {
        return namedBy(entry.author(), cut).map(named -> named.contains(entry)).orElse(entry.sequence() <= cut.last());
    }

    /** Rule 3: the lowest cut among these revocations; then the exact one; then the earliest. */
    private Optional<Removal> strictest(List<Signed<Revoked>> revocations) {
        return revocations.stream()
                .map(each -> new Removal(each.event().target(), each.entry(), joined(each, revocations)))
                .min(Comparator.comparingLong((Removal removal) -> removal.cut().last())
                        .thenComparing(removal -> !removal.cut().isExact())
                        .thenComparing(Removal::entry, BY_TIME));
    }

    /** Rule 3: until all parts of a revocation are held, it gives only a number. */
    private static Cut joined(Signed<Revoked> part, List<Signed<Revoked>> all) {
        Cut end = part.event().end();
        if (part.event().parts() == 1) {
            return end;
        }
        List<Revoked> parts = all.stream()
                .filter(other -> other.author().equals(part.author())
                        && other.event().end().hash() == end.hash()
                        && other.event().parts() == part.event().parts())
                .map(Signed::event)
                .toList();
        List<Long> older =
                parts.stream().flatMap(each -> each.end().older().stream()).toList();
        return parts.stream().map(Revoked::part).distinct().count()
                        == part.event().parts()
                ? new Cut(end.last(), end.hash(), end.first(), older)
                : Cut.at(end.last());
    }

    /** Rule 4. */
    private Cut afterForks(NodeId author, Cut cut) {
        List<Entry> feed = upTo(author, cut.last());
        long branches = 1
                + forkSides(feed).stream()
                        .filter(side -> feed.stream()
                                .anyMatch(other -> isFork(side, other) && BY_NUMBER.compare(other, side) < 0))
                        .count();
        boolean isCrowded = IntStream.range(8, feed.size())
                .anyMatch(at -> feed.get(at).sequence() == feed.get(at - 8).sequence());
        return !cut.isExact()
                        && (branches >= 9 || isCrowded || admissions(author).size() > 1)
                ? FIRST_ONLY
                : cut;
    }

    private static List<Entry> forkSides(List<Entry> feed) {
        List<Entry> sides = new ArrayList<>();
        for (int one = 0; one < feed.size(); one++) {
            for (int other = one + 1;
                    other < feed.size()
                            && feed.get(other).sequence() == feed.get(one).sequence();
                    other++) {
                if (isFork(feed.get(one), feed.get(other))) {
                    sides.addAll(List.of(feed.get(one), feed.get(other)));
                }
            }
        }
        return sides.stream().distinct().toList();
    }

    private static boolean isFork(Entry one, Entry other) {
        return one.sequence() == other.sequence() && one.hasSamePrevious(other);
    }

    // Who may do what

    /** Rules 5 and 6: an invite. */
    private boolean mayIssue(Invite invite) {
        NodeId issuer = invite.inviterId();
        long hash = ByteBuffer.wrap(Hashes.sha256(invite.signature())).getLong();
        Predicate<Entry> published = only(InviteIssued.class, feed(issuer)).stream()
                .filter(each -> each.event().invite().inviteKey().equals(invite.inviteKey()))
                .map(each -> before(each.entry()))
                .findFirst()
                .orElse(taking -> HybridTime.wallMillis(taking.time()) <= invite.expiresAtMillis());
        return invite.terms().tags().isEmpty()
                ? office.actsAsAdmin(issuer, hash, published)
                : office.actsAsOwner(issuer, hash, published);
    }

    /** Rules 5 and 6: a revocation or a withdrawal by an owner, or by one of these admins. */
    private boolean mayClose(Entry entry, List<NodeId> admins) {
        NodeId author = entry.author();
        return office.mayDecide(entry)
                || (admins.contains(author)
                        && office.actsAsAdmin(author, entry.shortHash(), before(entry))
                        && isWithin(entry, cutOf(author)));
    }

    private static Predicate<Entry> before(Entry entry) {
        return taking -> taking.sequence() < entry.sequence() && taking.time() <= entry.time();
    }

    /** Rule 5: the nodes above this one. */
    private List<NodeId> above(NodeId node) {
        List<NodeId> above = new ArrayList<>();
        Optional<NodeId> next = invite(node).map(Invite::inviterId);
        while (next.isPresent() && !above.contains(next.get())) {
            above.add(next.get());
            next = invite(next.get()).map(Invite::inviterId);
        }
        return above;
    }

    /** Rule 7. */
    private boolean isMember(NodeId node) {
        return cuts.containsKey(node)
                && !isCut(node)
                && only(Left.class, feed(node)).isEmpty();
    }

    // Owners and roles

    /** The owners and roles, given that these removals have taken effect. */
    private final class Office {
        final List<Removal> removals;
        final Set<NodeId> seniority = new LinkedHashSet<>();
        final Set<Signed<RoleSet>> changes = new HashSet<>();

        /** Rule 9. */
        Office(List<Removal> removals) {
            this.removals = removals;
            changes.addAll(
                    only(RoleSet.class, removals.stream().map(Removal::entry).toList()));
            Deque<NodeId> next = new ArrayDeque<>();
            recoveryKey.forEach(key -> reversed(changesBy(key)).forEach(change -> appoint(change, next)));
            if (seniority.add(founder)) {
                next.add(founder);
            }
            while (!next.isEmpty()) {
                changesBy(next.poll()).forEach(change -> appoint(change, next));
            }
            deciders().stream()
                    .flatMap(author -> changesBy(author).stream())
                    .filter(change -> change.event().role() != Role.OWNER
                            && !seniority.contains(change.event().target()))
                    .filter(change -> mayDecide(change.entry()))
                    .toList()
                    .forEach(changes::add);
        }

        private void appoint(Signed<RoleSet> change, Deque<NodeId> next) {
            NodeId target = change.event().target();
            if (change.event().role() == Role.OWNER && mayDecide(change.entry())) {
                seniority.add(target);
                if (changes.add(change)) {
                    next.add(target);
                }
            }
        }

        /**
         * Rule 10: the change that holds. Among equal roles, the version and then the hash decide whose list is upheld.
         */
        Optional<RoleSet> holding(NodeId node) {
            List<Signed<RoleSet>> all = changes.stream()
                    .filter(change -> change.event().target().equals(node))
                    .toList();
            return all.stream()
                    .filter(change -> all.stream().noneMatch(other -> replaces(other.event(), change)))
                    .max(Comparator.comparing(
                                    (Signed<RoleSet> change) -> change.event().role())
                            .reversed()
                            .thenComparingInt(change -> change.event().version())
                            .thenComparingLong(change -> change.entry().shortHash()))
                    .map(Signed::event);
        }

        /** Rule 10. */
        private static boolean replaces(RoleSet change, Signed<RoleSet> other) {
            return change.version() > other.event().version()
                    && (other.event().role() == Role.OWNER
                            || change.upheld().contains(other.entry().shortHash())
                            || change.version() % RoleSet.VERSION_STEP != 0);
        }

        /** Rule 10. */
        Role role(NodeId node) {
            return holding(node)
                    .map(RoleSet::role)
                    .orElseGet(
                            () -> node.equals(founder) ? Role.OWNER : joinedAsAdmin(node) ? Role.ADMIN : Role.MEMBER);
        }

        boolean isOwner(NodeId node) {
            return seniority.contains(node) && role(node) == Role.OWNER;
        }

        boolean wasPromoted(NodeId node) {
            return changes.stream()
                    .anyMatch(change -> change.event().target().equals(node)
                            && change.event().role() != Role.MEMBER);
        }

        /** Rule 6. */
        boolean upholds(NodeId node, long hash, Role role) {
            return (role(node).compareTo(role) < 0
                            ? holding(node)
                            : below(node, role).map(Signed::event))
                    .filter(change -> change.upheld().contains(hash))
                    .isPresent();
        }

        /** Rule 6. */
        boolean actsAsOwner(NodeId node, long hash, Predicate<Entry> isEarly) {
            return seniority.contains(node)
                    && ((isOwner(node) && isTakenUp(node, Role.OWNER, isEarly)) || upholds(node, hash, Role.OWNER));
        }

        /** Rule 6. */
        boolean actsAsAdmin(NodeId node, long hash, Predicate<Entry> isEarly) {
            return (role(node) != Role.MEMBER && isTakenUp(node, Role.ADMIN, isEarly))
                    || upholds(node, hash, Role.OWNER)
                    || upholds(node, hash, Role.ADMIN);
        }

        /** Rule 10: the latest change to less than this role. */
        private Optional<Signed<RoleSet>> below(NodeId node, Role role) {
            return changes.stream()
                    .filter(change -> change.event().target().equals(node)
                            && change.event().role().compareTo(role) < 0)
                    .max(Comparator.comparingInt(
                                    (Signed<RoleSet> change) -> change.event().version())
                            .thenComparing(change -> change.event().role(), Comparator.reverseOrder())
                            .thenComparingLong(change -> change.entry().shortHash()));
        }

        /** Rule 10: whether the role was taken up early enough. */
        private boolean isTakenUp(NodeId node, Role role, Predicate<Entry> isEarly) {
            Optional<Signed<RoleSet>> demotion = below(node, role);
            List<Signed<RoleSet>> promotions = changes.stream()
                    .filter(change -> change.event().target().equals(node)
                            && change.event().role().compareTo(role) >= 0)
                    .filter(change -> demotion.isEmpty() || replaces(change.event(), demotion.get()))
                    .toList();
            return (demotion.isEmpty() && (role == Role.OWNER ? node.equals(founder) : joinedAsAdmin(node)))
                    || promotions.stream()
                            .anyMatch(promotion -> !promotion.event().upheld().contains(0L)
                                    || only(Event.RoleTaken.class, feed(node)).stream()
                                            .filter(taking -> taking.event()
                                                    .promotions()
                                                    .contains(promotion.entry().shortHash()))
                                            .map(Signed::entry)
                                            .anyMatch(taking -> isEarly.test(taking)
                                                    && isWithin(
                                                            taking,
                                                            seniority.contains(node)
                                                                    ? cut(node)
                                                                    : cuts.getOrDefault(node, Cut.NONE))));
        }

        /** Rule 5: whether the entry has the authority of an owner. */
        boolean mayDecide(Entry entry) {
            NodeId author = entry.author();
            return recoveryKey.contains(author)
                    || (actsAsOwner(author, entry.shortHash(), before(entry)) && isWithin(entry, cut(author)));
        }

        /** Rules 3, 4 and 8, for a present or former owner. Of equal cuts, the one that took effect first holds. */
        Cut cut(NodeId owner) {
            return recoveryKey.contains(owner)
                    ? Cut.NONE
                    : afterForks(
                            owner,
                            removals.stream()
                                    .filter(removal -> removal.target().equals(owner) && removal.cut() != null)
                                    .map(Removal::cut)
                                    .min(Comparator.comparingLong(Cut::last).thenComparing(cut -> !cut.isExact()))
                                    .orElse(Cut.NONE));
        }

        List<NodeId> deciders() {
            return Stream.concat(recoveryKey.stream(), seniority.stream()).toList();
        }

        /** Rule 11: the removals that their signers may make, those of the most senior first. */
        List<Removal> proposed() {
            List<Removal> proposed = new ArrayList<>();
            for (NodeId author : deciders()) {
                proposed.addAll(revocationsBy(author, this::mayDecide));
                changesBy(author).stream()
                        .filter(change -> change.event().role() != Role.OWNER && mayDecide(change.entry()))
                        .forEach(change ->
                                proposed.add(new Removal(change.event().target(), change.entry(), null)));
            }
            proposed.removeIf(removal -> !seniority.contains(removal.target()));
            return proposed;
        }

        Office with(Removal removal) {
            return new Office(
                    Stream.concat(removals.stream(), Stream.of(removal)).toList());
        }
    }

    /** Rule 11. */
    private Office afterRemovals() {
        Office now = new Office(recoveryKey.stream()
                .flatMap(key -> revocationsBy(key, any -> true).stream())
                .toList());
        Set<Removal> decided = new HashSet<>(now.removals);
        int byRecovery = decided.size();
        for (int round = 0; round < limits.removals(); round++) {
            Map<Removal, Office> pending = new LinkedHashMap<>();
            for (Removal removal : now.proposed().stream()
                    .filter(each -> !decided.contains(each))
                    .limit(16)
                    .toList()) {
                Office then = now.with(removal);
                if (then.removals.stream().allMatch(each -> then.mayDecide(each.entry()))) {
                    pending.put(removal, then);
                } else {
                    decided.add(removal);
                }
            }
            if (!pending.isEmpty()) {
                Removal next = pending.keySet().stream()
                        .filter(removal -> pending.values().stream().allMatch(then -> then.mayDecide(removal.entry())))
                        .findFirst()
                        .orElse(pending.keySet().iterator().next());
                decided.add(next);
                now = pending.get(next);
            }
        }
        boolean isAtLimit = decided.size() - byRecovery >= limits.removals();
        return new Office(Stream.concat(
                        now.removals.stream(),
                        now.proposed().stream().filter(each -> isAtLimit && !decided.contains(each)))
                .toList());
    }

    /** The author's strictest revocation of each other node, in the order of their ids. */
    private List<Removal> revocationsBy(NodeId author, Predicate<Entry> counts) {
        return only(Revoked.class, feed(author)).stream()
                .filter(each -> !each.event().target().equals(author) && counts.test(each.entry()))
                .collect(Collectors.groupingBy(each -> each.event().target(), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(same -> strictest(same).stream())
                .toList();
    }

    /** Rule 9: nobody can set its own role. */
    private List<Signed<RoleSet>> changesBy(NodeId author) {
        return only(RoleSet.class, feed(author)).stream()
                .filter(change -> !change.event().target().equals(author))
                .sorted(Comparator.comparing(Signed::entry, IN_FEED))
                .toList();
    }

    // Members

    /** Rule 12. Those above the node have been judged. */
    private Cut judge(NodeId node) {
        if (office.seniority.contains(node)) {
            return office.cut(node);
        }
        if (admissions(node).stream().noneMatch(this::isValid)) {
            return VOID;
        }
        List<NodeId> above = above(node);
        List<Signed<Revoked>> revocations = only(Revoked.class, events.keySet()).stream()
                .filter(each -> each.event().target().equals(node) && mayClose(each.entry(), above))
                .toList();
        return afterForks(node, strictest(revocations).map(Removal::cut).orElse(Cut.NONE));
    }

    /** Rule 12: the lines that make a node void. */
    private boolean isValid(Signed<Admission> admission) {
        NodeId node = admission.author();
        Invite invite = admission.event().invite();
        boolean isSpared = node.equals(self) || (above(self).contains(node) && !office.seniority.contains(self));
        long spent = forgotten.stream()
                .filter(gone -> gone.invite() == ForgettingCodec.inviteOf(invite.inviteKey()))
                .count();
        long earlier = only(Admission.class, events.keySet()).stream()
                .filter(other ->
                        other.event().invite().equals(invite) && JOINING.compare(other.entry(), admission.entry()) < 0)
                .filter(other -> isAdmitted(other.author(), invite))
                .count();
        return isAdmitted(node, invite) && (isSpared || mayIssue(invite)) && spent + earlier < invite.uses();
    }

    /** Rule 12: it is not forgotten, its inviter's cut includes the invite, and no withdrawal leaves it out. */
    private boolean isAdmitted(NodeId node, Invite invite) {
        return !isForgotten(node) && isIssued(invite) && !isWithdrawn(node, invite);
    }

    /** Rule 12. A cut leaves an entry out only once all that it includes is held. */
    private boolean isIssued(Invite invite) {
        NodeId inviter = invite.inviterId();
        Cut cut = cutOf(inviter);
        if (cut.equals(Cut.NONE) || cut.equals(VOID)) {
            return cut.equals(Cut.NONE);
        }
        List<Entry> counting = counting(inviter, cut);
        long base = only(Checkpoint.class, counting).stream()
                .mapToLong(each -> each.entry().sequence())
                .max()
                .orElse(1);
        boolean isWhole = cut.isExact()
                ? namedBy(inviter, cut).isPresent()
                : counting.stream()
                                .map(Entry::sequence)
                                .filter(number -> number >= base)
                                .distinct()
                                .count()
                        == cut.last() - base + 1;
        return !isWhole
                || only(InviteIssued.class, counting).stream()
                        .anyMatch(issued -> issued.event().invite().inviteKey().equals(invite.inviteKey()));
    }

    /** Rule 12. */
    private boolean isWithdrawn(NodeId node, Invite invite) {
        List<NodeId> admins = Stream.concat(Stream.of(invite.inviterId()), above(invite.inviterId()).stream())
                .toList();
        return only(InviteWithdrawn.class, events.keySet()).stream()
                .filter(each -> each.event().inviteKey().equals(invite.inviteKey()) && mayClose(each.entry(), admins))
                .collect(Collectors.groupingBy(
                        each -> each.event().parts() == 1 ? each.entry() : each.author(),
                        Collectors.mapping(Signed::event, Collectors.toList())))
                .values()
                .stream()
                .anyMatch(parts -> parts.stream()
                        .allMatch(part -> !part.admitted().contains(node)
                                && parts.stream()
                                                .map(InviteWithdrawn::part)
                                                .distinct()
                                                .count()
                                        >= part.parts()));
    }

    /** Rule 13: for each replaced member, the machine that has replaced it. */
    private Map<NodeId, NodeId> successors() {
        List<TermsMet> confirmed = only(TermsMet.class, events.keySet()).stream()
                .filter(met -> met.event().replaces() != null && office.mayDecide(met.entry()))
                .sorted(Comparator.comparing(Signed::entry, BY_TIME))
                .map(Signed::event)
                .toList();
        Map<NodeId, NodeId> successors = new HashMap<>();
        confirmed.stream()
                .filter(met -> isListed(met.replaces()))
                .forEach(met -> replace(met.replaces(), met.invitee(), true, successors));
        cuts.keySet().stream()
                .filter(node -> predecessor(node).isPresent())
                .filter(node -> confirmed.stream()
                        .filter(met -> met.inviteKey()
                                .equals(invite(node).orElseThrow().inviteKey()))
                        .limit(1)
                        .allMatch(met -> met.invitee().equals(node)))
                .sorted(Comparator.comparing(node -> feed(node).get(0), JOINING))
                .forEachOrdered(node -> replace(
                        predecessor(node).orElseThrow(),
                        node,
                        confirmed.stream().anyMatch(met -> met.invitee().equals(node)),
                        successors));
        return successors;
    }

    private void replace(NodeId old, NodeId heir, boolean isConfirmed, Map<NodeId, NodeId> successors) {
        boolean isRevoked = only(Revoked.class, events.keySet()).stream()
                .anyMatch(each -> each.event().target().equals(old) && office.mayDecide(each.entry()));
        if ((isListed(old) ? isCut(old) : isConfirmed || isRevoked || isForgotten(old))
                && isListed(heir)
                && !successors.containsValue(heir)
                && !inPlaceOf(heir, successors).equals(old)) {
            successors.putIfAbsent(old, heir);
        }
    }

    /** Rule 13. */
    private boolean waitsForPlace(NodeId node, Map<NodeId, NodeId> successors) {
        return predecessor(node)
                .filter(old -> !node.equals(successors.get(old)))
                .isPresent();
    }

    private static NodeId inPlaceOf(NodeId node, Map<NodeId, NodeId> successors) {
        return successors.containsKey(node) ? inPlaceOf(successors.get(node), successors) : node;
    }

    /** Rule 13. */
    private static String withSuccessors(String text, Map<NodeId, NodeId> successors) {
        String changed = text;
        for (NodeId old : successors.keySet()) {
            changed = changed.replace(old.toString(), inPlaceOf(old, successors).toString());
        }
        return changed;
    }

    // Access rules

    /** Rules 14 and 15. */
    private Set<Outcome.Rules> rules(Map<NodeId, List<Entry>> inEffect, Map<NodeId, NodeId> successors) {
        List<Text> inForce = new ArrayList<>();
        List<Text> network = new ArrayList<>();
        inEffect.forEach((author, entries) -> {
            List<Text> texts = texts(author, entries);
            inForce.addAll(
                    standing(texts.stream().filter(text -> !isForNetwork(text)).toList()));
            network.addAll(standing(texts.stream()
                    .filter(text -> isForNetwork(text) && office.mayDecide(text.last()))
                    .toList()));
        });
        Set<Long> named = network.stream()
                .filter(text -> text.trialMillis() == 0)
                .flatMap(text -> RulesText.edition(text.text()).stream())
                .flatMap(edition -> edition.replaces().stream())
                .collect(Collectors.toSet());
        network.stream()
                .filter(text -> !named.contains(text.last().shortHash()))
                .forEach(inForce::add);
        return inForce.stream()
                .map(text -> Outcome.Rules.of(
                        isForNetwork(text) ? founder : text.last().author(),
                        withSuccessors(text.text(), successors),
                        text.trialMillis()))
                .collect(Collectors.toSet());
    }

    /** Rule 14. */
    private boolean isForNetwork(Text text) {
        return text.last().author().equals(founder)
                || RulesText.edition(text.text()).isPresent();
    }

    /** Rule 14: the complete texts. One that was signed twice has the place of its newest parts. */
    private List<Text> texts(NodeId author, List<Entry> entries) {
        Map<List<Long>, TreeMap<Integer, Signed<AccessRules>>> partsOfTexts = new HashMap<>();
        for (Signed<AccessRules> part : only(AccessRules.class, entries)) {
            if (part.event().parts() <= 2 || joinedAsAdmin(author) || office.wasPromoted(author)) {
                partsOfTexts
                        .computeIfAbsent(
                                List.of(part.event().digest(), part.event().trialMillis()), same -> new TreeMap<>())
                        .put(part.event().part(), part);
            }
        }
        List<Text> texts = new ArrayList<>();
        partsOfTexts.forEach((key, parts) -> {
            List<Entry> inOrder =
                    parts.values().stream().map(Signed::entry).sorted(BY_NUMBER).toList();
            RulesText.join(parts.values().stream().map(Signed::event).toList())
                    .ifPresent(text -> texts.add(new Text(reversed(inOrder).get(0), key.get(0), text, key.get(1))));
        });
        return texts;
    }

    /** Rule 15: those of one author's texts of one kind that no permanent one of them replaces. */
    private static List<Text> standing(List<Text> texts) {
        Set<Text> replaced = new HashSet<>();
        Deque<Text> replacing = new ArrayDeque<>(
                texts.stream().filter(text -> text.trialMillis() == 0).toList());
        while (!replacing.isEmpty()) {
            List<Long> named = RulesText.replaced(replacing.poll().text());
            texts.stream()
                    .filter(text -> named.contains(text.digest()) && replaced.add(text))
                    .forEach(replacing::add);
        }
        return texts.stream().filter(text -> !replaced.contains(text)).toList();
    }

    // Facts

    /** Rules 13 and 16 to 18. */
    private Map<Outcome.Slot, Map<String, String>> facts(
            Map<NodeId, List<Entry>> inEffect, Map<NodeId, NodeId> successors) {
        Map<NodeId, NodeId> heirs = new HashMap<>(successors);
        heirs.entrySet().removeIf(each -> !predecessor(each.getValue()).equals(Optional.of(each.getKey())));
        List<Entry> entries = inEffect.values().stream().flatMap(List::stream).toList();
        List<Signed<Superseding>> namings = only(Superseding.class, entries);
        Map<Outcome.Slot, List<Signed<Stated>>> bySlot = only(Stated.class, entries).stream()
                .filter(each -> !each.event().byOwners() || office.mayDecide(each.entry()))
                .collect(Collectors.groupingBy(each -> slot(each.author(), each.event(), heirs)));
        Map<Outcome.Slot, Map<String, String>> facts = new HashMap<>();
        Map<Outcome.Slot, Entry> own = new HashMap<>();
        List<Text> network = inEffect.entrySet().stream()
                .flatMap(feed -> texts(feed.getKey(), feed.getValue()).stream())
                .filter(text -> isForNetwork(text) && office.mayDecide(text.last()))
                .toList();
        bySlot.forEach((slot, statements) -> {
            List<Signed<Stated>> heads = new ArrayList<>(statements);
            statements.forEach(each -> heads.removeIf(replacedBy(each, namings)));
            Map<String, String> fields = heads.stream()
                    .map(head -> fields(slot, head, namings))
                    .reduce((one, other) -> stricter(slot, one, other))
                    .orElse(Map.of());
            if (!fields.isEmpty() && slot.topic().equals("guest") && isRetaggedApart(statements, namings, network)) {
                fields = new HashMap<>(fields);
                fields.put("expires", "0");
            }
            if (!fields.isEmpty()) {
                facts.put(slot, fields);
                if (slot.member() != null) {
                    own.put(slot, Collections.max(heads, PRECEDENCE).entry());
                }
            }
        });
        own.forEach((slot, entry) -> {
            long before = own.values().stream()
                    .filter(other -> other.author().equals(entry.author()) && IN_FEED.compare(other, entry) < 0)
                    .count();
            if (!isMember(entry.author()) || before >= limits.ownFacts()) {
                facts.remove(slot);
            }
        });
        return facts;
    }

    /** Rule 13. */
    private static Outcome.Slot slot(NodeId author, Stated stated, Map<NodeId, NodeId> heirs) {
        return stated.byOwners()
                ? new Outcome.Slot(stated.topic(), withSuccessors(stated.key(), heirs), null)
                : new Outcome.Slot(
                        stated.topic(),
                        stated.key(),
                        stated.topic().equals("route") ? inPlaceOf(author, heirs) : author);
    }

    /** Rule 16. */
    private static Predicate<Signed<Stated>> replacedBy(Signed<Stated> statement, List<Signed<Superseding>> namings) {
        if (statement.event().version() % Stated.VERSION_STEP != 0) {
            return other -> PRECEDENCE.compare(other, statement) < 0;
        }
        long digest = statement.event().digest();
        List<Long> named = namings.stream()
                .filter(naming ->
                        naming.event().statement() == digest && naming.author().equals(statement.author()))
                .flatMap(naming -> naming.event().replaced().stream())
                .toList();
        return other -> !other.entry().equals(statement.entry())
                && other.event().version() <= statement.event().version()
                && named.contains(other.entry().shortHash());
    }

    /** Rule 19. */
    private static boolean isRetaggedApart(
            List<Signed<Stated>> statements, List<Signed<Superseding>> namings, List<Text> network) {
        List<Signed<Stated>> newestFirst = statements.stream()
                .sorted(PRECEDENCE.reversed())
                .takeWhile(each -> !each.event().isRemoval())
                .toList();
        List<Text> unknown = new ArrayList<>(network);
        for (int at = 0; at + 1 < newestFirst.size(); at++) {
            Signed<Stated> statement = newestFirst.get(at);
            List<Long> seen = namings.stream()
                    .filter(naming -> naming.author().equals(statement.author())
                            && naming.event().statement() == statement.event().digest())
                    .flatMap(naming -> naming.event().replaced().stream())
                    .toList();
            unknown.removeIf(text -> seen.contains(0L) && knows(statement.entry(), seen, text.last()));
            List<String> tags = newestFirst.subList(at, at + 2).stream()
                    .flatMap(each -> Stream.of(each.event().fields().get("tags").split(",", -1)))
                    .toList();
            for (Text text : unknown) {
                List<Long> read = RulesText.replaced(text.text());
                if (seen.contains(0L)
                        && read.contains(0L)
                        && !knows(text.last(), read, statement.entry())
                        && tags.stream()
                                .anyMatch(tag -> !tag.isEmpty()
                                        && Collections.frequency(tags, tag) == 1
                                        && text.text().contains("tag:" + tag))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Rule 19. */
    private static boolean knows(Entry later, List<Long> seen, Entry earlier) {
        List<Long> marks = seen.stream()
                .filter(mark -> mark >>> 24 == earlier.author().high() >>> 24)
                .toList();
        return marks.isEmpty()
                ? later.author().equals(earlier.author())
                        && earlier.sequence() < later.sequence()
                        && earlier.time() <= later.time()
                : marks.stream().anyMatch(mark -> (mark & 0xFF_FFFF) >= earlier.sequence());
    }

    /** The last sentence of rule 17. */
    private static Map<String, String> fields(
            Outcome.Slot slot, Signed<Stated> head, List<Signed<Superseding>> namings) {
        boolean repeatsOutcome = head.event().fields().isEmpty()
                && namings.stream()
                        .anyMatch(naming -> naming.event().isMerge()
                                && naming.event().statement() == head.event().digest()
                                && naming.author().equals(head.author()));
        return repeatsOutcome && slot.member() == null
                ? Outcome.WITHHELD.getOrDefault(slot.topic(), Map.of())
                : head.event().fields();
    }

    /** Rule 17, for the values that histories have: lists of DNS servers share none, and no domain is set. */
    @SuppressWarnings("MixedMutabilityReturnType")
    private static Map<String, String> stricter(Outcome.Slot slot, Map<String, String> one, Map<String, String> other) {
        if (one.equals(other)) {
            return one;
        } else if (slot.member() == null && Outcome.WITHHELD.containsKey(slot.topic())) {
            return Objects.requireNonNull(Outcome.WITHHELD.get(slot.topic()));
        } else if (!slot.topic().equals("guest")
                || slot.member() != null
                || Stream.of("key", "first-key", "number", "gateway")
                        .anyMatch(field -> !Objects.equals(one.get(field), other.get(field)))) {
            return Map.of();
        }
        Set<String> tags = new TreeSet<>(List.of(one.get("tags").split(",")));
        Set<String> otherTags = Set.copyOf(List.of(other.get("tags").split(",")));
        Map<String, String> met = new HashMap<>(one);
        met.put(
                "expires",
                !tags.equals(otherTags)
                        ? "0"
                        : (Outcome.expiry(one) < Outcome.expiry(other) ? one : other).get("expires"));
        tags.retainAll(otherTags);
        met.put("tags", String.join(",", tags));
        met.put(
                "exit",
                Boolean.toString(
                        one.get("exit").equals("true") && other.get("exit").equals("true")));
        return met;
    }

    // Looking things up

    private Cut cutOf(NodeId node) {
        return office.seniority.contains(node) ? office.cut(node) : cuts.getOrDefault(node, Cut.NONE);
    }

    private boolean isCut(NodeId node) {
        return !cuts.getOrDefault(node, Cut.NONE).equals(Cut.NONE);
    }

    private boolean isListed(NodeId node) {
        return !cuts.getOrDefault(node, VOID).equals(VOID);
    }

    private boolean isForgotten(NodeId node) {
        return !office.seniority.contains(node)
                && forgotten.stream().anyMatch(gone -> gone.node().equals(node));
    }

    private boolean joinedAsAdmin(NodeId node) {
        return feeds.containsKey(node) && invite(node).map(Invite::admin).orElse(true);
    }

    private Optional<NodeId> predecessor(NodeId node) {
        return invite(node).flatMap(invite -> invite.terms().predecessor());
    }

    private Optional<Invite> invite(NodeId node) {
        return admissions(node).stream()
                .findFirst()
                .map(admission -> admission.event().invite());
    }

    private List<Signed<Admission>> admissions(NodeId node) {
        return only(Admission.class, upTo(node, 1));
    }

    private List<NodeId> beginningWith(Class<? extends Event> kind) {
        return feeds.keySet().stream()
                .filter(author -> kind.isInstance(events.get(feed(author).get(0))))
                .toList();
    }

    private List<Entry> feed(NodeId author) {
        return feeds.getOrDefault(author, List.of());
    }

    private List<Entry> upTo(NodeId author, long last) {
        return feed(author).stream()
                .takeWhile(entry -> entry.sequence() <= last)
                .toList();
    }

    private <E> List<Signed<E>> only(Class<E> kind, Collection<Entry> entries) {
        List<Signed<E>> found = new ArrayList<>();
        for (Entry entry : entries) {
            if (kind.isInstance(events.get(entry))) {
                found.add(new Signed<>(entry, kind.cast(events.get(entry))));
            }
        }
        return found;
    }

    private static <T> List<T> reversed(List<T> list) {
        List<T> copy = new ArrayList<>(list);
        Collections.reverse(copy);
        return copy;
    }
}
