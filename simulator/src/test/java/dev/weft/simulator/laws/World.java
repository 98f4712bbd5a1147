package dev.weft.simulator.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NonVerifyingCrypto;
import dev.weft.controlplane.ledger.Replay;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.EntryKinds;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.Event.Checkpoint;
import dev.weft.controlplane.ledger.event.Event.Revoked;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.Event.Superseding;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.plan.Plan;
import dev.weft.controlplane.ledger.trust.Limits;
import dev.weft.controlplane.ledger.trust.RecoveryKeys;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.replication.OwnFeed;
import dev.weft.controlplane.nodeplane.step.CoreClock;
import dev.weft.controlplane.nodeplane.step.RetentionConfig;
import dev.weft.controlplane.nodeplane.step.Step;
import dev.weft.controlplane.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Machines that sign and exchange entries in virtual time. Laws 1 and 2 are checked as they do. */
final class World {
    final Machine.Setting setting;
    final RecoveryPhrase phrase;
    final List<Machine> machines = new ArrayList<>();
    final Deeds deeds = new Deeds();
    final List<String> story = new ArrayList<>();
    /** How often each limit was reached, each kind of change signed, and so on. */
    final Map<String, Integer> counts;

    private final Random random;
    private final CoreClock clock = new CoreClock();
    /** Every entry that anybody has signed. */
    private final Map<Entry, Event> events = new LinkedHashMap<>();

    /** The entries that have ended the wait for a removed machine's closings. */
    private final List<Entry> confirmations = new ArrayList<>();

    private final Map<NodeId, Set<Entry>> takenLate = new HashMap<>();

    /** The machines that may have forked their feeds. */
    final Set<NodeId> restored = new HashSet<>();

    World(Random random, Limits limits, RetentionConfig retention, Map<String, Integer> counts) {
        this(random, limits, retention, counts, true);
    }

    /** @param hasPhrase false for a network of version 0.2, whose founder has yet to name the recovery key */
    World(Random random, Limits limits, RetentionConfig retention, Map<String, Integer> counts, boolean hasPhrase) {
        this.random = random;
        this.counts = counts;
        clock.set(new Moment(0, 1_700_000_000_000L));
        phrase = RecoveryPhrase.random(random);
        IdentityKeys keys = IdentityKeys.random(random);
        byte[] salt = RecoveryKeys.salt(
                Machine.CRYPTO.signingPublicKey(keys.signing()), Machine.CRYPTO.signingPublicKey(phrase.key()));
        Entry genesis = Enrolment.FirstEntry.genesis(
                Machine.CRYPTO, keys, "laws", Ipv4Range.DEFAULT, hasPhrase ? salt : new byte[salt.length], now());
        setting = new Machine.Setting(NetworkId.of(genesis.wire()), limits, retention, clock, random);
        Machine founder = new Machine("m0", keys, setting, List.of(genesis));
        machines.add(founder);
        founder.synced();
        write(founder, founder::announce);
    }

    long now() {
        return clock.wallMillis();
    }

    void pass(Duration time) {
        clock.set(new Moment(clock.millis() + time.toMillis(), clock.wallMillis() + time.toMillis()));
    }

    void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    Event event(Entry entry) {
        return events.computeIfAbsent(entry, EventCodec::decode);
    }

    /** A new machine joins through the host, and must see what the host sees. */
    Machine join(InviteToken token, Machine host) {
        IdentityKeys keys = IdentityKeys.random(random);
        Entry admission = Enrolment.FirstEntry.admission(Machine.CRYPTO, keys, token, now());
        Machine newcomer = new Machine("m" + machines.size(), keys, setting, List.of(admission));
        story.add(newcomer + " joins with " + token.invite().name() + " of "
                + token.invite().inviterId().shortText() + " at " + host);
        machines.add(newcomer);
        deeds.dependsOn(newcomer.id, token.invite().inviterId());
        pull(newcomer, host);
        if (newcomer.isRunning()) {
            write(newcomer, newcomer::announce);
        }
        pull(host, newcomer);
        return newcomer;
    }

    /** Starts the machine again, from these entries. */
    Machine restart(Machine old, List<Entry> stored) {
        Machine machine = new Machine(old.name, old.keys, setting, stored);
        machines.set(machines.indexOf(old), machine);

        return machine;
    }

    /** Signs a change as a user's command does. */
    List<Entry> sign(Machine machine, TrustChange change) {
        Plan plan = machine.plan(change);
        return write(machine, () -> machine.commit(plan));
    }

    /** Lets the machine sign. Law 2: no part of what it signs is more open than both the start and the end. */
    List<Entry> write(Machine machine, Runnable signing) {
        return write(machine, signing, false);
    }

    /** Lets the machine sign what it does without being asked, which includes revoking a second claimant of a place. */
    void upkeep(Machine machine) {
        List<Entry> written = new ArrayList<>(write(machine, machine::upkeep));
        Set<TrustChange> asked = new HashSet<>();
        while (true) {
            Optional<TrustChange> next =
                    machine.removalsToRepeat().stream().filter(asked::add).findFirst();
            if (next.isEmpty()) {
                break;
            }
            try {
                written.addAll(sign(machine, next.get()));
            } catch (ControlPlaneException refusal) {
                story.add(machine + " cannot repeat " + next.get() + ": " + refusal.getMessage());
            }
            written.addAll(write(machine, machine::upkeep));
        }
        for (Entry entry : written) {
            if (event(entry) instanceof Revoked revoked) {
                deeds.add(machine.id, new Deeds.Ousting(revoked.target(), false, false), List.of(entry)).isExcused =
                        true;
            }
        }
    }

    /** Lets the machine write checkpoints, prune or forget. Law 2: no part of that changes anything. */
    void keepHouse(Machine machine, Runnable chore) {
        write(machine, chore, true);
    }

    private List<Entry> write(Machine machine, Runnable signing, boolean isChore) {
        List<Entry> held = new ArrayList<>(machine.ledger.feeds().held());
        Outcome start = Outcome.of(machine.ledger);
        machine.effects();
        signing.run();
        Step step = machine.effects();
        List<Entry> written = step.store();
        if (written.isEmpty() && step.prunings().isEmpty()) {
            return written;
        }
        story.add("    " + machine + " writes "
                + written.stream().map(this::describe).toList()
                + (step.prunings().isEmpty() ? "" : " and prunes"));
        written.forEach(entry -> count("entries: " + EntryKinds.word(entry.kind())));
        written.forEach(entry -> deeds.signed(machine.id, event(entry)));
        written.stream()
                .filter(entry ->
                        event(entry) instanceof Event.Review review && review.step() == Event.Review.Step.CONFIRMED)
                .forEach(confirmations::add);
        boolean isRecovery = written.stream().anyMatch(entry -> !entry.author().equals(machine.id));

        Outcome end = checkAgainstReference(machine);

        long textsSoFar = 0;
        for (Entry entry : written.subList(0, Math.max(0, written.size() - 1))) {
            held.add(entry);
            Outcome between = reference(held, machine.id);
            textsSoFar += endsRules(entry) ? 1 : 0;
            if (textsSoFar > 0 && isRecovery) {
                between = withOwnRulesToCome(between, start, end);
            }
            assertThat(isChore ? between.inForce().differencesFrom(start.inForce()) : between.moreOpenThan(start, end))
                    .as("law 2: what %s has in force after its entry %d", machine, entry.sequence())
                    .isEmpty();
        }
        if (isChore) {
            assertThat(end.inForce().differencesFrom(start.inForce()))
                    .as("law 2: what housekeeping has changed on %s", machine)
                    .isEmpty();
        }
        return written;
    }

    /** The heir's rules come before the cut, which alone can bring back the own rules of the lost machine. */
    private static Outcome withOwnRulesToCome(Outcome between, Outcome start, Outcome end) {
        Predicate<Outcome.Rules> areOwn = rules -> rules.text().startsWith("# own");
        return start.rules().stream().filter(areOwn).allMatch(between.rules()::contains)
                ? between.withRules(Stream.concat(
                                between.rules().stream(), end.rules().stream().filter(areOwn))
                        .collect(Collectors.toSet()))
                : between;
    }

    private boolean endsRules(Entry entry) {
        return event(entry) instanceof AccessRules rules && rules.part() == rules.parts();
    }

    private String describe(Entry entry) {
        Event event = event(entry);
        return entry.sequence() + " "
                + (event instanceof Checkpoint
                                || event instanceof Revoked
                                || event instanceof RoleSet
                                || event instanceof Superseding
                                || event instanceof Event.Review
                                || event instanceof Event.RoleTaken
                                || event instanceof Stated
                        ? event
                        : EntryKinds.word(entry.kind()))
                + " #" + entry.shortHash();
    }

    Outcome reference(Collection<Entry> entries, NodeId self) {
        Map<Entry, Event> decoded = new HashMap<>();
        entries.forEach(entry -> decoded.put(entry, event(entry)));
        return Reference.of(decoded, self, setting.limits());
    }

    /**
     * Law 1: whatever the order in which they came, the machine's entries have the outcome that the page gives them.
     */
    Outcome checkAgainstReference(Machine machine) {
        Outcome real = Outcome.of(machine.ledger);
        assertThat(real.differencesFrom(reference(machine.ledger.feeds().held(), machine.id)))
                .as("law 1: where %s differs from the reference", machine)
                .isEmpty();
        count("comparisons with the reference");
        return real;
    }

    /** Law 1: the same entries in another order. */
    void checkShuffled(Machine machine) {
        List<Entry> entries = new ArrayList<>(machine.ledger.feeds().held());
        entries.sort(Comparator.comparingLong(Entry::shortHash));
        Collections.shuffle(entries, random);
        Ledger other =
                Replay.ofHeld(setting.network(), NonVerifyingCrypto.CRYPTO, machine.id, setting.limits(), entries);
        if (!other.takeForgotten().isEmpty()) {
            // A list that has lost its force can be in force for a while in another order.
            return;
        }
        assertThat(Outcome.of(other)
                        .inForce()
                        .differencesFrom(Outcome.of(machine.ledger).inForce()))
                .as("law 1: what another order of its entries changes on %s", machine)
                .isEmpty();
    }

    /** Law 2: a ledger that gets only what still counts on the host has the same in force. */
    void checkNewcomer(Machine host) {
        Machine newcomer = new Machine(host.name, host.keys, setting, List.of());
        transfer(newcomer, host, Integer.MAX_VALUE, false);
        checkAgainstReference(newcomer);

        if (!isOverfull(host)) {
            assertThat(Outcome.of(newcomer.ledger)
                            .inForce()
                            .differencesFrom(Outcome.of(host.ledger).inForce()))
                    .as(
                            "law 2: where a newcomer differs from %s, of which it refuses %s",
                            host, refused(newcomer, host))
                    .isEmpty();
        }
    }

    private List<String> refused(Machine newcomer, Machine host) {
        return host.ledger.feeds().authors().stream()
                .flatMap(author -> newcomer.lacking(host, author).stream().limit(3))
                .map(entry -> entry.author().shortText() + " " + describe(entry) + " " + newcomer.take(entry, host))
                .toList();
    }

    /**
     * Two runs of a restored machine can together exceed the entries that members hold of one author, or those up to
     * which its agent signs by itself.
     */
    boolean isOverfull(Machine machine) {
        FeedSet feeds = machine.ledger.feeds();
        int most = setting.limits().entriesPerAuthor();
        return restored.stream().anyMatch(author -> feeds.heldCount(author) >= most)
                || (restored.contains(machine.id) && isFull(machine));
    }

    /** Whether its agent has no room to pass on what it holds. */
    boolean isFull(Machine machine) {
        return machine.ledger.feeds().heldCount(machine.id) >= setting.limits().entriesPerAuthor() * 24L / 25;
    }

    boolean holdsAFullFeed(Machine machine) {
        FeedSet feeds = machine.ledger.feeds();
        return feeds.authors().stream()
                .anyMatch(author -> feeds.heldCount(author) >= setting.limits().entriesPerAuthor());
    }

    /** By anybody. */
    List<Entry> revocationsOf(NodeId node) {
        return events.keySet().stream()
                .filter(entry -> events.get(entry) instanceof Revoked revoked
                        && revoked.target().equals(node))
                .toList();
    }

    private static boolean isBeyondCut(Entry entry, Ledger ledger) {
        return ledger.trust().fate(entry.author()).isCut()
                && entry.sequence() > ledger.feeds().headSequence(entry.author());
    }

    private boolean isCopied(Entry entry, Ledger ledger) {
        return ledger.feeds().entries().stream()
                .anyMatch(held -> event(held) instanceof Event.Copy copy && copy.entry() == entry.shortHash());
    }

    boolean pull(Machine machine, Machine from) {
        return pull(machine, from, Integer.MAX_VALUE);
    }

    /** A sync that ends after so many entries. Returns whether it brought any. */
    boolean pull(Machine machine, Machine from, int most) {
        int taken = transfer(machine, from, most, random.nextBoolean());
        deeds.heard(
                machine.id,
                from.id,
                taken < most,
                entry -> isBeyondCut(entry, machine.ledger),
                entry -> isCopied(entry, machine.ledger));
        if (taken < most) {
            machine.synced();
        }
        if (taken > 0 && machine.ledger.isFounded()) {
            story.add("    " + machine + " takes " + taken + " from " + from + (taken < most ? "" : ", interrupted"));
            if (random.nextInt(4) == 0) {
                checkAgainstReference(machine);
            }

            pass(Duration.ofMillis(random.nextBoolean() ? 0 : OwnFeed.SETTLED_MILLIS));
            upkeep(machine);
        }
        return taken > 0;
    }

    /** @param isGossip whether each feed comes in the order of writing first, instead of its newest checkpoint first */
    private int transfer(Machine machine, Machine from, int most, boolean isGossip) {
        List<NodeId> authors = new ArrayList<>(from.ledger.feeds().authors());
        Collections.shuffle(authors, random);
        int taken = 0;
        for (int before = -1; taken != before; ) {
            before = taken;
            for (NodeId author : authors) {
                List<Entry> entries = machine.lacking(from, author);
                if (isGossip && before == 0 && !entries.isEmpty()) {
                    entries = from.ledger
                            .feeds()
                            .range(author, machine.ledger.feeds().heldSequence(author) + 1, Long.MAX_VALUE);
                    before = -1;
                }
                taken += takeAll(machine, from, entries, most - taken);
            }
            isGossip = false;
        }
        return taken;
    }

    /** Law 2: the network's rules do not lapse while a feed arrives. */
    private int takeAll(Machine machine, Machine from, List<Entry> entries, int most) {
        boolean isWatched = !entries.isEmpty()
                && hasRules(machine)
                && entries.stream().noneMatch(entry -> event(entry) instanceof Event.Decision);
        int taken = 0;
        boolean hasLapsed = false;
        for (Entry entry : entries) {
            Verdict verdict = taken < most ? machine.take(entry, from) : Verdict.DUPLICATE;
            taken += verdict.isTaken() ? 1 : 0;
            boolean isOut = !from.isRunning() || isOutFor(machine.ledger, from);
            if (verdict.isTaken() && (isLate(from, entry) || (isOut && isOverFor(machine, entry)))) {
                takenLate.computeIfAbsent(machine.id, _ -> new HashSet<>()).add(entry);
            }
            hasLapsed |= isWatched && !hasRules(machine);
            if (verdict == Verdict.TOO_MANY_FORKS && entry.author().equals(from.id)) {
                count("refused forks");
            }
        }
        assertThat(hasLapsed && hasRules(machine))
                .as("law 2: the rules lapse on %s while it catches up with %s", machine, from)
                .isFalse();
        return taken;
    }

    /** A ledger refuses the admission of a void machine, and then knows no fate of it. */
    private boolean isOutFor(Ledger ledger, Machine other) {
        return ledger.trust().fate(other.id).isCut()
                || (ledger.record(other.id).isEmpty()
                        && event(other.ledger.feeds().first(other.id).orElseThrow()) instanceof Event.Admission joined
                        && ledger.record(joined.invite().inviterId()).isPresent()
                        && !ledger.isIssuedWithRight(joined.invite()));
    }

    private boolean isOverFor(Machine machine, Entry entry) {
        return confirmations.stream()
                .anyMatch(confirmation -> confirmation.time() > entry.time()
                        && ((Event.Review) event(confirmation)).target().equals(entry.author())
                        && machine.ledger.feeds().holds(confirmation));
    }

    /** Whether the entry has come from a machine that is out, and only after its author's removal was confirmed. */
    boolean isLate(Machine machine, Entry entry) {
        return takenLate.getOrDefault(machine.id, Set.of()).contains(entry);
    }

    private static boolean hasRules(Machine machine) {
        return machine.ledger.rules().stream()
                .anyMatch(rules -> !rules.isTrial() && rules.text().contains("# network"));
    }

    /** Lets these machines sync until none has news for another. */
    void settle(List<Machine> group) {
        boolean hasNews = true;
        for (int round = 0; hasNews; round++) {
            assertThat(round)
                    .as("rounds of syncs in which agents go on signing")
                    .isLessThan(20);
            hasNews = false;
            for (Machine machine : group) {
                for (Machine other : group) {
                    hasNews |= machine != other && pull(machine, other);
                }
            }
        }
    }
}
