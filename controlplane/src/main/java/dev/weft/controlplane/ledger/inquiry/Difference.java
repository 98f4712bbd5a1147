package dev.weft.controlplane.ledger.inquiry;

import dev.weft.controlplane.Fact;
import dev.weft.controlplane.Facts;
import dev.weft.controlplane.Governance;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.SignedRules;
import dev.weft.controlplane.TrustChange;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.invite.Rendezvous;
import dev.weft.controlplane.ledger.event.FactDescription;
import dev.weft.controlplane.ledger.event.FactKind;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.controlplane.naming.OwnDomain;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.GuestState;
import dev.weft.controlplane.routing.Offer;
import dev.weft.controlplane.routing.OfferedRoute;
import dev.weft.controlplane.routing.Ranges;
import dev.weft.controlplane.rules.Access;
import dev.weft.controlplane.rules.AccessDifference;
import dev.weft.controlplane.rules.AuthorRules;
import dev.weft.controlplane.rules.Default;
import dev.weft.controlplane.rules.Expectations;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.controlplane.rules.Prospect;
import dev.weft.controlplane.rules.ReservedNames;
import dev.weft.controlplane.rules.RuleFile;
import dev.weft.controlplane.rules.Rulebook;
import dev.weft.controlplane.rules.RulesInForce;
import dev.weft.controlplane.rules.VacatedNames;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What differs between two states of a network. It compares what the ledgers say and knows nothing of the command that
 * leads from one to the other, so it cannot miss a side effect.
 */
public final class Difference {
    /** What can differ, each with the word for its absence. */
    public enum Kind {
        MEMBER("out"),
        ROLE("none"),
        TAGS("none"),
        INVITE("closed"),
        RULES("not in force"),
        ACCESS(""),
        ROUTE("none"),
        GUEST("none"),
        NAME("none"),
        DOMAIN("none"),
        DNS("none"),
        DHT("off"),
        EXPECT("");

        private final String absent;

        Kind(String absent) {
            this.absent = absent;
        }

        /** The name for users and programs. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * One difference, in words for people.
     *
     * @param id identifies the subject among those of its kind: a member's id, or a name
     * @param remedy how to repair what would stop working; empty if none is needed
     */
    public record Change(
            Kind kind, Effect effect, String id, String subject, String before, String after, String remedy) {
        Change endingAs(Effect otherEffect, String otherAfter, String otherRemedy) {
            return new Change(kind, otherEffect, id, subject, before, otherAfter, otherRemedy);
        }

        private Change during(String time) {
            return new Change(kind, effect, id, subject + ", " + time, before, after, remedy);
        }
    }

    /** What becomes of the subject. Access is gained, lost or mixed. */
    public enum Effect {
        ADDED,
        CHANGED,
        REMOVED,
        GAINED,
        LOST,
        MIXED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Key(Kind kind, String id) {}

    /** @param ifLost the remedy if the item is gone afterwards */
    private record Item(String subject, String state, String remedy, String ifLost) {}

    private final View view;
    private final MemberNames names;
    private final Rulebook rulebook;
    private final Access access;
    private final Map<Key, Item> items = new HashMap<>();

    private Difference(LedgerCopy ledger, Rulebook rulebook, List<Prospect> newcomers, Instant now) {
        this.view = ledger.view();
        this.names = new MemberNames(view);
        this.rulebook = rulebook;
        this.access = Access.with(newcomers, view, rulebook);
        newcomers.forEach(newcomer -> addTags(newcomer.id(), newcomer.label()));
        view.members().stream().filter(MemberNames::isCurrent).forEach(this::add);
        Invites.open(ledger, now).forEach(this::add);
        rulebook.ruleSets().forEach(this::add);
        addRoutes();
        Rendezvous.in(view).ifPresent(this::add);
        OwnDomain.withheld(view).forEach(domain -> put(Kind.DOMAIN, domain.text(), domain.text(), "on hold"));
        Guest.in(view).forEach(guest -> add(guest.value(), GuestState.of(guest, view, now.getEpochSecond())));
        view.facts()
                .shelves()
                .getOrDefault(new Facts.Shelf(ReservedNames.TOPIC, true), List.of())
                .forEach(name -> put(
                        Kind.NAME,
                        name.key(),
                        name.key(),
                        String.join(",", name.value().values())));
        for (FactKind kind : FactKind.values()) {
            kind.description().ifPresent(this::addDescribed);
        }
    }

    /** The changes, by kind and subject. Those that hold only during a trial, or only after it, are marked. */
    public static List<Change> of(Governance.Preview preview, Instant now) {
        Set<Change> changes = between(preview, view -> new RulesInForce().at(view, now.toEpochMilli(), 0), now);
        if (Stream.of(preview.before(), preview.after())
                .anyMatch(ledger -> ledger.view().rules().stream().anyMatch(SignedRules::isTrial))) {
            Set<Change> lasting = between(preview, RulesInForce::lasting, now);
            List<Change> passing = onlyIn(changes, lasting);
            onlyIn(lasting, changes).forEach(change -> changes.add(change.during("once the trial is over")));
            passing.forEach(changes::remove);
            passing.forEach(change -> changes.add(change.during("while the trial runs")));
        }
        changes.addAll(keysRevoked(preview.before().view(), preview.after().view()));
        changes.addAll(namesReleased(preview.before().view(), preview.after().view()));
        return changes.stream()
                .sorted(Comparator.comparing(Change::kind)
                        .thenComparing(Change::subject)
                        .thenComparing(Change::id))
                .toList();
    }

    private static List<Change> onlyIn(Set<Change> these, Set<Change> those) {
        return these.stream()
                .filter(change -> change.kind() == Kind.ACCESS || change.kind() == Kind.TAGS)
                .filter(change -> !those.contains(change))
                .toList();
    }

    private static Set<Change> between(Governance.Preview preview, Function<View, Rulebook> rules, Instant now) {
        // An invite that opens or closes has a line of its own.
        List<Prospect> newcomers = new ArrayList<>(Invites.knownNewcomers(preview.before(), now));
        newcomers.retainAll(Invites.knownNewcomers(preview.after(), now));
        Difference before =
                new Difference(preview.before(), rules.apply(preview.before().view()), newcomers, now);
        Difference after =
                new Difference(preview.after(), rules.apply(preview.after().view()), newcomers, now);
        before.addTagsOfThoseThatGo(after);
        Set<Key> keys = new HashSet<>(before.items.keySet());
        keys.addAll(after.items.keySet());
        keys.removeIf(key -> isImplied(key, before.items.get(key), after.items.get(key)));
        AccessDifference access = new AccessDifference(before.access, after.access);
        Stream<Change> ports = Stream.concat(access.rows().stream(), access.byNewWays().stream())
                .map(row -> {
                    String pair = (row.others() ? "all others" : String.join(", ", row.from())) + " to "
                            + String.join(", ", row.to());
                    Effect effect = !row.gains() ? Effect.LOST : row.loses() ? Effect.MIXED : Effect.GAINED;
                    return new Change(Kind.ACCESS, effect, pair, pair, ports(row.before()), ports(row.ports()), "");
                });
        return Stream.concat(keys.stream().map(key -> change(key, before.items.get(key), after.items.get(key))), ports)
                .filter(change -> !change.before().equals(change.after()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** An expectation that would no longer hold. */
    public static Change of(Expectations.Breach breach) {
        return new Change(
                Kind.EXPECT,
                Effect.CHANGED,
                breach.text(),
                "'" + breach.text() + "'",
                "holds",
                "broken, as " + breach.example(),
                "");
    }

    /** An invite that has no key yet, and so no name. */
    public static Change of(TrustChange.Issue invite) {
        return new Change(
                Kind.INVITE,
                Effect.ADDED,
                "",
                "a new one (" + invite.role().word()
                        + tagged(invite.request().terms().tags()) + ")",
                "none",
                "open",
                "");
    }

    /** A machine that has left is out already, but only a revocation silences every copy of its key. */
    private static List<Change> keysRevoked(View before, View after) {
        return before.members().stream()
                .filter(member -> member.status() == MemberStatus.LEFT
                        && after.member(member.id())
                                .filter(later -> later.status() == MemberStatus.REVOKED)
                                .isPresent())
                .map(member -> new Change(
                        Kind.MEMBER,
                        Effect.REMOVED,
                        member.id().toString(),
                        MemberNames.withId(member),
                        member.admin() ? "left, but its key can still sign decisions" : "left",
                        Kind.MEMBER.absent,
                        ""))
                .toList();
    }

    /** That a name becomes reserved goes without saying when its member goes. */
    private static List<Change> namesReleased(View before, View after) {
        VacatedNames earlier = VacatedNames.in(before);
        VacatedNames later = VacatedNames.in(after);
        Map<String, NodeId> stated =
                before.facts().of(VacatedNames.TOPIC).stream().collect(Collectors.toMap(Fact::key, Fact::value));
        return after.facts().of(VacatedNames.TOPIC).stream()
                .filter(fact -> !fact.value().equals(stated.get(fact.key())))
                .map(Fact::key)
                .map(name -> new Change(
                        Kind.NAME, Effect.CHANGED, name, name, bearer(name, earlier), bearer(name, later), ""))
                .filter(change -> !change.before().equals(change.after()))
                .toList();
    }

    private static String bearer(String name, VacatedNames vacated) {
        if (!vacated.contains(name)) {
            return "free";
        }
        return vacated.called(name).stream()
                .filter(member -> !vacated.isClaimant(member))
                .map(MemberNames::withId)
                .findFirst()
                .orElse("reserved");
    }

    /** The line of a member that goes says enough about its tags, and about the role of a plain member. */
    private static boolean isImplied(Key key, @Nullable Item before, @Nullable Item after) {
        return key.kind() == Kind.TAGS
                ? after == null
                : key.kind() == Kind.ROLE
                        && (before == null || after == null)
                        && Objects.requireNonNullElse(before, after).state().equals(Role.MEMBER.word());
    }

    private void addTagsOfThoseThatGo(Difference after) {
        view.members().stream()
                .filter(member -> !after.items.containsKey(
                        new Key(Kind.MEMBER, member.id().toString())))
                .forEach(member -> items.computeIfPresent(
                        new Key(Kind.MEMBER, member.id().toString()),
                        (_, item) ->
                                new Item(item.subject(), item.state() + tagged(access.tags(member.id())), "", "")));
    }

    private static String ports(String text) {
        return text.equals("all") ? "all ports" : text.equals("none") ? "no port" : "port " + text;
    }

    private static Change change(Key key, @Nullable Item before, @Nullable Item after) {
        return new Change(
                key.kind(),
                before == null ? Effect.ADDED : after == null ? Effect.REMOVED : Effect.CHANGED,
                key.id(),
                Objects.requireNonNullElse(before, after).subject(),
                before == null ? key.kind().absent : before.state(),
                after == null ? key.kind().absent : after.state(),
                after == null ? Objects.requireNonNull(before).ifLost() : after.remedy());
    }

    private void put(Kind kind, String id, String subject, String state) {
        items.put(new Key(kind, id), new Item(subject, state, "", ""));
    }

    private void add(Member member) {
        String id = member.id().toString();
        String subject = MemberNames.withId(member);
        put(
                Kind.MEMBER,
                id,
                subject,
                "at "
                        + Objects.<InetAddress>requireNonNullElse(member.meshIp4(), member.meshIp6())
                                .getHostAddress());
        put(Kind.ROLE, id, subject, view.owners().roleOf(member).word());
        addTags(member.id(), subject);
    }

    private void addTags(NodeId node, String subject) {
        List<String> tags = access.tags(node);
        put(Kind.TAGS, node.toString(), subject, tags.isEmpty() ? Kind.TAGS.absent : String.join(", ", tags));
    }

    private static String tagged(List<String> tags) {
        return tags.isEmpty() ? "" : ", tagged " + String.join(" and ", tags);
    }

    private void add(Invites.Item item) {
        String name = item.invite().name();
        NodeId replaced = item.replaces();
        put(
                Kind.INVITE,
                name,
                name + " of " + item.issuerName() + " (" + item.role().word() + tagged(item.tags())
                        + (replaced == null ? "" : ", in place of " + names.label(replaced)) + ")",
                "open");
    }

    /** Rules are the same if their lines are, whoever has signed them. The network's tag lines show as tags. */
    private void add(AuthorRules ruleSet) {
        SignedRules signed = Objects.requireNonNull(ruleSet.signed());
        if (ruleSet.file().hasRules()) {
            boolean isOfNetwork = rulebook.isOfNetwork(ruleSet);
            RuleFile compared = new RuleFile(ruleSet.file().lines().stream()
                    .filter(line -> line.byDefault() == null || line.byDefault() == Default.DENY)
                    .filter(line -> !isOfNetwork || (line.tag() == null && line.name() == null && line.untag() == null))
                    .toList());
            byte[] lines = compared.write(NodeId::toString).strip().getBytes(StandardCharsets.UTF_8);
            items.put(
                    new Key(
                            Kind.RULES,
                            ruleSet.author() + "/" + HexFormat.of().formatHex(Hashes.sha256(lines), 0, Long.BYTES)),
                    new Item(
                            (isOfNetwork ? "of the network, signed by " : "of ") + names.label(ruleSet.signer())
                                    + " (entry " + signed.entry().sequence() + ")",
                            signed.isTrial() ? "on trial" : "in force",
                            "",
                            isOfNetwork
                                    ? ""
                                    : "save 'weft rules --author " + names.of(ruleSet.author())
                                            + "' first, for somebody else to sign"));
        }
    }

    private void add(Rendezvous rendezvous) {
        boolean isAnchored = rendezvous.isAnchoredIn(view);
        items.put(
                new Key(Kind.DHT, Rendezvous.KEY),
                new Item(
                        "rendezvous",
                        isAnchored ? rendezvous.text(names::label) : "without an anchor",
                        isAnchored ? "" : "weft rendezvous on MEMBER",
                        ""));
    }

    /** The kind of the change is the name of the topic. */
    private <T> void addDescribed(FactDescription<T> description) {
        Kind kind = Kind.valueOf(description.topic().name().toUpperCase(Locale.ROOT));
        for (Fact<T> fact : view.facts().of(description.topic())) {
            Set<NodeId> gone = new HashSet<>();
            String state = description
                    .words()
                    .apply(
                            fact.value(),
                            id -> view.holderOf(id)
                                    .map(member -> names.label(member.id()))
                                    .orElseGet(() -> {
                                        gone.add(id);
                                        return "a member that is gone";
                                    }));
            String remedy = gone.isEmpty() ? "" : description.command().apply(fact.key());
            items.put(new Key(kind, fact.key()), new Item(description.subject().apply(fact.key()), state, remedy, ""));
        }
    }

    private void addRoutes() {
        for (Member router : view.members()) {
            // An approval without an offer lets the router open the route at any time.
            view.facts().of(Offer.APPROVED).stream()
                    .filter(approval -> MemberNames.isCurrent(router)
                            && approval.key().equals(approval.value().approvalKey(router.id())))
                    .forEach(approval -> add(approval.value(), router.id(), "approved, but not offered"));
        }
        OfferedRoute.in(view)
                .forEach(route -> add(route.offer(), route.router(), route.isApproved() ? "approved" : "not approved"));
    }

    private void add(Offer offer, NodeId router, String state) {
        String terms = !offer.lan().equals(offer.range())
                ? ", stands for " + Ranges.text(offer.lan())
                : offer.masquerade() ? "" : ", site to site";
        put(Kind.ROUTE, offer.approvalKey(router), offer.key() + " via " + names.label(router), state + terms);
    }

    /** The beginning of the key tells two devices of one name apart. */
    private void add(Guest guest, GuestState state) {
        Instant expires = guest.expires();
        String terms = " via "
                + view.member(guest.gateway())
                        .map(Member::name)
                        .orElse(guest.gateway().shortText())
                + (guest.exit() ? " as its exit" : "")
                + (guest.options().endpoint() == null
                        ? ""
                        : " at " + guest.options().endpoint())
                + (guest.options().dns() ? "" : ", with its own DNS")
                + tagged(access.tags(guest.id()))
                + (guest.hasShares()
                        ? ", only "
                                + Phrases.list(guest.shares().stream()
                                        .map(share -> share.text(names::of))
                                        .toList())
                        : expires == null ? "" : ", until " + expires)
                + ", key " + guest.key().toString().substring(0, NodeId.SHORT_LENGTH);
        items.put(
                new Key(Kind.GUEST, guest.name()),
                new Item(
                        guest.name(),
                        GuestState.text(state.word())
                                + (state == GuestState.VALID || state == GuestState.EXPIRED ? "" : ", was")
                                + terms,
                        state.remedy(guest, view),
                        ""));
    }
}
