package dev.weft.agent.http.json;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.weft.agent.link.Cause;
import dev.weft.agent.plane.PlaneJson;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.account.JournalLine;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.ledger.event.Event.Evidence;
import dev.weft.controlplane.ledger.inquiry.Explanation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains a member's state.
 *
 * @param id 26 characters
 * @param name its display name
 * @param status the status that this node shows
 * @param ledgerStatus the status according to the ledger
 * @param incarnation its current incarnation
 * @param since as in {@link MemberJson}
 * @param onlineSince the same; left out unless it is alive
 * @param reason as in {@link MemberJson}
 * @param detail as in {@link MemberJson}
 * @param history the latest changes of its status as this machine saw them, oldest first
 * @param journal the latest lines of this machine's journal about its availability, oldest first
 * @param note why the status differs from the ledger's, or may be old; left out otherwise
 * @param entries the chain of entries, starting with the invite
 * @param leftOut how many entries about the member are omitted
 * @param wholeSince RFC 3339, the time since which all entries about it are held; left out when nothing older was
 *     dropped
 * @param peerChanges this machine's changes to its WireGuard peer since the agent started, oldest first
 * @param peer a sentence for the user about that peer's state; left out for this machine, and when no verdict is
 *     involved
 * @param path see {@link TunnelJson#account}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(
        value = {"remarks", "conclusion"},
        allowGetters = true)
public record ExplanationJson(
        String id,
        String name,
        String status,
        String ledgerStatus,
        long incarnation,
        String since,
        @Nullable String onlineSince,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String reason,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String detail,
        List<SeenJson> history,
        List<ActivityJson.LineJson> journal,
        @Nullable String note,
        List<LineJson> entries,
        int leftOut,
        @Nullable String wholeSince,
        List<PeerChangeJson> peerChanges,
        @Nullable String peer,
        List<String> path) {
    private static final int MAX_HISTORY = 10;

    /** What is empty is left out of the JSON. */
    public ExplanationJson {
        reason = Objects.requireNonNullElse(reason, "");
        detail = Objects.requireNonNullElse(detail, "");
    }

    /**
     * One change of the member's status on this machine.
     *
     * @param after how many of the entries come before it
     */
    public record SeenJson(
            String time,
            String status,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String reason,
            String text,
            int after) {
        static SeenJson of(Observation seen, Snapshot snapshot, List<Explanation.Line> lines) {
            boolean isDead = seen.status() == MemberStatus.DEAD;
            String reason = isDead ? seen.reason().word() : "";
            String detail = isDead ? seen.detail(snapshot) : "";
            String text = "this machine showed it as " + word(seen.status().word(), reason)
                    + (detail.isEmpty() ? "" : ": " + detail);
            int after = (int) lines.stream()
                    .filter(line -> !line.time().isAfter(seen.since()))
                    .count();
            return new SeenJson(seen.since().toString(), seen.status().word(), reason, text, after);
        }
    }

    /** Programs see a member that has stopped on purpose as dead, and people should not. */
    static String word(String status, String reason) {
        return !status.equals("alive") && (reason.equals("stopped") || reason.equals("restarting")) ? reason : status;
    }

    /**
     * One change of the member's WireGuard peer on this machine.
     *
     * @param time RFC 3339, by this machine's clock
     * @param cause the entry that caused it, in short form; {@code drift} if the peer had been changed externally,
     *     {@code local} if the cause is connectivity
     * @param text a sentence for the user, which refers to the member as {@code it}
     * @param after how many of the entries come before it
     */
    public record PeerChangeJson(String time, String cause, String text, int after) {
        /** A change that has not been placed among the entries yet. */
        public PeerChangeJson(String time, String cause, String text) {
            this(time, cause, text, 0);
        }

        /**
         * Places the change after the last entry that is not later, and after its cause regardless of that author's
         * clock.
         */
        private PeerChangeJson among(List<Explanation.Line> lines) {
            Instant done = Instant.parse(time);
            int place = lines.size();
            while (place > 0
                    && lines.get(place - 1).time().isAfter(done)
                    && !lines.get(place - 1).entry().shortText().equals(cause)) {
                place--;
            }
            return new PeerChangeJson(time, cause, text, place);
        }
    }

    /**
     * One entry of the chain.
     *
     * @param entry {@code AUTHOR/SEQUENCE}
     * @param time RFC 3339, by its author's clock
     * @param author 26 characters
     * @param authorName the author's current name
     * @param kind as in {@link LedgerJson.EntryJson}, or {@code missed-probe}
     * @param text a sentence for the user, which refers to the member as {@code it}
     * @param evidence for a suspicion: {@code refused} or {@code silent}
     * @param probedAt for a suspicion: RFC 3339, when the unanswered ping was sent
     * @param cites for a verdict: the entries that it is based on
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record LineJson(
            String entry,
            String time,
            String author,
            String authorName,
            String kind,
            String text,
            @Nullable String evidence,
            @Nullable String probedAt,
            @Nullable List<String> cites) {
        static LineJson of(Explanation.Line line) {
            Evidence evidence = line.evidence();
            Instant probedAt = line.probedAt();
            return new LineJson(
                    line.entry().toString(),
                    line.time().toString(),
                    line.entry().author().toString(),
                    line.authorName(),
                    line.kind(),
                    line.text(),
                    evidence == null ? null : evidence.word(),
                    probedAt == null ? null : probedAt.toString(),
                    line.cites().isEmpty()
                            ? null
                            : line.cites().stream().map(EntryRef::toString).toList());
        }
    }

    /**
     * Builds the response.
     *
     * @param member as the snapshot has it
     * @param tunnel the tunnel to the member; null for this node itself
     */
    public static ExplanationJson of(
            Explanation explanation,
            List<JournalLine> journal,
            Member member,
            Snapshot snapshot,
            PlaneJson plane,
            List<PeerChangeJson> peerChanges,
            @Nullable TunnelJson tunnel) {
        MemberStatus ledger = explanation.member().status();
        MemberStatus shown = member.status();
        Observation seen = snapshot.account(member).now();
        List<Observation> history = snapshot.account(member).history();
        Instant wholeSince = explanation.wholeSince();
        List<Explanation.Line> lines = explanation.lines();
        return new ExplanationJson(
                explanation.member().id().toString(),
                explanation.member().name(),
                shown.word(),
                ledger.word(),
                explanation.member().incarnation(),
                seen.since().toString(),
                shown == MemberStatus.ALIVE ? seen.since().toString() : null,
                seen.reason().word(),
                seen.detail(snapshot),
                // The first state is where the account begins, and no change.
                IntStream.range(Math.max(1, history.size() - MAX_HISTORY), history.size())
                        .filter(i ->
                                history.get(i).status() != history.get(i - 1).status()
                                        || !history.get(i)
                                                .since()
                                                .equals(history.get(i - 1).since()))
                        .mapToObj(history::get)
                        .map(state -> SeenJson.of(state, snapshot, lines))
                        .toList(),
                journal.stream().map(ActivityJson.LineJson::of).toList(),
                member.id().equals(snapshot.self()) ? null : note(ledger, shown, plane),
                lines.stream().map(LineJson::of).toList(),
                explanation.leftOut(),
                wholeSince == null ? null : wholeSince.toString(),
                peerChanges.stream().map(change -> change.among(lines)).toList(),
                tunnel == null ? null : peer(shown, tunnel),
                tunnel == null ? List.of() : tunnel.account());
    }

    /** Describes a verdict's effect on the local peer, which is smaller than users expect. */
    private static @Nullable String peer(MemberStatus shown, TunnelJson tunnel) {
        boolean hasPeer = !tunnel.state().equals(TunnelJson.NONE.state());
        String verdict = Character.toUpperCase(tunnel.detail().charAt(0))
                + tunnel.detail().substring(1) + ".";
        return switch (shown) {
            case ALIVE, UNKNOWN -> tunnel.level().equals(Cause.Level.FINE.word()) ? null : verdict;
            case SUSPECT -> hasPeer ? "A suspicion does not affect its WireGuard peer here." : null;
            case DEAD -> verdict;
            case LEFT, REVOKED ->
                hasPeer
                        ? "This machine is about to remove its WireGuard peer."
                        : "This machine has no WireGuard peer for it any more.";
        };
    }

    /** Notes for the user about missing entries. */
    @JsonProperty
    public List<String> remarks() {
        List<String> remarks = new ArrayList<>();
        if (leftOut > 0) {
            remarks.add("(" + leftOut + " more entries about it are not shown; 'weft ledger' has them)");
        }
        if (wholeSince != null) {
            remarks.add(
                    "(the history before " + wholeSince + " is incomplete: older entries about it have been pruned)");
        }
        return remarks;
    }

    /** A summary of the entries for the user. */
    @JsonProperty
    public List<String> conclusion() {
        String state = name + " is " + word(status, reason) + " (since "
                + Objects.requireNonNullElse(onlineSince, since) + ")" + (detail.isEmpty() ? "" : ": " + detail) + ".";
        return Stream.concat(Stream.of(state, note == null ? null : "Note: " + note + ".", peer), path.stream())
                .filter(Objects::nonNull)
                .toList();
    }

    private static @Nullable String note(MemberStatus ledger, MemberStatus shown, PlaneJson plane) {
        if (!plane.trouble().isEmpty()) {
            return plane.trouble();
        } else if (shown == MemberStatus.UNKNOWN) {
            return "with a members file, nobody checks who is alive";
        } else if (ledger == MemberStatus.DEAD && shown == MemberStatus.SUSPECT) {
            return "the ledger says dead; this machine shows suspect until its own probe fails or the member answers";
        }
        boolean isAccused = ledger == MemberStatus.DEAD || ledger == MemberStatus.SUSPECT;
        return isAccused && shown == MemberStatus.ALIVE
                ? "another member could not reach it, and this machine has not found the same"
                : null;
    }
}
