package dev.weft.controlplane.rules;

import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.Hashes;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * What an agent tells the other members about the revocations and rules on its machine, in the attribute
 * {@link Service#MESH_APPLIED}.
 *
 * @param decisions the {@link #digest} of those that it has put into force; {@link #NOTHING} or
 *     {@link Service#APPLIED_JOINING} before the first
 * @param hasOwnRules whether its settings restrict it further
 * @param isFailing whether it cannot put the latest ones into force
 */
public record Applied(String decisions, boolean hasOwnRules, boolean isFailing) {
    public static final String NOTHING = "nothing";

    private static final int DIGEST_BYTES = 6;
    private static final String OWN_RULES = "own";
    private static final String FAILING = "failing";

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
        byte[] hash = Hashes.sha256(decisions.toString().getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash, 0, DIGEST_BYTES);
    }

    /** What the member has announced; empty for an older agent, and for one whose announcement has no room for it. */
    public static Optional<Applied> by(Member member) {
        return Service.meshAttribute(member.services(), Service.MESH_APPLIED).map(value -> {
            List<String> words = List.of(value.split(",", -1));
            return new Applied(words.get(0), words.contains(OWN_RULES), words.contains(FAILING));
        });
    }

    /** The value of the attribute. */
    public String text() {
        return decisions + (hasOwnRules ? "," + OWN_RULES : "") + (isFailing ? "," + FAILING : "");
    }
}
