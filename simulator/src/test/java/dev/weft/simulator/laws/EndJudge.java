package dev.weft.simulator.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.RoleSet;
import dev.weft.controlplane.ledger.inquiry.Conflicts;
import dev.weft.controlplane.ledger.trust.Rights;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Judges the end of a {@link Walk}: the members agree, every closing has held, and the owners know the conflicts. */
final class EndJudge {
    private final World world;
    private final Deeds deeds;
    private final List<Machine> running;
    private final Set<String> oldKeys;
    private final long lastLongWait;

    /**
     * @param oldKeys of the facts that an agent before version 0.5 has stated, which law 3 does not bind
     * @param lastLongWait the time before which a conflict is too old to be reported
     */
    EndJudge(World world, List<Machine> running, Set<String> oldKeys, long lastLongWait) {
        this.world = world;
        this.deeds = world.deeds;
        this.running = running;
        this.oldKeys = oldKeys;
        this.lastLongWait = lastLongWait;
    }

    void check(Function<List<Machine>, Machine> chooseWitness) {
        // By rule 12, a machine may be a member in its own eyes alone.
        List<Machine> members = running.stream()
                .filter(machine -> world.reference(machine.ledger.feeds().held(), new NodeId(0, 0))
                        .roles()
                        .containsKey(machine.id))
                .toList();
        if (members.isEmpty() || members.stream().anyMatch(world::isOverfull)) {
            world.count(Walk.NOT_JUDGED);
            return;
        }

        Machine witness = chooseWitness.apply(members);
        Outcome end = world.checkAgainstReference(witness);
        world.checkShuffled(witness);
        world.checkNewcomer(witness);
        for (Machine machine : members) {
            assertThat(Outcome.of(machine.ledger).inForce().differencesFrom(end.inForce()))
                    .as("law 1: where %s differs from %s after both have heard everything", machine, witness)
                    .isEmpty();
        }
        end.standings()
                .forEach((node, standing) -> assertThat(standing != Outcome.Standing.REVOKED
                                || !world.revocationsOf(node).isEmpty())
                        .as("law 4: %s is out although nobody has revoked it", node.shortText())
                        .isTrue());
        members.forEach(member -> checkClosings(member, members, end));
        running.stream()
                .filter(Machine::isOwner)
                .findFirst()
                .ifPresent(owner -> checkConflicts(
                        owner,
                        deeds.binding(end, witness.ledger.view().successors(), any -> false).stream()
                                .filter(deed -> end.owners().contains(deed.signer))
                                .toList(),
                        end));
    }

    private void checkClosings(Machine witness, List<Machine> members, Outcome end) {
        deeds.excuse(deed -> deed.wish instanceof Deeds.Stating fact
                && oldKeys.contains(fact.slot().key()));
        deeds.excuse(deed -> deed.copiers.stream().anyMatch(deeds::wasStolen));

        Rights rights = witness.ledger.rights();

        List<Deeds.Deed> binding = deeds.binding(
                end,
                witness.ledger.view().successors(),
                deed -> !removesOwner(deed.wish, rights)
                        // An offer gives no access without an approval, and its member could repeat it at any time.
                        && !(deed.wish instanceof Deeds.Stating fact
                                && fact.slot().member() != null)
                        && !followsItsSignersRemoval(deed, witness)
                        && members.stream()
                                .filter(member -> member == witness || !world.isFull(member))
                                .anyMatch(member -> canProve(member, deed)));
        Outcome enforced = Outcome.enforcedBy(witness.ledger);
        for (Deeds.Deed deed : binding) {
            if (deed.wish instanceof Deeds.Ousting ousting && ousting.target().equals(witness.id)) {
                // What a machine thinks of itself gives it no tunnel.
                continue;
            }
            world.count("decisions that had to hold");
            assertThat(Deeds.respects(enforced, deed.wish, witness.ledger))
                    .as("law 3: %s has not held on %s", deed, witness)
                    .isTrue();
        }
    }

    /** Without the entry that gave its signer a role, a deed cannot be told from one that any member has made up. */
    private boolean canProve(Machine member, Deeds.Deed deed) {
        FeedSet feeds = member.ledger.feeds();
        return deed.entries.stream().allMatch(entry -> feeds.holds(entry) && !world.isLate(member, entry))
                && (member.ledger.rights().wasOwner(deed.signer)
                        || !(deed.wish instanceof Deeds.Stating
                                || deed.wish instanceof Deeds.Ruling
                                || deed.wish instanceof Deeds.Setting)
                        || feeds.held().stream()
                                .anyMatch(entry -> world.event(entry) instanceof RoleSet set
                                        && set.role() == Role.OWNER
                                        && set.target().equals(deed.signer)));
    }

    /**
     * Once every member has confirmed a removal, only one that a restore has set back still listens to that machine.
     */
    private boolean followsItsSignersRemoval(Deeds.Deed deed, Machine witness) {
        return witness.ledger.feeds().entries().stream()
                .filter(entry -> world.event(entry) instanceof Event.Review review
                        && review.target().equals(deed.signer)
                        && review.step() == Event.Review.Step.CONFIRMED)
                .map(Entry::time)
                .max(Long::compare)
                .filter(confirmed -> deed.entries.stream().anyMatch(entry -> entry.time() > confirmed))
                .isPresent();
    }

    /** A recovery does not count, as it has no limit. */
    private static boolean removesOwner(Deeds.Wish wish, Rights rights) {
        return (wish instanceof Deeds.Ousting ousting && !ousting.isRecovery() && rights.wasOwner(ousting.target()))
                || (wish instanceof Deeds.Setting set && set.role() != Role.OWNER && rights.wasOwner(set.target()));
    }

    /** Law 3: the owners hear of a recent edit that a closing has beaten. */
    private void checkConflicts(Machine owner, List<Deeds.Deed> binding, Outcome end) {
        List<String> told = Conflicts.of(owner.ledger, world.now());
        Map<NodeId, NodeId> successors = owner.ledger.view().successors();
        for (Deeds.Deed deed : binding) {
            String subject = null;
            if (deed.wish instanceof Deeds.Stating fact
                    && fact.slot().member() == null
                    && !isReplaced(deed)
                    && !fact.fields().equals(end.facts().getOrDefault(Deeds.slot(fact, successors), Map.of()))
                    && binding.stream()
                            .anyMatch(other -> other.wish instanceof Deeds.Stating rival
                                    && rival.slot().equals(fact.slot())
                                    && !Outcome.allowsNoMore(fact.fields(), rival.fields()))) {
                subject = fact.slot().key().substring(fact.slot().key().indexOf(' ') + 1);
            } else if (deed.wish instanceof Deeds.Setting set
                    && end.roles().containsKey(set.target())
                    && binding.stream()
                            .anyMatch(other -> other.wish instanceof Deeds.Setting rival
                                    && rival.target().equals(set.target())
                                    && rival.role().compareTo(set.role()) < 0
                                    && version(other) <= version(deed))) {
                subject = "the lesser role holds";
            }
            if (subject != null
                    && deed.entries.stream().anyMatch(entry -> HybridTime.wallMillis(entry.time()) >= lastLongWait)) {
                String word = subject;
                world.count("conflicts that had to be reported");
                assertThat(told)
                        .as("law 3: what %s is told of the beaten %s", owner, deed)
                        .anyMatch(line -> line.contains(word));
            }
        }
    }

    /** A revocation removes facts too, and has shown that in its preview. */
    private boolean isReplaced(Deeds.Deed edit) {
        return deeds.all.stream()
                .filter(deed -> deed.wish instanceof Deeds.Ousting)
                .flatMap(deed -> deed.entries.stream())
                .anyMatch(entry -> world.event(entry) instanceof Event.Superseding naming
                        && !naming.isMerge()
                        && edit.entries.stream().map(Entry::shortHash).anyMatch(naming.replaced()::contains));
    }

    /** The version of a change of role, which is the last entry of its deed. An heir's deed has no entry. */
    private int version(Deeds.Deed deed) {
        return !deed.entries.isEmpty() && world.event(deed.entries.get(deed.entries.size() - 1)) instanceof RoleSet set
                ? set.version()
                : 0;
    }
}
