package dev.weft.agent.http.json;

import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.identity.JoinTerms;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.inquiry.Invites;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The invites that members have issued.
 *
 * @param invites the oldest first
 */
public record InvitesJson(List<ItemJson> invites) {
    /**
     * One invite, without the token's secret.
     *
     * @param name the first 8 hexadecimal digits of its key
     * @param issuer 26 characters
     * @param issuerName the issuer's display name
     * @param issuedAt RFC 3339, by the issuer's clock
     * @param expiresAt RFC 3339; nobody joins with it after that
     * @param uses how many may join with it
     * @param used how many have joined
     * @param admin whether those who join may invite others
     * @param state {@code open}, {@code used-up}, {@code expired}, {@code withdrawn}, or {@code void} when no admin
     *     issued it
     * @param joined who joined with it
     * @param role what those who join become: {@code member}, {@code admin} or {@code owner}
     * @param tags their tags in the access rules
     * @param ephemeralSeconds after how long an absence they are removed; null if they are permanent
     * @param replaces the member whose place the machine takes; null for none
     * @param device from whose console session it was issued; only the issuer knows
     */
    public record ItemJson(
            String name,
            String issuer,
            String issuerName,
            String issuedAt,
            String expiresAt,
            int uses,
            int used,
            boolean admin,
            String state,
            List<NamedNodeJson> joined,
            String role,
            List<String> tags,
            @Nullable Long ephemeralSeconds,
            @Nullable NamedNodeJson replaces,
            @Nullable String device) {
        public static ItemJson of(Invites.Item item, LedgerCopy ledger, @Nullable String device) {
            JoinTerms terms = item.invite().terms();
            NodeId replaced = item.replaces();
            return new ItemJson(
                    item.invite().name(),
                    item.invite().inviterId().toString(),
                    item.issuerName(),
                    item.issuedAt().toString(),
                    Instant.ofEpochMilli(item.invite().expiresAtMillis()).toString(),
                    item.invite().uses(),
                    item.joined().size(),
                    item.invite().admin(),
                    item.state().word(),
                    item.joined().stream()
                            .map(node -> NamedNodeJson.of(node, ledger))
                            .toList(),
                    item.role().word(),
                    item.tags(),
                    terms.isEphemeral() ? Long.valueOf(terms.ephemeralSeconds()) : null,
                    replaced == null ? null : NamedNodeJson.of(replaced, ledger),
                    device);
        }
    }
}
