package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.Revocation;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.event.Event.TermsMet;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.ledger.trust.Replacements;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Works out what an agent signs without being asked, so that earlier decisions keep their effect on every member. */
public final class Upkeep {
    private final NodeId self;
    private final Ledger ledger;

    /** This node's promises that it has not kept yet, and the last entry of its feed that they were read from. */
    private List<OwnerInvites.Promise> promises = List.of();

    private long promisesReadAt;

    /** How much of the recovery key's feed has been searched for machines with open invites. */
    private long recoveriesSearched;

    /** The rules and the former owners when they were last compared, which takes a copy of the ledger. */
    private List<?> comparedRules = List.of();

    /** The {@link #removals} when this node last held all that another did. */
    private Removals removalsAtSync = new Removals(0, 0);

    /** @param recoveries the length of the recovery key's feed */
    private record Removals(long recoveries, int byOwners) {}

    public Upkeep(Ledger ledger) {
        this.self = ledger.self();
        this.ledger = ledger;
    }

    /** Notes that this node holds all that another does, and returns whether a duty may have waited for that. */
    public boolean caughtUp() {
        Removals former = removalsAtSync;
        removalsAtSync = removals();
        return !former.equals(removalsAtSync);
    }

    private Removals removals() {
        NodeId key = ledger.recoveryKeys().signer();
        return new Removals(
                key == null ? 0 : ledger.feeds().headSequence(key),
                ledger.rights().removals());
    }

    /**
     * What to sign next; ask again afterwards, until it is empty. Call this only once the node holds all that the
     * members hold.
     */
    public List<Event> due(long wallMillis) {
        List<Supplier<Stream<? extends Event>>> duties = new ArrayList<>(List.of(this::inheritedOffers));
        if (ledger.rights().may(self, Act.GOVERN)) {
            duties.addAll(List.of(this::keptPromises, this::confirmedSuccessors));
        }
        // Statements that are still arriving may only seem to be in conflict.
        if (ledger.rights().may(self, Act.GOVERN)
                && !ledger.feeds().isCatchingUp(self)
                && ledger.rights().appointed().stream().noneMatch(ledger.feeds()::isCatchingUp)) {
            // Before any promise is kept for a newcomer that is shut out.
            duties.add(0, () -> BanPlan.due(ledger, wallMillis));
            duties.add(() -> rulesBuiltOnVoidOnes(wallMillis));
            duties.add(() -> invitesOfLostMachines(wallMillis));
            duties.add(new NameReleases(ledger)::due);
        }
        duties.add(0, () -> new ReviewPlan(ledger).due(removalsAtSync.equals(removals())));
        return duties.stream()
                .map(duty -> duty.get().map(Event.class::cast).toList())
                .filter(events -> !events.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private Stream<? extends Event> invitesOfLostMachines(long wallMillis) {
        List<? extends Event> due = recoveriesSearched == removalsAtSync.recoveries
                ? List.of()
                : OpenInvites.afterRecovery(ledger, wallMillis).toList();
        if (due.isEmpty()) {
            recoveriesSearched = removalsAtSync.recoveries;
        }
        return due.stream();
    }

    /** An heir takes over the offers of its predecessor. */
    private Stream<Event> inheritedOffers() {
        return ledger.record(self).flatMap(own -> own.terms().predecessor()).isEmpty()
                ? Stream.empty()
                : ledger.facts()
                        .histories()
                        .filter(offer -> self.equals(offer.slot().member())
                                && !offer.fields().isEmpty()
                                && !offer.newest().author().equals(self))
                        .flatMap(offer -> FactPlan.replacing(offer.slot(), offer.fields(), offer).stream());
    }

    /**
     * Only the issuer makes a newcomer an owner. If another did, a thief's newcomer would stay when the thief is
     * revoked. A role that an owner has set in the meantime stands.
     */
    private Stream<Event> keptPromises() {
        long head = ledger.feeds().headSequence(self);
        if (ledger.feeds().range(self, promisesReadAt + 1, head).stream()
                .anyMatch(entry -> entry.kind() == EventCodec.INVITE_TERMS || entry.kind() == EventCodec.TERMS_MET)) {
            promises = OwnerInvites.open(ledger, self);
        }
        promisesReadAt = head;
        for (OwnerInvites.Promise promise : promises) {
            for (NodeRecord record : ledger.records()) {
                if (promise.invite().equals(record.invite())
                        && ledger.withdrawal(promise.invite()).isEmpty()) {
                    NodeId node = record.id();
                    Event met = new TermsMet(
                            promise.terms().inviteKey(), node, promise.terms().replaces());
                    boolean promotes = promise.terms().owner()
                            && ledger.overruledBy(node).isEmpty()
                            && ledger.view().member(node).isPresent()
                            && ledger.rights().role(node).isEmpty()
                            && Limit.OWNERS.hasRoom(ledger);
                    int version = ledger.rights().history(node).nextVersion();
                    return promotes
                            ? Stream.of(met, new RoleSet(node, Role.OWNER, version, List.of(RoleSet.AT_ONCE)))
                            : Stream.of(met);
                }
            }
        }
        return Stream.empty();
    }

    /** Any owner does this, since the issuer may be gone. */
    private Stream<Event> confirmedSuccessors() {
        Replacements replacements = ledger.trust().replacements();
        return Stream.concat(
                replacements.unconfirmed().stream(),
                replacements.outrun().stream()
                        .filter(late -> !late.equals(self))
                        .flatMap(late ->
                                Revocation.upTo(ledger, late, ledger.feeds().headSequence(late)).stream()));
    }

    /** Whoever removed an owner may not have heard of the rules that this node had built on its rules. */
    private Stream<Event> rulesBuiltOnVoidOnes(long wallMillis) {
        // A recovery travels ahead of all other entries. A copy of rules that those replace would block the newer ones.
        // A demotion may overtake the text that it upholds, without which the earlier ones seem void.
        if (!removalsAtSync.equals(removals())) {
            return Stream.empty();
        }
        List<?> formerOwners = ledger.rights().appointed().stream()
                .filter(owner -> !ledger.rights().may(owner, Act.GOVERN))
                .map(owner -> List.of(
                        ledger.trust().fate(owner).end(), ledger.rights().role(owner)))
                .toList();
        if (formerOwners.isEmpty() || comparedRules.equals(List.of(formerOwners, ledger.rules()))) {
            return Stream.empty();
        }
        List<Event> events = new ReversalPlan(ledger, wallMillis).beside(self::equals);
        comparedRules = events.isEmpty() ? List.of(formerOwners, ledger.rules()) : List.of();
        return events.stream();
    }
}
