package dev.weft.agent.http.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weft.agent.decision.json.NamedNodeJson;
import dev.weft.controlplane.LedgerCopy;
import dev.weft.controlplane.account.JournalView;
import dev.weft.controlplane.ledger.event.EntryTopic;
import dev.weft.controlplane.ledger.inquiry.CoordinatorReports;
import dev.weft.controlplane.ledger.inquiry.LedgerPage;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A page of ledger entries.
 *
 * @param total how many entries match the query, across all pages
 * @param entries in time order
 * @param reports what the coordinator said in the same time; left out if nothing
 * @param next pass this as {@code after} to get the next page; left out on the last page
 * @param earlier pass this as {@code before} to get the previous page; left out on the first page
 * @param at the requested time; left out when none was requested
 * @param members this node's view at that time, as far as it is known; left out when no time was requested
 * @param unknown other members at that time, whose state this node can no longer determine; left out when no time was
 *     requested
 * @param unseen the members of which this node's journal says nothing for that time, and whose state is therefore the
 *     one that all members had signed; left out when no time was requested
 * @param wholeSince the time since which all entries that count or once counted are held; left out when the entries for
 *     the requested time are complete
 * @param disputes what other members saw differently at that time; left out when no time was requested
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LedgerJson(
        int total,
        List<EntryJson> entries,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ReportJson> reports,
        @Nullable String next,
        @Nullable String earlier,
        @Nullable String at,
        @Nullable List<MemberJson> members,
        @Nullable List<NamedNodeJson> unknown,
        @Nullable List<NamedNodeJson> unseen,
        @Nullable String wholeSince,
        @Nullable List<DisputeJson> disputes) {
    public LedgerJson {
        reports = Objects.requireNonNullElse(reports, List.of());
    }

    /**
     * A change that is in no entry.
     *
     * @param time RFC 3339, when this machine learnt of it
     * @param text a description for the user, with the member as its implied subject
     */
    public record ReportJson(String time, String id, String name, String status, String text) {
        public static ReportJson of(CoordinatorReports.Report report, LedgerCopy ledger) {
            return new ReportJson(
                    report.time().toString(),
                    report.member().toString(),
                    ledger.nameOf(report.member()),
                    report.status().word(),
                    report.text());
        }
    }

    /**
     * A member that the other side of a partition could not reach.
     *
     * @param id 26 characters
     * @param name its display name
     * @param status its status on the other side: {@code suspect} or {@code dead}
     * @param by the members that could not reach it
     */
    public record DisputeJson(String id, String name, String status, List<NamedNodeJson> by) {
        public static DisputeJson of(JournalView.Dispute dispute, LedgerCopy ledger) {
            return new DisputeJson(
                    dispute.member().toString(),
                    ledger.nameOf(dispute.member()),
                    dispute.status().word(),
                    dispute.by().stream()
                            .map(node -> NamedNodeJson.of(node, ledger))
                            .toList());
        }
    }

    /**
     * One entry.
     *
     * @param entry {@code AUTHOR/SEQUENCE}
     * @param time RFC 3339, by its author's clock
     * @param author 26 characters
     * @param authorName the author's current name
     * @param kind {@code genesis}, {@code admission}, {@code suspected}, …; {@code kind-N} when it is not known here
     * @param text a description for the user, with the author as its implied subject
     * @param fact for the kind {@code stated}: {@code guest}, {@code route}, …; left out when it is not known here
     * @param topics what it is about: {@code machines}, {@code phones}, …
     * @param routine whether agents write such entries by themselves while all is well
     * @param counts false if the ledger disregards it; the text then says why
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record EntryJson(
            String entry,
            String time,
            String author,
            String authorName,
            String kind,
            String text,
            @Nullable String fact,
            List<String> topics,
            boolean routine,
            boolean counts) {
        /** @param device in whose session it was signed, which says nothing about the agent's own routine entries */
        public static EntryJson of(LedgerPage.Item item, Optional<String> device) {
            return new EntryJson(
                    item.entry().toString(),
                    item.time().toString(),
                    item.entry().author().toString(),
                    item.authorName(),
                    item.kind(),
                    item.text()
                            + device.filter(name -> !item.isRoutine())
                                    .map(name -> " (from " + name + ")")
                                    .orElse(""),
                    item.fact(),
                    item.topics().stream().map(EntryTopic::word).toList(),
                    item.isRoutine(),
                    item.counts());
        }
    }
}
