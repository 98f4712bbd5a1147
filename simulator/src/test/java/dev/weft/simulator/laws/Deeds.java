package dev.weft.simulator.laws;

import dev.weft.controlplane.Role;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.Event.AccessRules;
import dev.weft.controlplane.ledger.event.Event.Stated;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The oracle for law 3. It notes what users have asked for and what each machine had heard of by then, and never looks
 * at versions or at what an entry names. A decision that no later one knew of sets a bound on the outcome.
 */
final class Deeds {
    final List<Deed> all = new ArrayList<>();
    private final Map<NodeId, Knowledge> knowledge = new HashMap<>();
    /** For each node, those on whom its rights may rest: its inviter, and whoever has promoted it. */
    private final Map<NodeId, Set<NodeId>> patrons = new HashMap<>();

    /** The deeds that each machine has forgotten by a restore. */
    private final Map<NodeId, BitSet> forgotten = new HashMap<>();

    /** The deeds that a machine has surely heard of, and those that an interrupted sync may have told it of. */
    record Knowledge(BitSet sure, BitSet possible) {
        Knowledge copy() {
            return new Knowledge((BitSet) sure.clone(), (BitSet) possible.clone());
        }
    }

    /** What a user has asked for. */
    sealed interface Wish {}

    /** @param fields none for a removal */
    record Stating(Outcome.Slot slot, Map<String, String> fields) implements Wish {}

    /** @param rules permanent ones */
    record Ruling(Outcome.Rules rules) implements Wish {}

    /** @param isComplete whether there was room to uphold everything */
    record Setting(NodeId target, Role role, boolean isComplete) implements Wish {}

    record Ousting(NodeId target, boolean hasCut, boolean isRecovery) implements Wish {}

    record Withdrawing(Invite invite, Set<NodeId> staying) implements Wish {}

    static final class Deed {
        final int number;
        final NodeId signer;
        final Wish wish;
        final Knowledge knew;
        final List<Entry> entries;
        /** Whether one of the exceptions under "Where the laws end" applies, other than the loss of the right. */
        boolean isExcused;
        /** What an earlier run of its signer may have known. */
        final BitSet hadKnown = new BitSet();

        /** Whether a restore has taken the last copy of one of its entries. */
        boolean isLost;

        /** The others that have signed its outcome again. */
        final Set<NodeId> copiers = new HashSet<>();

        Deed(int number, NodeId signer, Wish wish, Knowledge knew, List<Entry> entries) {
            this.number = number;
            this.signer = signer;
            this.wish = wish;
            this.knew = knew;
            this.entries = entries;
        }

        boolean knew(Deed other) {
            return knew.sure().get(other.number);
        }

        @Override
        public String toString() {
            return "deed " + number + " of " + signer.shortText() + ", " + wish;
        }
    }

    Knowledge of(NodeId node) {
        return knowledge.computeIfAbsent(node, any -> new Knowledge(new BitSet(), new BitSet()));
    }

    Deed add(NodeId signer, Wish wish, List<Entry> entries) {
        Deed deed = new Deed(all.size(), signer, wish, of(signer).copy(), entries);
        all.add(deed);
        deed.hadKnown.or(forgotten.getOrDefault(signer, new BitSet()));
        of(signer).sure().set(deed.number);
        of(signer).possible().set(deed.number);

        if (wish instanceof Setting set && set.role() != Role.MEMBER) {
            dependsOn(set.target(), signer);
        }
        return deed;
    }

    void dependsOn(NodeId node, NodeId patron) {
        patrons.computeIfAbsent(node, any -> new HashSet<>()).add(patron);
    }

    /**
     * @param isRefused whether the node takes no such entry, because it lies beyond the cut of its author
     * @param isCopied whether a member has passed it on all the same
     */
    void heard(NodeId node, NodeId from, boolean isWhole, Predicate<Entry> isRefused, Predicate<Entry> isCopied) {
        of(node).possible().or(of(from).possible());
        if (isWhole) {
            of(from).sure().stream()
                    .mapToObj(all::get)
                    .filter(deed -> deed.entries.stream()
                            .filter(isRefused)
                            .allMatch(entry -> !(deed.wish instanceof Ousting) && isCopied.test(entry)))
                    .forEach(deed -> of(node).sure().set(deed.number));
        }
    }

    /** What only the lost disk held is gone with it. */
    void restored(NodeId node, Knowledge backup, Predicate<Entry> survives) {
        forgotten.computeIfAbsent(node, any -> new BitSet()).or(of(node).possible());
        knowledge.put(node, backup.copy());
        all.forEach(deed -> deed.isLost |=
                !backup.sure().get(deed.number) && !deed.entries.stream().allMatch(survives));
        excuse(deed -> deed.isLost);
    }

    /** The node has signed a statement or rules, which may take the place of those that it knows. */
    void signed(NodeId node, Event event) {
        all.stream()
                .filter(deed -> !deed.signer.equals(node) && of(node).possible().get(deed.number))
                .filter(deed -> isAbout(deed, event))
                .forEach(deed -> deed.copiers.add(node));
    }

    private static boolean isAbout(Deed deed, Event event) {
        return deed.wish instanceof Stating fact
                ? event instanceof Stated stated
                        && stated.key().equals(fact.slot().key())
                : deed.wish instanceof Ruling && event instanceof AccessRules;
    }

    void excuse(Predicate<Deed> which) {
        all.stream().filter(which).forEach(deed -> deed.isExcused = true);
    }

    /** The deeds that must hold once everybody has heard everything. */
    List<Deed> binding(Outcome end, Map<NodeId, NodeId> successors, Predicate<Deed> hasReachedAMember) {
        return all.stream()
                .filter(deed -> all.stream()
                        .noneMatch(later -> later.knew.possible().get(deed.number)
                                && isAboutTheSame(deed.wish, later.wish, successors)))
                .filter(deed -> !deed.isExcused
                        && end.standings().containsKey(deed.signer)
                        && !mayHaveLostItsRight(deed, hasReachedAMember.test(deed)))
                .toList();
    }

    private static boolean isAboutTheSame(Wish one, Wish other, Map<NodeId, NodeId> successors) {
        return (one instanceof Stating a
                        && other instanceof Stating b
                        && slot(a, successors).equals(slot(b, successors)))
                || (one instanceof Ruling c
                        && other instanceof Ruling d
                        && c.rules().author().equals(d.rules().author()))
                || (one instanceof Setting e
                        && other instanceof Setting f
                        && e.target().equals(f.target()));
    }

    static Outcome.Slot slot(Stating fact, Map<NodeId, NodeId> successors) {
        String key = fact.slot().key();
        for (Map.Entry<NodeId, NodeId> each : successors.entrySet()) {
            key = key.replace(each.getKey().toString(), each.getValue().toString());
        }
        NodeId member = fact.slot().member();
        return new Outcome.Slot(
                fact.slot().topic(), key, member == null ? null : successors.getOrDefault(member, member));
    }

    /**
     * Whether the signer or one of its patrons was removed by somebody who did not know of the deed, or by a recovery.
     *
     * @param outlastsALoss whether it has to hold even then, unless the removal was for a theft, or a backup has
     *     brought the key back to life after it had heard of it
     */
    private boolean mayHaveLostItsRight(Deed deed, boolean outlastsALoss) {
        if (deed.wish instanceof Ousting ousting && ousting.isRecovery()) {
            return false;
        }
        return removals(deed.signer)
                .filter(removal -> !outlastsALoss || isForTheft(removal) || deed.hadKnown.get(removal.number))
                .anyMatch(removal -> (!deed.knew(removal)
                                || mayMissARecovery(deed)
                                || isUndoneInVain(removal, deed)
                                || isRevived(removal, deed))
                        && !keeps(removal, deed));
    }

    private static boolean isForTheft(Deed removal) {
        return removal.wish instanceof Ousting ousting && ousting.hasCut();
    }

    /** Whether the node, or one on whom its rights rest, was taken for stolen. */
    boolean wasStolen(NodeId node) {
        return removals(node).anyMatch(Deeds::isForTheft);
    }

    /** Whether the remover was made an owner again by somebody who had not heard of the removal. */
    private boolean isRevived(Deed removal, Deed deed) {
        return all.stream()
                .anyMatch(other -> other.wish instanceof Setting promotion
                        && promotion.role() == Role.OWNER
                        && promotion.target().equals(removal.signer)
                        && !other.knew(removal)
                        && !removal.knew(other)
                        && !deed.knew(other));
    }

    /** Whether the promotion that gave the signer its right back has been lost with the disks that held it. */
    private boolean isUndoneInVain(Deed removal, Deed deed) {
        return removal.wish instanceof Setting demotion
                && all.stream()
                        .anyMatch(other -> other.isLost
                                && other.wish instanceof Setting promotion
                                && promotion.target().equals(demotion.target())
                                && other.knew(removal)
                                && deed.knew(other));
    }

    /**
     * A recovery gives a removal its force back, if it makes its signer the most senior or voids what had voided it.
     */
    private boolean mayMissARecovery(Deed deed) {
        return all.stream()
                .anyMatch(other -> other.wish instanceof Ousting ousting && ousting.isRecovery() && !deed.knew(other));
    }

    /** A removal that knew of the deed upholds it, or signs it again under the remover's name. */
    private boolean keeps(Deed removal, Deed deed) {
        if (!removal.knew(deed) || removal.isExcused) {
            return false;
        } else if (removal.wish instanceof Ousting ousting) {
            boolean isOwnFact = deed.wish instanceof Stating fact && fact.slot().member() != null;
            return !ousting.isRecovery()
                    && !isOwnFact
                    && removals(removal.signer).allMatch(other -> other == removal || removal.knew(other));
        }
        return ((Setting) removal.wish).isComplete();
    }

    /** The revocations and demotions of the node, of its patrons, of theirs, and so on. */
    private Stream<Deed> removals(NodeId node) {
        Set<NodeId> nodes = new HashSet<>(Set.of(node));
        while (nodes.addAll(nodes.stream()
                .flatMap(each -> patrons.getOrDefault(each, Set.of()).stream())
                .toList())) {
            // Until no patron is new.
        }
        return all.stream()
                .filter(deed -> (deed.wish instanceof Ousting ousting && nodes.contains(ousting.target()))
                        || (deed.wish instanceof Setting set
                                && set.role() != Role.OWNER
                                && nodes.contains(set.target())));
    }

    /** Whether the outcome allows nothing that the wish forbids. */
    static boolean respects(Outcome outcome, Wish wish, Ledger ledger) {
        if (wish instanceof Stating fact) {
            return Outcome.allowsNoMore(
                    outcome.facts().getOrDefault(slot(fact, ledger.view().successors()), Map.of()), fact.fields());
        } else if (wish instanceof Ruling ruling) {
            return outcome.rules().contains(ruling.rules())
                    || !(ruling.rules().text().contains("network")
                            || outcome.roles().containsKey(ruling.rules().author()));
        } else if (wish instanceof Setting set) {
            return outcome.roles().getOrDefault(set.target(), Role.MEMBER).compareTo(set.role()) <= 0;
        } else if (wish instanceof Ousting ousting) {
            return !outcome.roles().containsKey(ousting.target());
        }
        Withdrawing withdrawal = (Withdrawing) wish;
        return ledger.trust().invitees(withdrawal.invite().inviteKey()).stream()
                .allMatch(node -> withdrawal.staying().contains(node)
                        || !outcome.roles().containsKey(node)
                        || node.equals(ledger.self())
                        || ledger.rights().appointmentsOf(node).stream()
                                .anyMatch(entry -> entry.author()
                                        .equals(ledger.recoveryKeys().signer())));
    }
}
