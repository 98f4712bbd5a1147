package dev.weft.controlplane.ledger.plan;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.FeatureLevel;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.trust.FactHistory;
import dev.weft.controlplane.ledger.trust.PublishedFacts.Slot;
import dev.weft.controlplane.rules.VacatedNames;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Works out which of the {@link VacatedNames} an owner lets members have without being asked. */
record NameReleases(Ledger ledger) {
    /** So that they leave room for the facts that people state. Beyond this, an owner has to free a further name. */
    private static final int MAX_NAMES = 250;

    private static final int MAX_AT_ONCE = 50;

    /** A program that embeds the library announces no level, and writes no names. */
    Stream<Event> due() {
        View view = ledger.view();
        if (view.member(ledger.self()).filter(self -> !isOfEarlierVersion(self)).isEmpty()) {
            return Stream.empty();
        }
        VacatedNames now = VacatedNames.in(view);
        List<String> stated =
                view.facts().of(VacatedNames.TOPIC).stream().map(Fact::key).toList();
        Stream<List<Event>> due = releases(
                now,
                member -> (stated.size() < MAX_NAMES || stated.contains(member.name()))
                        && wasInvitedUnderItsName(member));
        if (!now.coverAllVersions()
                && view.members().stream().anyMatch(member -> member.hasAnnounced() && isOfEarlierVersion(member))) {
            // Whoever has such a name at the upgrade keeps it.
            due = Stream.of(
                            due,
                            releases(VacatedNames.ofAllVersions(view), member -> !now.isClaimant(member)),
                            Stream.of(stating(VacatedNames.ALL, NodeId.NOBODY)))
                    .flatMap(some -> some);
        }
        List<Event> events = due.filter(some -> !some.isEmpty())
                .limit(MAX_AT_ONCE)
                .flatMap(List::stream)
                .toList();
        return events.isEmpty() || !hasRoom() ? Stream.empty() : events.stream();
    }

    private static boolean isOfEarlierVersion(Member member) {
        return FeatureLevel.of(member) < FeatureLevel.RESERVED_NAMES;
    }

    private boolean hasRoom() {
        return Limit.OWNERS_FACTS.hasRoom(ledger) && Limit.ENTRIES.hasRoom(ledger);
    }

    /** Between several that claim one name, only a person can choose. */
    private Stream<List<Event>> releases(VacatedNames names, Predicate<Member> isEntitled) {
        return ledger.view().members().stream()
                .filter(member -> names.isClaimant(member)
                        && isEntitled.test(member)
                        && names.called(member.name()).size() == 1)
                .map(member -> stating(member.name(), member.id()));
    }

    /** Nothing if this node has said so already, in vain. */
    private List<Event> stating(String key, NodeId value) {
        Slot slot = new Slot(VacatedNames.TOPIC.name(), key, null);
        FactHistory history = ledger.facts().history(slot);
        Map<String, String> fields = VacatedNames.TOPIC.writer().apply(value);
        return history.heads().stream()
                        .anyMatch(head -> head.author().equals(ledger.self())
                                && head.stated().fields().equals(fields))
                ? List.of()
                : FactPlan.replacing(slot, fields, history);
    }

    /**
     * As a reinstalled machine is. A shared invite would let any member leave and return under another name, and so
     * would one that an admin has issued before it left. Only an unbroken feed shows that there was no other name.
     */
    private boolean wasInvitedUnderItsName(Member member) {
        Invite invite = ledger.record(member.id()).map(NodeRecord::invite).orElse(null);
        if (invite != null
                && (invite.uses() > 1
                        || ledger.view().holderOf(invite.inviterId()).isEmpty())) {
            return false;
        }
        List<Entry> feed = ledger.feeds().range(member.id(), 1, Long.MAX_VALUE);
        return IntStream.range(1, feed.size()).allMatch(at -> feed.get(at).follows(feed.get(at - 1)))
                && EventCodec.all(feed, Event.Announced.class)
                        .allMatch(announced -> announced.name().equals(member.name()));
    }
}
