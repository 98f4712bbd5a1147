package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.NodeRecord;
import dev.weft.controlplane.ledger.event.EntryText;
import dev.weft.controlplane.ledger.event.Event.Stated;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.trust.Act;
import dev.weft.controlplane.ledger.trust.FactHistory;
import dev.weft.controlplane.ledger.trust.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells owners where decisions that did not know of each other have met, and what came of it. */
public final class Conflicts {
    /** No command is needed if the stricter outcome is right, so a conflict is reported only for this long. */
    public static final Duration REPORTED_FOR = Duration.ofDays(7);

    private static final int MAX_REPORTED = 20;

    private Conflicts() {}

    /** A sentence for each recent conflict; an admin hears only of what its own revocations have lifted. */
    public static List<String> of(Ledger ledger, long wallMillis) {

        Instant since = Instant.ofEpochMilli(wallMillis).minus(REPORTED_FOR);
        Predicate<Entry> isRecent = entry -> ledger.times().at(entry).isAfter(since);
        Function<NodeId, String> names = ledger::nameOf;
        Stream<String> lifted = LiftedClosings.of(ledger, isRecent, names);
        if (!ledger.rights().may(ledger.self(), Act.GOVERN)) {
            return lifted.limit(MAX_REPORTED).toList();
        }
        Stream<String> roles = ledger.rights().conflicts().stream()
                .filter(conflict -> isRecent.test(conflict.demotion().entry())
                        || isRecent.test(conflict.promotion().entry()))
                .map(conflict -> deed(conflict.demotion().entry(), names) + " while "
                        + deed(conflict.promotion().entry(), names)
                        + "; the lesser role holds, and 'weft role set' changes it");
        Stream<String> facts = ledger.facts()
                .histories()
                .filter(history ->
                        history.slot().member() == null && !Ban.isAbout(history.slot()) && history.isConflict())
                .filter(history ->
                        history.heads().stream().map(Statement::entry).anyMatch(isRecent))
                .map(Conflicts::describe);
        Stream<String> bans = Ban.standing(ledger).entrySet().stream()
                .flatMap(ban -> ban.getKey().conflicts(ledger, ban.getValue(), isRecent, names));
        Stream<String> departures = ledger.records().stream()
                .filter(record -> record.status().isGone() && ledger.trust().wasAdmin(record.id()))
                .flatMap(record -> Departure.of(ledger, record.id()).stream()
                        .flatMap(departure -> afterLeave(ledger, record, departure, isRecent).stream()));
        Stream<String> guests = ledger.retaggings().suspended().stream()
                .map(name -> "the tags of the guest " + name
                        + " and the rules were each changed without knowledge of the other change: it is expired until you run: "
                        + renewal(name));
        Stream<String> owners = ledger.reviews().outOwners().entrySet().stream()
                .filter(out -> ledger.trust().isMember(out.getKey()) || isRecent.test(out.getValue()))
                .map(out -> deed(out.getValue(), names) + " without knowing that " + names.apply(out.getKey())
                        + " was made an owner, so that machine is out"
                        + (ledger.trust().isMember(out.getKey())
                                ? ". To take its role too: weft revoke " + out.getKey()
                                : ""));
        return Stream.of(lifted, owners, guests, departures, bans, roles, facts)
                .flatMap(some -> some)
                .limit(MAX_REPORTED)
                .toList();
    }

    private static Optional<String> afterLeave(
            Ledger ledger, NodeRecord member, Departure departure, Predicate<Entry> isRecent) {
        String used = "the key of " + member.name() + " has been used since that machine left, as by a restored backup";
        if (member.status() == MemberStatus.REVOKED) {
            // The leave counts, so whatever is held beyond the cut came after it.
            return ledger.overruledBy(member.id())
                    .filter(isRecent)
                    .filter(cause -> ledger.feeds().heldCount(member.id())
                            > ledger.feeds().size(member.id()))
                    .map(cause -> used + ": it is revoked, and only what it closed stays. See: weft ledger --author "
                            + member.id());
        }
        return departure.laterDecisions(ledger).stream()
                .filter(isRecent)
                .findFirst()
                .map(entry -> used + (member.isAdmin() ? "" : ", but has no rights any more")
                        + ". To silence it: weft revoke " + member.id() + " --since "
                        + ledger.times().at(departure.leave()));
    }

    private static String deed(Entry entry, Function<NodeId, String> names) {
        return names.apply(entry.author()) + " " + new EntryText(names).of(EventCodec.decode(entry));
    }

    private static Optional<String> described(FactKind kind, String key) {
        try {
            return kind.description().map(description -> description.subject().apply(key));
        } catch (IllegalArgumentException invalidKey) {
            return Optional.empty();
        }
    }

    private static String describe(FactHistory history) {
        Stated newest = history.newest().stated();
        String key = history.key();
        FactKind kind = FactKind.of(newest);
        String subject = switch (kind) {
            case GUEST -> "the guest " + key;
            case NAME, ALIAS -> "the name " + key;
            case VACATED_NAME -> "the release of the name " + key;
            case RENDEZVOUS -> "the rendezvous";
            case APPROVAL -> "the approval of " + key.substring(key.indexOf(' ') + 1);
            default -> described(kind, key).orElse("the fact " + newest.topic() + " " + key);
        };
        return subject + " was changed twice, each time without knowledge of the other change: "
                + outcome(kind, key, history.fields())
                + ". See who did what: weft ledger "
                + (kind.givesName()
                        ? "--about " + key
                        : "--topic " + kind.topic().word());
    }

    private static String outcome(FactKind kind, String key, Map<String, String> fields) {
        if (fields.isEmpty()) {
            return kind == FactKind.RENDEZVOUS ? "it is switched off" : "it is removed";
        } else if ("0".equals(fields.get("expires"))) {
            return "its tags differed, so it is expired until you run: " + renewal(key);
        } else if (fields.equals(kind.closed(fields, fields))) {
            return "nobody answers for it until you remove it or run: "
                    + kind.description()
                            .map(description -> description.command().apply(key))
                            .orElse("weft name add " + key + " ADDRESS");
        }
        return kind.description().isPresent() ? "what both have in common holds" : "the stricter of each setting holds";
    }

    private static String renewal(String guest) {
        return "weft guest set " + guest + " --tag TAG --expires TIME";
    }
}
