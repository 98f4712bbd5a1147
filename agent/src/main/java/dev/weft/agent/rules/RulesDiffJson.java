package dev.weft.agent.rules;

import dev.weft.agent.rules.edit.Versions;
import dev.weft.controlplane.ledger.inquiry.RulesLog;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The difference between two versions of the rules.
 *
 * @param lines all lines of both, each after a minus, a plus or a space
 * @param changes who loses and gains access by it, among today's members
 */
public record RulesDiffJson(String from, String to, List<String> lines, List<RulesCheckJson.ChangeJson> changes) {
    /**
     * @param from null for what the other has replaced or, if that is not known, for no rules
     * @param to null for the present version
     */
    public static RulesDiffJson of(Versions versions, @Nullable String from, @Nullable String to) {
        Versions.Named later = to == null ? versions.present() : versions.require(to);
        Versions.Named earlier = from == null
                ? versions.before(later.name()).orElseGet(() -> versions.require(RulesLog.NONE))
                : versions.require(from);
        return new RulesDiffJson(
                earlier.name(),
                later.name(),
                versions.diff(earlier, later),
                versions.changes(earlier, later).stream()
                        .map(RulesCheckJson.ChangeJson::of)
                        .toList());
    }
}
