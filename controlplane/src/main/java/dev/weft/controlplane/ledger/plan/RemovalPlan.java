package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.inquiry.Aftermath;
import dev.weft.controlplane.ledger.inquiry.Invites;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.rules.KnownNames;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import dev.weft.controlplane.rules.Tags;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The machines, guests and open invites that go when a user names some members, guests and tags. A preview and the
 * removal itself both use it, so they cannot differ.
 *
 * @param changes what to sign; the invites close first, so that no removed machine can return with one
 * @param notes what stays although the user may expect it to go
 */
public record RemovalPlan(
        List<Member> members, List<Guest> guests, List<String> invites, List<TrustChange> changes, List<String> notes) {
    /** Of the names in a request, and of the members that they select. */
    private static final int MAX_MEMBERS = 1_000;

    private static final int MAX_NOTED_INVITES = 10;

    /** Whether a word stands for all that have a tag. */
    public static boolean isTag(String word) {
        return word.strip().toLowerCase(Locale.ROOT).startsWith("tag:");
    }

    /** Works out a removal. Whether this machine has the right to each part shows in a {@link Rehearsal}. */
    public static RemovalPlan of(List<String> words, NodeId self, LedgerCopy ledger, Rulebook rulebook, Instant now) {
        if (words.isEmpty() || words.size() > MAX_MEMBERS) {
            throw new RequestException(
                    "names", "name 1 to " + MAX_MEMBERS + " members, guests or tags, such as tag:bob");
        }
        Selection selection = new Selection(self, ledger, rulebook, now);
        words.stream().distinct().forEach(word -> selection.add(RequestException.required("names", word)));
        return selection.removal();
    }

    /** The same with the invites left open. */
    public RemovalPlan keepingInvites() {
        return new RemovalPlan(
                members,
                guests,
                List.of(),
                changes.stream()
                        .filter(change -> !(change instanceof TrustChange.Withdraw))
                        .toList(),
                notes);
    }

    /**
     * Refuses to remove more than a user has agreed to.
     *
     * @param shown the ids of a preview's changes
     */
    public void requireWithin(Collection<String> shown) {
        Stream<String> ids = members.stream()
                .filter(MemberNames::isCurrent)
                .map(member -> member.id().toString());
        if (!Stream.of(ids, guests.stream().map(Guest::name), invites.stream())
                .flatMap(some -> some)
                .allMatch(shown::contains)) {
            throw new ControlPlaneException(
                    "the network has changed, and this would remove more than the preview showed, so nothing was signed: try again");
        }
    }

    private static final class Selection {
        private final NodeId self;
        private final LedgerCopy ledger;
        private final View view;
        private final Rulebook rulebook;
        private final KnownNames known;
        private final MemberNames names;
        private final Map<NodeId, List<String>> held = new HashMap<>();
        private final List<Invites.Item> open;

        private final Set<String> tags = new TreeSet<>();
        private final Set<NodeId> removed = new LinkedHashSet<>();

        /** Former members too: their invites may still be open, and a successor would inherit their tags. */
        private final Set<NodeId> holders = new HashSet<>();

        Selection(NodeId self, LedgerCopy ledger, Rulebook rulebook, Instant now) {
            this.self = self;
            this.ledger = ledger;
            this.view = ledger.view();
            this.rulebook = rulebook;
            this.known = KnownNames.in(view);
            this.names = new MemberNames(view);
            // What a trial hides returns when it lapses.
            Stream.of(rulebook, RulesInForce.lasting(view))
                    .forEach(rules -> rules.tags()
                            .forEach((holder, its) -> held.computeIfAbsent(holder, same -> new ArrayList<>())
                                    .addAll(its)));
            this.open = Invites.open(ledger, now).toList();
        }

        void add(String word) {
            if (!isTag(word)) {
                removed.add(((KnownNames.Identified) known.find(word, KnownNames.Identified.class::isInstance)).id());
                return;
            }
            String tag = RequestException.checked("names", () -> tag(word));
            if (has(self, tag)) {
                throw new ControlPlaneException(
                        "this machine has tag:" + tag
                                + ", and cannot revoke itself: run this on an owner without that tag, or first take it away with 'weft tag set'");
            }
            tags.add(tag);
            List<NodeId> tagged = held.keySet().stream()
                    .filter(holder -> has(holder, tag))
                    .sorted(Comparator.comparing(names::label))
                    .toList();
            holders.addAll(tagged);
            tagged.stream()
                    .filter(holder -> rulebook.isMember(holder) || keepsItsKey(holder))
                    .forEach(removed::add);
        }

        /** A backup of a machine that has left can still sign. */
        private boolean keepsItsKey(NodeId holder) {
            return view.owners().contains(self)
                    && view.member(holder)
                            .filter(member -> member.status() == MemberStatus.LEFT
                                    && !member.terms().isEphemeral())
                            .isPresent();
        }

        private String tag(String word) {
            List<String> tag = Tags.parse(List.of(word));
            TreeSet<String> all = new TreeSet<>(Tags.inRules(view));
            held.values().forEach(all::addAll);
            open.forEach(item -> all.addAll(item.tags()));
            Tags.requireKnown(tag, all, unknown -> "nobody has it; 'weft tag' lists who has which");
            return tag.get(0);
        }

        private boolean has(NodeId node, String tag) {
            return held.getOrDefault(node, List.of()).contains(tag);
        }

        private boolean closes(Invites.Item item) {
            NodeId issuer = item.invite().inviterId();
            return removed.contains(issuer)
                    || holders.contains(issuer)
                    || holders.contains(item.replaces())
                    || !Collections.disjoint(item.tags(), tags);
        }

        RemovalPlan removal() {
            List<Member> members =
                    removed.stream().flatMap(id -> view.member(id).stream()).toList();
            List<Guest> guests = Guest.all(view)
                    .filter(guest -> removed.contains(guest.id()))
                    .toList();
            List<Invites.Item> closed = open.stream().filter(this::closes).toList();
            List<String> invites =
                    closed.stream().map(item -> item.invite().name()).distinct().toList();
            List<String> notes = notes(members);
            if (removed.isEmpty() && invites.isEmpty()) {
                throw new ControlPlaneException("there is nothing to remove: " + String.join("; ", notes));
            } else if (members.size() > MAX_MEMBERS) {
                throw new RequestException(
                        "names", "at most " + MAX_MEMBERS + " members can be revoked at once: name some of them first");
            } else if (!guests.isEmpty() && !view.owners().contains(self)) {
                throw new ControlPlaneException("only an owner can remove the guest "
                        + guests.get(0).name() + ", so nothing was signed; 'weft role' lists the owners");
            }
            List<TrustChange> changes = new ArrayList<>();
            invites.forEach(invite -> changes.add(new TrustChange.Withdraw(invite)));
            changes.addAll(GuestPlan.removals(guests, self, view));
            members.forEach(member -> changes.add(new TrustChange.Revoke(member.id())));
            if (view.owners().contains(self)) {
                // The place of a machine that is out already has just lost its invite, and is to stay empty.
                closed.stream()
                        .flatMap(item -> Stream.ofNullable(item.replaces()))
                        .filter(place -> holders.contains(place) && !removed.contains(place))
                        .forEach(place -> changes.add(new TrustChange.Revoke(place)));
                tags.forEach(tag -> changes.add(new TrustChange.BanTag(tag)));
            }
            return new RemovalPlan(members, guests, invites, changes, notes);
        }

        private List<String> notes(List<Member> members) {
            List<String> notes = new ArrayList<>();
            tags.forEach(tag -> note(tag).ifPresent(notes::add));
            open.stream()
                    .filter(item -> !closes(item) && !Collections.disjoint(item.joined(), removed))
                    .limit(MAX_NOTED_INVITES)
                    .map(item -> item.invite().name())
                    .forEach(name -> notes.add("the invite " + name
                            + " stays open, and a revoked machine that joined with it could use it again; to close it: weft invite withdraw "
                            + name));
            names.list(member -> removed.contains(member.inviter())
                            && !removed.contains(member.id())
                            && view.member(member.id()).isPresent())
                    .ifPresent(invited -> notes.add("the members that these machines invited stay: " + invited));
            Stream<Guest> staying = Guest.all(view).filter(guest -> !removed.contains(guest.id()));
            Aftermath.guestsOf(removed, ledger, staying).ifPresent(notes::add);
            members.stream()
                    .map(Member::id)
                    .filter(view.owners()::contains)
                    .forEach(owner -> notes.add("if the owner " + names.label(owner)
                            + " is in the wrong hands, 'weft recover' keeps its key from undoing this"));
            return notes;
        }

        /** A revocation is for good, so a tag on which the owners disagree selects nobody. */
        private Optional<String> note(String tag) {
            Set<NodeId> disputed = rulebook.ruleSets().stream()
                    .filter(rulebook::isOfNetwork)
                    .flatMap(version -> Stream.ofNullable(version.file().tags().get(tag)))
                    .flatMap(Set::stream)
                    .filter(holder -> !removed.contains(holder))
                    .collect(Collectors.toSet());
            return names.list(member -> disputed.contains(member.id()))
                    .map(list -> "the rules have several versions, and only some give tag:" + tag
                            + " to these, which stay unless you name them: " + list)
                    .or(() -> removed.stream().anyMatch(node -> has(node, tag))
                            ? Optional.empty()
                            : Optional.of("no member or guest has tag:" + tag));
        }
    }
}
