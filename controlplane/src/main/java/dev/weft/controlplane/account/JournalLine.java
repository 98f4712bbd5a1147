package dev.weft.controlplane.account;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.EntryTopic;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One thing that this machine saw or learnt, in the words of that moment.
 *
 * @param number grows from line to line; 0 until it is in the journal
 * @param time by this machine's clock
 * @param name what the subject was called then
 * @param text a sentence without its subject; empty for a line that only keeps the state
 * @param about the other ids and the given names that it concerns
 * @param entry the entry that it rests on, if any
 * @param signedAt by the author's clock, if this machine has only heard of it afterwards
 * @param alert an event, or {@link Alerts#DECISION}, until all readers of alerts have had it; otherwise empty
 */
public record JournalLine(
        long number,
        Instant time,
        NodeId subject,
        String name,
        String text,
        List<EntryTopic> topics,
        boolean isRoutine,
        List<String> about,
        @Nullable EntryRef entry,
        @Nullable Instant signedAt,
        Content content,
        String alert) {

    /** What a line holds beside its words. */
    public sealed interface Content {}

    /** The subject's state from then on. */
    public record Seen(long incarnation, Observation state, boolean isMissed) implements Content {
        /** What people call it: a status, {@code stopped} or {@code restarting}. */
        public String word() {
            return state.reason().isPlanned() && state.status() != MemberStatus.ALIVE && !isGone()
                    ? state.reason().word()
                    : state.status().word();
        }

        boolean isGone() {
            return state.status().isGone();
        }
    }

    /** An entry that the subject has signed, and whether it counted then. */
    public record Signed(long hash, boolean counts) implements Content {}

    /** Whether it is by or about one of these ids or given names. */
    public boolean concerns(Set<String> words) {
        return words.contains(subject.toString()) || !Collections.disjoint(about, words);
    }

    JournalLine with(long itsNumber, String itsAlert) {
        return new JournalLine(
                itsNumber, time, subject, name, text, topics, isRoutine, about, entry, signedAt, content, itsAlert);
    }
}
