package dev.weft.agent.rules;

import dev.weft.agent.rules.edit.RulesEdit;
import dev.weft.agent.rules.edit.Versions;
import dev.weft.controlplane.rules.RuleException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Rules submitted by a user.
 *
 * @param text the contents of the file
 * @param file the file name for messages; null means "rules"
 * @param trialSeconds the time after which the rules expire unless they are kept; null for no expiry
 * @param own whether an owner means its own rules instead of the network's
 * @param base the version from which the text was edited; null for the one that it names, if any
 * @param ifVersion sign only if this version is in force
 * @param ifNobodyGains sign only if nobody gains access
 */
public record RulesRequestJson(
        @Nullable String text,
        @Nullable String file,
        @Nullable Long trialSeconds,
        @Nullable Boolean own,
        @Nullable String base,
        @Nullable String ifVersion,
        @Nullable Boolean ifNobodyGains) {
    /** The network's rules on an owner, and else this machine's. */
    public RulesRequestJson(@Nullable String text, @Nullable String file, @Nullable Long trialSeconds) {
        this(text, file, trialSeconds, null, null, null, null);
    }

    /** The same request for another text. */
    public RulesRequestJson with(String otherText, @Nullable String otherBase) {
        return new RulesRequestJson(otherText, file, trialSeconds, own, otherBase, ifVersion, ifNobodyGains);
    }

    /** The same request with these conditions. */
    public RulesRequestJson onlyIf(@Nullable String version, boolean nobodyGains) {
        return new RulesRequestJson(text, file, trialSeconds, own, base, version, nobodyGains ? Boolean.TRUE : null);
    }

    /** @throws IllegalArgumentException if the text is invalid */
    public RulesEdit edit(Versions versions) {
        try {
            return new RulesEdit(
                    versions,
                    Objects.requireNonNullElse(text, ""),
                    base,
                    Objects.requireNonNullElse(trialSeconds, 0L) * 1_000);
        } catch (RuleException e) {
            throw new IllegalArgumentException(e.in(Objects.requireNonNullElse(file, "rules")), e);
        }
    }
}
