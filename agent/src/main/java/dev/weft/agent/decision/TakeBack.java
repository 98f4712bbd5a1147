package dev.weft.agent.decision;

import dev.weft.agent.decision.json.ReadmissionsJson;
import dev.weft.agent.routing.Statements;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Readmissions;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.event.RulesText;
import dev.weft.controlplane.ledger.inquiry.RulesLog;
import dev.weft.controlplane.ledger.plan.Revoking;
import dev.weft.controlplane.routing.Guest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plans the end of a theft: the removal of a device, and the undoing of all that follows from it since some time. What
 * a session has asked for bears an honest owner's signature, so no cut voids it, and further decisions have to undo it.
 */
final class TakeBack {
    private static final OptionalLong ADMISSION = OptionalLong.of(1);

    private final Signer agent;
    private final Set<NodeId> devices;
    private final Instant since;
    private final List<TrustChange> changes = new ArrayList<>();

    private final List<String> notes = new ArrayList<>();
    private final Set<Entry> undone = new HashSet<>();

    private boolean isWhole = true;

    /** The ledger with the changes so far. */
    private DecisionLog log;

    /** @param removal of the devices themselves; empty if they stay */
    TakeBack(Signer agent, Set<NodeId> devices, Instant since, List<TrustChange> removal) {
        this.agent = agent;
        this.devices = devices;
        this.since = since;
        DecisionLog before = new DecisionLog(agent.ledger(), agent.now());
        this.log = before;
        rehearse(removal);
        List<Entry> inSessions = log.origins.from(devices::contains).stream()
                .filter(this::isLate)
                .toList();
        if (!log.isOwner() || agent.snapshot().standing() != Snapshot.Standing.MEMBER) {
            changes.addAll(log.isOwner() ? List.of() : log.withdrawals(inSessions));
            if (!inSessions.isEmpty()) {
                leaveTo("an owner", "what was decided in its console stays");
            }
            return;
        }
        undo(inSessions, before, removal);
    }

    private void undo(List<Entry> inSessions, DecisionLog before, List<TrustChange> removal) {
        List<Entry> byKey =
                devices.stream().flatMap(this::afterCut).filter(this::isLate).toList();
        DecisionLog.Trail trail =
                log.trailOf(Stream.concat(inSessions.stream(), byKey.stream()).toList());
        undone.addAll(trail.entries());
        // The cut of the device has seen to what it voids. It signs rules of its own, which would blur who wrote a
        // line.
        Set<NodeId> authors = new Without(log, trail.entries()).authorsOfRules();
        Without rules = new Without(
                removal.stream()
                                .anyMatch(change ->
                                        change instanceof TrustChange.Revoke || change instanceof TrustChange.Replace)
                        ? before
                        : log,
                trail.entries());
        putOut(trail);
        trail.strangers().forEach(stranger -> noteClosings(stranger, before));
        Without without = new Without(log, trail.entries());
        demote(without);
        restate(
                without,
                authors.stream()
                        .flatMap(author -> rules(rules, author).stream())
                        .toList());
        if (removal.stream().anyMatch(TrustChange.Recover.class::isInstance)) {
            noteGuestsKeptOut(before);
        }
        noteBlindSpots();
        noteNamesakes(before.ledger.view());
    }

    /** The removal comes first, and then whatever only closes. */
    List<TrustChange> changes() {
        return changes;
    }

    /** What is not undone, with the way to do it where there is one. */
    List<String> notes() {
        return notes.stream().distinct().toList();
    }

    /** After a refused part, only the difference says what is undone. */
    boolean undoes(Entry entry) {
        return isWhole && undone.contains(entry);
    }

    Set<NodeId> devices() {
        return devices;
    }

    private boolean isLate(Entry entry) {
        return !log.times.isUntil(entry, since);
    }

    /**
     * A cut also voids the other branch of a restored machine, whose earlier entries are no more suspect than the rest.
     */
    private Stream<Entry> afterCut(NodeId device) {
        long end = log.signedBy(device).stream()
                .filter(entry -> !log.isCutOff(entry))
                .mapToLong(Entry::time)
                .max()
                .orElse(0);
        return log.signedBy(device).stream().filter(entry -> log.isCutOff(entry) && entry.time() >= end);
    }

    private void rehearse(List<TrustChange> further) {
        if (!further.isEmpty()) {
            List<TrustChange> all =
                    Stream.concat(changes.stream(), further.stream()).toList();
            log = new DecisionLog(
                    Statements.await(agent.controlPlane().governance().preview(all))
                            .after(),
                    log.now);
            changes.addAll(further);
        }
    }

    /** A thief can make a part impossible, which must not hold up the removal or the other parts. */
    private boolean attempt(List<TrustChange> part, Consumer<String> refusal) {
        try {
            rehearse(part);
            return true;
        } catch (ControlPlaneException e) {
            refusal.accept(String.valueOf(e.getMessage()));
            return false;
        }
    }

    private Consumer<String> noting(String left) {
        return cause -> {
            isWhole = false;
            notes.add(left + ", because that part was refused: " + cause);
        };
    }

    /**
     * A cut right after its admission voids all that a stranger has signed, and so those whom it invited. Only one that
     * somebody else has made an owner outlasts that, and needs a cut of its own.
     */
    private void putOut(DecisionLog.Trail trail) {
        NodeId self = log.ledger.self();
        List<Entry> inSessions = log.origins.from(any -> true).stream()
                .filter(entry -> undone.contains(entry) && !trail.strangers().contains(entry.author()))
                .toList();
        Predicate<NodeId> needsCut = node -> !node.equals(self) && log.leavesTraces(node);
        attempt(log.withdrawals(inSessions), noting("its invites stay open"));
        // One rehearsal nearly always does for all. If it fails, each gets its own, and its own note.
        attempt(
                log.joinedThrough(inSessions).stream()
                        .filter(needsCut)
                        .map(TakeBack::cut)
                        .toList(),
                cause -> {});
        for (NodeId stranger : trail.strangers()) {
            if (needsCut.test(stranger)) {
                attempt(List.of(cut(stranger)), noting(log.ledger.nameOf(stranger) + " stays"));
            }
        }
        if (trail.strangers().contains(self)) {
            leaveTo("another owner", "this machine has itself come in through it, and stays");
        }
    }

    private static TrustChange cut(NodeId stranger) {
        return new TrustChange.Revoke(stranger, ADMISSION, Readmissions.NONE);
    }

    private void noteClosings(NodeId stranger, DecisionLog before) {
        if (before.leavesTraces(stranger) && changes.contains(cut(stranger))) {
            // Before a recovery, this machine may lack the right to ask.
            Readmissions all = Statements.await(
                    agent.controlPlane().readmissions(stranger, ADMISSION).exceptionally(refusal -> Readmissions.NONE));
            String closed = ReadmissionsJson.of(all).withoutRules().text();
            if (!closed.isEmpty()) {
                notes.add("what " + before.ledger.nameOf(stranger) + " has closed stays closed, unless 'weft revoke "
                        + stranger + " --cut 1 --restore NAME' is run before this: " + closed);
            }
        }
    }

    private <T> Stream<T> standing(Class<T> type) {
        return log.all(type)
                .filter(each -> undone.contains(each.entry()) && !log.isCutOff(each.entry()))
                .map(DecisionLog.Logged::event);
    }

    private void demote(Without without) {
        standing(Event.RoleSet.class)
                .map(Event.RoleSet::target)
                .distinct()
                .toList()
                .forEach(node -> without.role(node).ifPresent(role -> {
                    if (node.equals(log.ledger.self())) {
                        leaveTo("another owner", "this machine has its role from there, and keeps it");
                    } else if (attempt(
                            List.of(new TrustChange.SetRole(node, role)),
                            noting(log.ledger.nameOf(node) + " keeps its role"))) {
                        notes.add("what " + log.ledger.nameOf(node)
                                + " has signed in that role stays, unless you revoke it with --since");
                    }
                }));
    }

    private List<TrustChange> rules(Without without, NodeId author) {
        boolean areOwn = !author.equals(log.ledger.view().owners().founder());
        List<String> texts = areOwn && log.current(author).isEmpty() ? List.of() : without.rules(author, notes::add);
        if (areOwn && !author.equals(log.ledger.self()) && !texts.isEmpty()) {
            String name = log.ledger.nameOf(author);
            leaveTo(name, "it has changed the own rules of " + name + ", which no other machine can sign");
            new RulesLog(log.ledger, author)
                    .items()
                    .forEach(item -> item.version().parts().forEach(undone::remove));
            return List.of();
        }
        return IntStream.range(0, texts.size())
                .<TrustChange>mapToObj(at -> new TrustChange.SignRules(
                        at == 0 ? texts.get(at) : RulesText.besideOwn(texts.get(at)), 0, areOwn))
                .toList();
    }

    private void restate(Without without, List<TrustChange> rules) {
        List<TrustChange.State<?>> facts = new ArrayList<>();
        Set<List<String>> seen = new HashSet<>();
        standing(Event.Stated.class)
                .filter(about -> about.byOwners()
                        && FactKind.of(about) != FactKind.BAN
                        && seen.add(List.of(about.topic(), about.key())))
                .forEach(about -> {
                    Optional<TrustChange.State<?>> fact = without.fact(about);
                    fact.ifPresent(facts::add);
                    if (fact.isPresent() && without.isPastLost(about)) {
                        noteLost(about);
                    } else if (fact.isEmpty() && !without.present(about).equals(without.former(about))) {
                        notes.add(subject(about) + " stays removed");
                    }
                });
        log.all(Event.Stated.class)
                .filter(each -> undone.contains(each.entry()) && log.isCutOff(each.entry()))
                .map(DecisionLog.Logged::event)
                .filter(about -> about.byOwners()
                        && FactKind.of(about) != FactKind.BAN
                        && seen.add(List.of(about.topic(), about.key()))
                        && without.hasLapsed(about))
                .forEach(this::noteLost);
        List<TrustChange> part = new ArrayList<>();
        // A guest's tags and the rules give access together, so the guest is away while the rules change.
        facts.stream()
                .filter(fact -> fact.value() == null
                        || (!rules.isEmpty() && fact.topic().name().equals(Guest.TOPIC.name())))
                .forEach(fact -> part.add(new TrustChange.State<>(fact.topic(), fact.key(), null)));
        part.addAll(rules);
        facts.stream().filter(fact -> fact.value() != null).forEach(part::add);
        attempt(part, noting("its rules, guests, routes and names stay"));
    }

    /** A recovery brings back the guests that a thief has removed. If it removes one anew, no difference shows that. */
    private void noteGuestsKeptOut(DecisionLog before) {
        Set<Entry> known =
                before.all(Event.Stated.class).map(DecisionLog.Logged::entry).collect(Collectors.toSet());
        List<String> present =
                Guest.in(before.ledger.view()).stream().map(Fact::key).toList();
        log.all(Event.Stated.class)
                .filter(each -> each.event().isRemoval()
                        && FactKind.of(each.event()) == FactKind.GUEST
                        && !known.contains(each.entry()))
                .map(each -> each.event().key())
                .filter(name -> !present.contains(name))
                .forEach(
                        name -> notes.add("this stays closed until an owner adds it again, because it would return with"
                                + " a key, tags or terms from after the cutoff: the guest '" + name + "'"));
    }

    private void noteLost(Event.Stated about) {
        notes.add("this stays closed until an owner decides it again, because what held before no longer counts: "
                + subject(about));
    }

    private static String subject(Event.Stated about) {
        return "the " + about.topic() + " '" + about.key() + "'";
    }

    /** The rules of a stolen owner do not stay beside the others if all are replaced here. */
    Revoking asPart(Revoking order) {
        Readmissions out = order.keptOut();
        Set<String> decisions = new HashSet<>(out.decisions());
        if (changes.stream().anyMatch(change -> change instanceof TrustChange.SignRules rules && !rules.onlyOwn())) {
            decisions.remove(Revoking.RULES);
        }
        return new Revoking(order.target(), order.change(), new Readmissions(out.members(), out.invites(), decisions));
    }

    private void noteBlindSpots() {
        List<Entry> inSessions = log.origins.from(devices::contains);
        Set<NodeId> invited = Set.copyOf(log.joinedThrough(
                inSessions.stream().filter(entry -> !isLate(entry)).toList()));
        log.all(Event.Admission.class)
                .map(DecisionLog.Logged::entry)
                .filter(entry -> invited.contains(entry.author()) && isLate(entry))
                .flatMap(entry -> log.current(entry.author()).stream())
                .forEach(member -> notes.add(member.name()
                        + " has joined since then with an earlier invite from there, and stays; if you do not know it: weft revoke "
                        + member.id() + " --cut 1"));
    }

    /** The name may have passed to a successor since the theft. */
    private void noteNamesakes(View view) {
        Guest.withMembers(view).stream()
                .filter(node -> devices.contains(node.id()))
                .flatMap(node -> log.origins.called(node.name()).stream())
                .filter(other -> !devices.contains(other.id())
                        && log.origins.from(other.id()::equals).stream()
                                .anyMatch(entry -> isLate(entry) && !undone.contains(entry)))
                .forEach(other -> notes.add("what another device has decided under the name " + other.name()
                        + " stays; to undo it: " + command(other.id())));
    }

    private String command(NodeId device) {
        return "weft take-back " + device + (since.equals(Instant.MIN) ? "" : " --since " + since);
    }

    private void leaveTo(String where, String cause) {
        devices.stream().sorted().forEach(device -> notes.add(cause + "; on " + where + ": " + command(device)));
    }
}
