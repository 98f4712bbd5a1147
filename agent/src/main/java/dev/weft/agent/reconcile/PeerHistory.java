package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.Plan;
import dev.weft.agent.kernel.Step;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.collection.LruMap;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The changes made to each member's WireGuard peer since the agent started, with their causes. */
public final class PeerHistory {
    static final int MAX_CHANGES = 8;
    static final int MAX_MEMBERS = 1_000;

    /**
     * One change.
     *
     * @param cause as in the log: an entry in the short form, {@code drift} or {@code local}
     * @param text a human-readable sentence that refers to the member as {@code it}
     */
    public record Change(Instant time, String cause, String text) {}

    private final Map<NodeId, Deque<Change>> changes = new LruMap<>(MAX_MEMBERS);

    /** The most recent changes, oldest first. */
    public synchronized List<Change> of(NodeId member) {
        Deque<Change> known = changes.get(member);
        return known == null ? List.of() : List.copyOf(known);
    }

    /** Records an applied plan. */
    synchronized void applied(
            Plan plan, Function<PublicKey32, Optional<NodeId>> owner, Function<Step, String> cause, Instant time) {
        Set<PublicKey32> removed =
                plan.only(Step.RemovePeer.class).map(Step.OfPeer::key).collect(Collectors.toSet());
        Set<PublicKey32> added =
                plan.only(Step.AddPeer.class).map(Step.OfPeer::key).collect(Collectors.toSet());
        plan.only(Step.OfPeer.class)
                .forEach(step -> text(step, removed.contains(step.key()), added.contains(step.key()))
                        .ifPresent(text -> owner.apply(step.key())
                                .ifPresent(member -> add(member, new Change(time, cause.apply(step), text)))));
    }

    private void add(NodeId member, Change change) {
        Deque<Change> known = changes.computeIfAbsent(member, same -> new ArrayDeque<>());
        known.add(change);
        if (known.size() > MAX_CHANGES) {
            known.remove();
        }
    }

    private static Optional<String> text(Step.OfPeer step, boolean isRemoved, boolean isAdded) {
        if (step instanceof Step.AddPeer add) {
            return Optional.of(
                    isRemoved
                            ? "this machine recreated its WireGuard peer, so that a handshake begins at once"
                            : "this machine added its WireGuard peer" + at(add.endpoint()));
        } else if (step instanceof Step.ChangePeer change) {
            return change.allowedIps().map(PeerHistory::addresses);
        }
        return isAdded ? Optional.empty() : Optional.of("this machine removed its WireGuard peer");
    }

    private static String at(Optional<Endpoint> endpoint) {
        return endpoint.map(where -> " at " + where).orElse("");
    }

    private static String addresses(SortedSet<IpPrefix> addresses) {
        return addresses.isEmpty()
                ? "this machine took all addresses from its WireGuard peer"
                : "this machine lets its WireGuard peer carry "
                        + addresses.stream()
                                .map(prefix -> prefix.address().getHostAddress())
                                .collect(Collectors.joining(", "));
    }
}
