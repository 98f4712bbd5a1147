package dev.weft.agent.http.json;

import dev.weft.controlplane.ledger.inquiry.Difference;
import java.util.List;

/**
 * The difference between the network now and after a change of trust.
 *
 * @param keptOut what a revoked member has closed after its cut, and would stay closed
 * @param restored what it has closed after its cut, and the request lets return
 * @param notes what else to know before signing
 */
public record PreviewJson(
        List<ChangeJson> changes, ReadmissionsJson keptOut, ReadmissionsJson restored, List<String> notes) {
    /**
     * One difference; the texts are for people.
     *
     * @param kind {@code member}, {@code role}, {@code tags}, {@code invite}, {@code rules}, {@code access},
     *     {@code route}, {@code guest}, {@code name} or {@code dht}
     * @param id identifies the subject among those of its kind: a member's id, or a name
     * @param remedy how to repair what would stop working; empty if nothing is needed
     */
    public record ChangeJson(String kind, String id, String subject, String before, String after, String remedy) {
        public static ChangeJson of(Difference.Change change) {
            return new ChangeJson(
                    change.kind().word(),
                    change.id(),
                    change.subject(),
                    change.before(),
                    change.after(),
                    change.remedy());
        }
    }
}
