package dev.weft.agent.rules;

import dev.weft.agent.rules.edit.Versions;
import java.util.List;

/**
 * A text to edit or to sign.
 *
 * @param version the base to give when it is checked or signed
 * @param clashes where the text has marks that a person has to resolve
 * @param restores the earlier version that it brings back; empty for none
 */
public record RulesDraftJson(String version, String text, List<String> clashes, String restores) {
    public static RulesDraftJson of(Versions versions, Versions.Named draft) {
        return new RulesDraftJson(draft.name(), versions.names().write(draft.file()), draft.clashes(), "");
    }

    public static RulesDraftJson merging(Versions versions, Versions.Named merged) {
        return new RulesDraftJson(merged.name(), versions.textToSign(merged), merged.clashes(), "");
    }

    public static RulesDraftJson restoring(Versions versions, Versions.Named earlier) {
        return new RulesDraftJson(
                versions.lasting().name(), versions.textToSign(earlier), earlier.clashes(), earlier.name());
    }
}
