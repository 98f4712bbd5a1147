package dev.weft.controlplane.ledger;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event.Accusation;
import dev.weft.controlplane.ledger.event.Event.Dead;
import dev.weft.controlplane.ledger.event.Event.Incarnation;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The accusations of one kind against one node. Keeps each accuser's first accusations against every incarnation that
 * may still become the newest. An accusation that arrives before the entry it targets waits here.
 */
public final class Accusations {
    /**
     * Maximum incarnations of one node that an accuser may accuse before any of them is known here. The newest are
     * kept.
     */
    static final int MAX_LIVES = 64;

    /**
     * Maximum accusations kept per accuser and incarnation. A cloned accuser may repeat an accusation on every branch
     * of its feed, and a verdict rests on the accusation from its own branch.
     */
    static final int MAX_CHARGES = 1 + FeedSet.MAX_BRANCHES;

    static final Comparator<Charge> EARLIEST =
            Comparator.comparingLong((Charge charge) -> charge.entry().time()).thenComparing(Charge::ref);

    /** Sorts one accuser's accusations earliest first, regardless of arrival order. */
    private static final Comparator<Charge> FIRST = Comparator.comparing(Charge::ref)
            .thenComparing(charge -> charge.entry().shortHash(), Long::compareUnsigned);

    /** A forked node may have two incarnations with the same number. */
    private static final Comparator<Incarnation> OLDEST =
            Comparator.comparingLong(Incarnation::sequence).thenComparingLong(Incarnation::shortHash);

    private final TreeMap<NodeId, TreeMap<Incarnation, NavigableSet<Charge>>> byAccuser = new TreeMap<>();

    /** An accusation and the entry that contains it. */
    public record Charge(Entry entry, Accusation accusation) {
        public EntryRef ref() {
            return entry.ref();
        }

        public NodeId accuser() {
            return entry.author();
        }
    }

    void add(Charge charge, long newestLife) {
        if (charge.accusation().target().sequence() < newestLife) {
            return;
        }
        TreeMap<Incarnation, NavigableSet<Charge>> lives =
                byAccuser.computeIfAbsent(charge.accuser(), accuser -> new TreeMap<>(OLDEST));
        NavigableSet<Charge> charges =
                lives.computeIfAbsent(charge.accusation().target(), life -> new TreeSet<>(FIRST));
        charges.add(charge);
        if (charges.size() > MAX_CHARGES) {
            charges.pollLast();
        }
        if (lives.size() > MAX_LIVES) {
            // Keep the newest, whether the node's own entries are read before or after these.
            lives.pollFirstEntry();
        }
    }

    /** Drops the accusations against earlier incarnations once the node has a new one. */
    void settle(long newestLife) {
        byAccuser.values().forEach(lives -> lives.keySet().removeIf(life -> life.sequence() < newestLife));
        byAccuser.values().removeIf(TreeMap::isEmpty);
    }

    /** Drops all accusations by these accusers. */
    void forget(Set<NodeId> accusers) {
        byAccuser.keySet().removeIf(accusers::contains);
    }

    boolean isEmpty() {
        return byAccuser.isEmpty();
    }

    /** Each accuser's first accusation against the incarnation. */
    Stream<Charge> against(Incarnation life) {
        return charges(life).map(NavigableSet::first);
    }

    Stream<Charge> allAgainst(Incarnation life) {
        return charges(life).flatMap(NavigableSet::stream);
    }

    private Stream<NavigableSet<Charge>> charges(Incarnation life) {
        return byAccuser.values().stream().flatMap(lives -> Stream.ofNullable(lives.get(life)));
    }

    /** The given accuser's first accusation against the incarnation. */
    Optional<Charge> against(Incarnation life, NodeId accuser) {
        return allAgainst(life, accuser).findFirst();
    }

    /**
     * Whether the verdict cites one of these suspicions by its own author. Only then does it count, so that no node
     * judges by hearsay alone. It need not cite the first: a node that rechecks an incarnation suspects it again.
     */
    boolean support(Charge verdict) {
        return verdict.accusation() instanceof Dead dead
                && allAgainst(dead.target(), verdict.accuser())
                        .anyMatch(own -> dead.suspicions().contains(own.ref()));
    }

    private Stream<Charge> allAgainst(Incarnation life, NodeId accuser) {
        return Optional.ofNullable(byAccuser.get(accuser)).map(lives -> lives.get(life)).stream()
                .flatMap(NavigableSet::stream);
    }
}
