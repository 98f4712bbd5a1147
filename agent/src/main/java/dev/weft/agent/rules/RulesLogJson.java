package dev.weft.agent.rules;

import dev.weft.agent.rules.edit.Versions;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.ledger.event.Phrases;
import dev.weft.controlplane.ledger.inquiry.RulesLog;
import dev.weft.controlplane.ledger.inquiry.RulesLog.Item;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The history of the rules, the newest first. */
public record RulesLogJson(List<VersionJson> versions) {
    private static final int MAX_LISTED = 100;

    /**
     * One version.
     *
     * @param since when it was signed, by its author's clock (RFC 3339)
     * @param trialSeconds the length of its trial; 0 for a permanent one
     * @param summary what it has changed, for people
     * @param device from whose console session it was signed
     */
    public record VersionJson(
            String version,
            String author,
            String since,
            long trialSeconds,
            boolean inForce,
            String summary,
            @Nullable String device) {}

    public static RulesLogJson of(Versions versions, Function<EntryRef, Optional<String>> devices) {
        return new RulesLogJson(versions.log().items().stream()
                .limit(MAX_LISTED)
                .map(item -> new VersionJson(
                        item.name(),
                        versions.names().label(item.signer()),
                        item.since().truncatedTo(ChronoUnit.SECONDS).toString(),
                        item.version().trialMillis() / 1_000,
                        versions.name().contains(item.name()),
                        summary(versions, item),
                        devices.apply(item.version().last().ref()).orElse(null)))
                .toList());
    }

    private static String summary(Versions versions, Item item) {
        String merged = versions.log()
                .replacedBy(item)
                .filter(replaced -> replaced.size() > 1)
                .map(replaced -> "merged " + replaced.size() + " versions; ")
                .orElse("");
        return versions.log()
                .file(item)
                .map(file -> versions.before(item.name())
                        .map(before -> merged + RulesLog.summary(before.file(), file, versions.names()::label))
                        .orElse(Phrases.count(file.rules().size(), "rule")))
                .orElse("written by a newer version of Weft");
    }
}
