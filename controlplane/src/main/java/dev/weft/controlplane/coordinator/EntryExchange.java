package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.coordinator.Outgoing.Answer;
import dev.weft.controlplane.coordinator.Outgoing.Ask;
import dev.weft.controlplane.coordinator.protocol.Bodies;
import dev.weft.controlplane.coordinator.protocol.Bodies.Compared;
import dev.weft.controlplane.coordinator.protocol.Bodies.Entries;
import dev.weft.controlplane.coordinator.protocol.Bodies.Taken;
import dev.weft.controlplane.coordinator.protocol.JsonText;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * Synchronizes both sides when their digests differ: one request locates the differences, one fetches the entries that
 * this machine lacks, and one uploads those that the coordinator lacks. The next round then compares again.
 */
final class EntryExchange {
    static final String COMPARE = "/v1/compare";
    static final String WANTED = "/v1/entries/wanted";
    static final String ENTRIES = "/v1/entries";

    /** The maximum number of fetch requests per round. They suffice for the longest feed, at 200 entries each. */
    private static final int MAX_REQUESTS = 150;

    private final NetworkId network;
    private final LocalEntries local;
    private final FruitlessExchanges given = new FruitlessExchanges();
    private final FruitlessExchanges offered = new FruitlessExchanges();
    private Differences round = Differences.NONE;
    private boolean mayUpload;
    private int requests;
    private List<Entry> toUpload = List.of();
    private boolean isRefused;
    private String doubt = "";
    /** The fault found in the entries that the coordinator sent last. */
    private String fault = "";

    private String progress = "";

    EntryExchange(NetworkId network, LocalEntries local) {
        this.network = network;
        this.local = local;
    }

    /** Describes the coordinator's detected misbehavior; empty if there is none. */
    String doubt() {
        return fault.isEmpty() ? doubt : fault;
    }

    /** Describes the current activity. */
    String progress() {
        return progress;
    }

    /** Called when both sides hold the same entries. */
    void isEqual() {
        // Keep the record of uploads: if the coordinator loses the same entries repeatedly, that is no accident either.
        offered.clear();
        doubt = "";
        fault = "";
        progress = "";
    }

    /**
     * Handles entries sent by the coordinator.
     *
     * @return the entries that may be valid
     */
    List<Entry> take(List<byte[]> wires, Outgoing outgoing) {
        if (wires.isEmpty()) {
            return List.of();
        }
        ReceivedEntries arrivals = ReceivedEntries.of(wires, network);
        fault = arrivals.fault();
        outgoing.deliver(arrivals.entries());
        return arrivals.entries();
    }

    Ask begin(String token) {
        return new Ask(COMPARE, JsonText.write(local.read(Differences::question)), token);
    }

    /**
     * Handles the response to one of the round's requests.
     *
     * @return the next request; empty when the round is over
     */
    Optional<Ask> answered(Ask ask, Answer answer, Outgoing outgoing) throws MalformedException {
        return switch (ask.path()) {
            case COMPARE -> compared(JsonText.read(answer.body(), Compared.class), ask.token());
            case WANTED -> arrived(JsonText.read(answer.body(), Entries.class), ask.token(), outgoing);
            default -> taken(JsonText.read(answer.body(), Taken.class), ask.token());
        };
    }

    private Optional<Ask> compared(Compared theirs, String token) throws MalformedException {
        Differences found = round.next(local, theirs);
        round = found;
        mayUpload = theirs.bring();
        requests = 0;
        Map<NodeId, Long> wanted = new TreeMap<>();
        found.wanted().forEach((author, want) -> wanted.put(author, want.digest()));
        SortedSet<NodeId> withheld = given.stillDiffering(found.lacking());
        SortedSet<NodeId> unfit = offered.stillDiffering(wanted);
        if (!withheld.isEmpty()) {
            doubt = "the coordinator omits entries that it received and confirmed, written by " + names(withheld)
                    + ": it shows an old or incomplete list";
        } else if (!unfit.isEmpty()) {
            doubt = "the coordinator offers invalid entries for " + names(unfit) + ": they are rejected";
        } else {
            doubt = "";
        }
        progress = found.wanted().isEmpty()
                ? "sending the coordinator missing entries for "
                        + found.lacking().size() + " members"
                : "fetching new entries for " + found.wanted().size() + " members";
        return found.wanted().isEmpty() ? upload(token) : fetch(found, token);
    }

    private Optional<Ask> arrived(Entries entries, String token, Outgoing outgoing) {
        List<Entry> arrived = take(entries.entries(), outgoing);
        requests++;
        if (entries.more() && !arrived.isEmpty() && requests < MAX_REQUESTS) {
            round.arrived(arrived);
            return fetch(round, token);
        }
        round.wanted().forEach((author, want) -> offered.exchanged(author, want.digest()));
        return upload(token);
    }

    private static Optional<Ask> fetch(Differences round, String token) {
        return Optional.of(new Ask(WANTED, JsonText.write(round.request()), token));
    }

    private Optional<Ask> upload(String token) {
        toUpload = mayUpload ? local.read(round::lackingEntries) : List.of();
        isRefused = false;
        return uploadNext(token);
    }

    private Optional<Ask> uploadNext(String token) {
        if (toUpload.isEmpty()) {
            return Optional.empty();
        }
        List<Entry> next = toUpload.subList(0, Math.min(Bodies.MAX_UPLOAD_ENTRIES, toUpload.size()));
        toUpload = toUpload.subList(next.size(), toUpload.size());
        List<byte[]> wires = next.stream().map(Entry::wire).toList();
        return Optional.of(new Ask(ENTRIES, JsonText.write(new Entries(wires, false)), token));
    }

    private Optional<Ask> taken(Taken taken, String token) {
        isRefused |= !taken.refused().isEmpty();
        if (toUpload.isEmpty() && !isRefused) {
            round.lacking().forEach(given::exchanged);
        }
        return uploadNext(token);
    }

    private String names(SortedSet<NodeId> nodes) {
        return local.read(feeds -> Names.of(feeds, nodes));
    }
}
