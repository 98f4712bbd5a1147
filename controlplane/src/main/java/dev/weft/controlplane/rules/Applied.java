package dev.weft.controlplane.rules;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.View;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.routing.Guest;
import dev.weft.controlplane.routing.Offer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an agent tells the other members about the revocations and rules on its machine, in the attribute
 * {@link Service#MESH_APPLIED}.
 *
 * @param decisions the {@link #digest} of those that it has put into force; {@link #NOTHING} or
 *     {@link Service#APPLIED_JOINING} before the first
 * @param facts the {@link #factsDigest} of what it has put into force
 * @param hasOwnRules whether its settings restrict it further
 * @param isFailing whether it cannot put the latest ones into force
 */
public record Applied(String decisions, String facts, boolean hasOwnRules, boolean isFailing) {
    public static final String NOTHING = "nothing";

    private static final int DIGEST_BYTES = 6;
    private static final String OWN_RULES = "own";
    private static final String FAILING = "failing";

    /** Begins the word with the second digest. */
    private static final String FACTS = "+";

    /** Identifies the revocations and the signed rules of a view. */
    public static String digest(View view) {
        StringBuilder decisions = new StringBuilder();
        view.members().stream()
                .filter(member -> member.status() == MemberStatus.REVOKED)
                .forEach(member ->
                        decisions.append(member.id()).append(member.cause()).append('\n'));
        // The time tells two entries with one number apart.
        view.rules()
                .forEach(rules ->
                        decisions.append(rules.entry()).append(rules.since()).append('\n'));
        return digest(decisions.toString());
    }

    /** Identifies the guests, approvals, roles and replacements of a view; empty if there are none. */
    public static String factsDigest(View view) {
        String facts = Stream.of(
                        view.facts().of(Guest.TOPIC).stream()
                                .map(guest ->
                                        guest.entry() + " " + guest.value().key()),
                        view.facts().of(Offer.APPROVED).stream()
                                .map(approval -> approval.entry() + " " + approval.key()),
                        view.owners().roleChanges().stream().map(EntryRef::toString),
                        view.successors().values().stream().map(NodeId::toString))
                .flatMap(lines -> lines)
                .sorted()
                .collect(Collectors.joining("\n"));
        return facts.isEmpty() ? "" : digest(facts);
    }

    private static String digest(String text) {
        return HexFormat.of().formatHex(Hashes.sha256(text.getBytes(StandardCharsets.UTF_8)), 0, DIGEST_BYTES);
    }

    /** What the member has announced; empty if its announcement has no room for it. */
    public static Optional<Applied> by(Member member) {
        return Service.meshAttribute(member.services(), Service.MESH_APPLIED).map(value -> {
            List<String> words = List.of(value.split(",", -1));
            String facts = words.stream()
                    .filter(word -> word.startsWith(FACTS))
                    .map(word -> word.substring(FACTS.length()))
                    .findFirst()
                    .orElse("");
            return new Applied(words.get(0), facts, words.contains(OWN_RULES), words.contains(FAILING));
        });
    }

    /** The value of the attribute. */
    public String text() {
        return decisions
                + (facts.isEmpty() ? "" : "," + FACTS + facts)
                + (hasOwnRules ? "," + OWN_RULES : "")
                + (isFailing ? "," + FAILING : "");
    }
}
