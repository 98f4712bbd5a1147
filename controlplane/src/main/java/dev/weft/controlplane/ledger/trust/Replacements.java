package dev.weft.controlplane.ledger.trust;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.event.Event.TermsMet;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.trust.Trust.Admitted;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which members have taken the place of which others: their name, addresses, tags and place in the rules.
 *
 * <p>An invite that names a predecessor takes effect with the admission, so no member sees the newcomer without its
 * restrictions. An owner's {@link TermsMet} then ties the place to that one machine, because whoever finds a used token
 * can sign an admission that seems to be earlier. The invites of version 0.3 name nobody, and have only that entry.
 */
public final class Replacements {
    private final Trust trust;
    private final Map<NodeId, NodeId> successors = new HashMap<>();
    private final Map<NodeId, NodeId> predecessors = new HashMap<>();

    /** The machine that an owner has named for each invite. */
    private final Map<PublicKey32, NodeId> confirmed = new HashMap<>();

    /** The newcomers whose invite names a predecessor, each with that member, in the order of their admissions. */
    private final Map<Admitted, NodeId> claims = new LinkedHashMap<>();

    /**
     * Works out the replacements. A member is replaced once, and replaces one; the earliest entry decides.
     *
     * @param decisions the entries of owners that say so
     * @param newcomers those whose invite names a predecessor
     */
    Replacements(Collection<Entry> decisions, Collection<Admitted> newcomers, Trust trust) {
        this.trust = trust;
        Predicate<NodeId> isOut = node -> trust.overruledBy(node).isPresent();
        for (Entry entry : decisions.stream()
                .sorted(Comparator.comparingLong(Entry::time).thenComparingLong(Entry::shortHash))
                .toList()) {
            if (EventCodec.decode(entry) instanceof TermsMet met && met.replaces() != null) {
                confirmed.putIfAbsent(met.inviteKey(), met.invitee());
                if (trust.isListed(met.replaces()) && isOut.test(met.replaces())) {
                    link(met.replaces(), met.invitee());
                }
            }
        }
        newcomers.stream()
                .sorted(Comparator.comparingLong(Admitted::time).thenComparing(Admitted::node))
                .forEach(newcomer ->
                        claims.put(newcomer, newcomer.terms().predecessor().orElseThrow()));
        claims.forEach((newcomer, old) -> {
            // Not every member holds the admission of a void one, so only what an owner has signed frees its place.
            NodeId named = confirmed.get(inviteKey(newcomer));
            boolean isFree = trust.isListed(old)
                    ? isOut.test(old)
                    : named != null
                            || trust.isRevokedByOwner(old)
                            || trust.tombstones().of(old).isPresent();
            if (isFree && (named == null || named.equals(newcomer.node()))) {
                link(old, newcomer.node());
            }
        });
    }

    private static PublicKey32 inviteKey(Admitted newcomer) {
        return Objects.requireNonNull(newcomer.invite()).inviteKey();
    }

    private void link(NodeId old, NodeId heir) {
        if (trust.isListed(heir)
                && !successors.containsKey(old)
                && !predecessors.containsKey(heir)
                && !follow(predecessors, old).equals(heir)) {
            successors.put(old, heir);
            predecessors.put(heir, old);
        }
    }

    /** For each replaced member, the machine that now has its place. */
    public Map<NodeId, NodeId> successors() {
        return ends(successors);
    }

    /** Like {@link #successors}, without the replacements of version 0.3: an upgrade must not open their routes. */
    Map<NodeId, NodeId> heirs() {
        Map<NodeId, NodeId> steps = new HashMap<>();
        claims.forEach((newcomer, old) -> {
            if (hasPlace(newcomer)) {
                steps.put(old, newcomer.node());
            }
        });
        return ends(steps);
    }

    private static Map<NodeId, NodeId> ends(Map<NodeId, NodeId> steps) {
        return steps.keySet().stream().collect(Collectors.toMap(old -> old, old -> follow(steps, old)));
    }

    private boolean hasPlace(Admitted newcomer) {
        return Objects.equals(predecessors.get(newcomer.node()), claims.get(newcomer));
    }

    /** What an owner still has to sign for the newcomers that have their place. */
    public List<TermsMet> unconfirmed() {
        return claims.keySet().stream()
                .filter(newcomer -> hasPlace(newcomer) && !confirmed.containsKey(inviteKey(newcomer)))
                .map(newcomer -> new TermsMet(inviteKey(newcomer), newcomer.node(), claims.get(newcomer)))
                .toList();
    }

    /** The newcomers that are neither in their place nor out, although an owner has given it to another machine. */
    public List<NodeId> outrun() {
        return waiting()
                .filter(newcomer -> confirmed.containsValue(successors.get(claims.get(newcomer)))
                        || !confirmed
                                .getOrDefault(inviteKey(newcomer), newcomer.node())
                                .equals(newcomer.node()))
                .map(Admitted::node)
                .toList();
    }

    private Stream<Admitted> waiting() {
        return claims.keySet().stream().filter(newcomer -> !hasPlace(newcomer) && trust.isMember(newcomer.node()));
    }

    private static NodeId follow(Map<NodeId, NodeId> steps, NodeId from) {
        NodeId at = from;
        for (NodeId next = steps.get(at); next != null; next = steps.get(at)) {
            at = next;
        }
        return at;
    }

    /** The rules with the id of each replaced member exchanged for that of the machine now in its place. */
    public SignedRules inRules(SignedRules rules) {
        String text = inText(rules.text(), successors());
        return new SignedRules(
                rules.author(), rules.entry(), rules.since(), rules.trialMillis(), text, rules.concurrent());
    }

    /** The same for any text. */
    public static String inText(String text, Map<NodeId, NodeId> successors) {
        String changed = text;
        for (Map.Entry<NodeId, NodeId> each : successors.entrySet()) {
            changed = changed.replace(each.getKey().toString(), each.getValue().toString());
        }
        return changed;
    }

    /**
     * The members, each successor in its predecessor's place. The two exchange addresses, so that nobody else's move.
     * The successor is bound by the rules that bound its predecessor. A newcomer whose place is not free is left out,
     * so it gets no tunnel.
     */
    public List<Member> inMembers(List<Member> members, NodeId self) {
        if (successors.isEmpty() && claims.isEmpty()) {
            return members;
        }
        Map<NodeId, Member> byId = members.stream().collect(Collectors.toMap(Member::id, member -> member));
        Set<NodeId> waiting =
                waiting().map(Admitted::node).filter(id -> !id.equals(self)).collect(Collectors.toSet());
        return members.stream()
                .filter(member -> !waiting.contains(member.id()))
                .map(member -> {
                    Member first = original(member, byId);
                    Member next = byId.get(successors.get(member.id()));
                    if (next != null) {
                        return placed(member, first, next, member.inviter());
                    }
                    return first.id().equals(member.id())
                            ? member
                            : placed(member, first, first, first.inviter() == null ? first.id() : first.inviter());
                })
                .toList();
    }

    /** The first machine in the member's place that is still known. */
    private Member original(Member member, Map<NodeId, Member> byId) {
        Member earlier = byId.get(predecessors.get(member.id()));
        return earlier == null ? member : original(earlier, byId);
    }

    private static Member placed(Member member, Member original, Member addressesOf, @Nullable NodeId inviter) {
        return new Member(
                member.id(),
                original.name(),
                member.status(),
                member.incarnation(),
                member.since(),
                member.cause(),
                member.admin(),
                addressesOf.meshIp4(),
                addressesOf.meshIp6(),
                member.wireguardKey(),
                member.endpoints(),
                member.controlEndpoints(),
                member.services(),
                member.forked(),
                inviter,
                new JoinTerms(original.terms().tags(), member.terms().ephemeralSeconds()));
    }
}
