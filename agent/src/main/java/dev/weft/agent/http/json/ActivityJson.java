package dev.weft.agent.http.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.weft.controlplane.account.JournalLine;
import dev.weft.controlplane.ledger.event.EntryTopic;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A page of this machine's journal.
 *
 * @param lines the oldest first
 * @param earlier pass this as {@code before} to get the previous page; left out on the first page
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ActivityJson(List<LineJson> lines, @Nullable Long earlier) {
    /**
     * One {@link JournalLine}.
     *
     * @param id that of the sentence's subject
     * @param state the subject's from then on, for people; left out for a line that quotes an entry
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record LineJson(
            long number,
            String time,
            String id,
            String name,
            String text,
            List<String> topics,
            boolean routine,
            boolean counts,
            @Nullable String state,
            @Nullable String entry,
            @Nullable String signedAt) {

        public static LineJson of(JournalLine line) {
            return new LineJson(
                    line.number(),
                    line.time().toString(),
                    line.subject().toString(),
                    line.name(),
                    line.text(),
                    line.topics().stream().map(EntryTopic::word).toList(),
                    line.isRoutine(),
                    !(line.content() instanceof JournalLine.Signed signed) || signed.counts(),
                    line.content() instanceof JournalLine.Seen seen ? seen.word() : null,
                    Objects.toString(line.entry(), null),
                    Objects.toString(line.signedAt(), null));
        }
    }
}
