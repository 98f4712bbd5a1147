package dev.weft.agent.decision.json;

import dev.weft.agent.rules.RulesCheckJson;
import dev.weft.controlplane.ledger.inquiry.Difference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The difference between the network now and after a change of trust.
 *
 * @param keptOut what a revoked member has closed after its cut, and would stay closed
 * @param restored what it has closed after its cut, and the request lets return
 * @param notes what else to know before signing
 * @param changed whether anything would be signed
 * @param decided what was decided from the console on the devices that would be removed
 * @param rules the check of a text of rules; null for other decisions
 * @param digest signs this difference and no other
 */
public record PreviewJson(
        List<ChangeJson> changes,
        ReadmissionsJson keptOut,
        ReadmissionsJson restored,
        List<String> notes,
        boolean changed,
        List<StopJson> stops,
        List<DecidedJson> decided,
        @Nullable RulesCheckJson rules,
        String digest) {
    public PreviewJson withoutStops() {
        return new PreviewJson(changes, keptOut, restored, notes, changed, List.of(), decided, rules, digest);
    }

    /** The ids of what goes, as opposed to a guest that only loses its gateway. */
    public List<String> removed(Difference.Kind kind) {
        return changes.stream()
                .filter(change -> change.kind().equals(kind.word())
                        && Difference.Effect.REMOVED.word().equals(change.effect()))
                .map(ChangeJson::id)
                .toList();
    }

    /** Something that works now, and would not afterwards. */
    public record StopJson(String kind, String id, String text) {}

    /**
     * An entry that an owner has signed for a device, and that still has an effect.
     *
     * @param fate what this decision does about it
     */
    public record DecidedJson(NamedNodeJson device, String entry, String time, String text, String fate) {
        public static final String UNDONE = "undone";

        /** It stays until it is taken back. */
        public static final String STAYS = "stays";

        /** It has taken an access away, which no take-back returns. */
        public static final String CLOSED = "closed";
    }

    /**
     * One difference; the texts are for people.
     *
     * @param kind {@code member}, {@code role}, {@code tags}, {@code invite}, {@code rules}, {@code access},
     *     {@code route}, {@code guest}, {@code name} or {@code dht}
     * @param id identifies the subject among those of its kind: a member's id, or a name
     * @param remedy how to repair what would stop working; empty if nothing is needed
     */
    public record ChangeJson(
            String kind, String id, String subject, String before, String after, String remedy, String effect) {
        public static ChangeJson of(Difference.Change change) {
            return new ChangeJson(
                    change.kind().word(),
                    change.id(),
                    change.subject(),
                    change.before(),
                    change.after(),
                    change.remedy(),
                    change.effect().word());
        }
    }
}
