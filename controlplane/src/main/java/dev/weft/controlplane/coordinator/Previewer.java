package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.coordinator.Outgoing.Answer;
import dev.weft.controlplane.coordinator.Outgoing.Ask;
import dev.weft.controlplane.coordinator.protocol.Bodies.Compared;
import dev.weft.controlplane.coordinator.protocol.Bodies.Entries;
import dev.weft.controlplane.coordinator.protocol.Bodies.Registered;
import dev.weft.controlplane.coordinator.protocol.JsonText;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;

/** Compares a coordinator's entries with this machine's, without changing either side. */
final class Previewer {
    /** Each request returns up to 1,000 entries. */
    private static final int MAX_REQUESTS = 60;

    private final CoordinatorAddress coordinator;
    private final NetworkId network;
    private final LocalEntries local;
    private final Function<Ask, Answer> link;

    Previewer(CoordinatorAddress coordinator, NetworkId network, LocalEntries local, Function<Ask, Answer> link) {
        this.coordinator = coordinator;
        this.network = network;
        this.local = local;
        this.link = link;
    }

    Preview preview(RegistrationClient registrationClient, Moment now) throws CoordinatorException {
        RegistrationClient.Outcome outcome =
                registrationClient.answered(link.apply(registrationClient.request(true, now)));
        if (outcome.again()) {
            outcome = registrationClient.answered(link.apply(registrationClient.request(true, now)));
        }
        String reason = outcome.text();
        Registered registered = outcome.registered().orElseThrow(() -> new CoordinatorException(reason));
        String token = registered.token();
        Compared compared = ask(
                new Ask(EntryExchange.COMPARE, JsonText.write(local.read(Differences::question)), token),
                Compared.class);
        Differences found;
        try {
            found = Differences.NONE.next(local, compared);
        } catch (MalformedException e) {
            throw malformedAnswer(e);
        }
        List<Entry> missing = fetch(found, token);
        return new Preview(missing, new TreeSet<>(found.lacking().keySet()), compared.members(), compared.reporting());
    }

    private List<Entry> fetch(Differences found, String token) throws CoordinatorException {
        List<Entry> missing = new ArrayList<>();
        boolean more = !found.wanted().isEmpty();
        for (int i = 0; i < MAX_REQUESTS && more; i++) {
            Entries entries = ask(new Ask(EntryExchange.WANTED, JsonText.write(found.request()), token), Entries.class);
            ReceivedEntries arrivals = ReceivedEntries.of(entries.entries(), network);
            if (!arrivals.fault().isEmpty()) {
                throw new CoordinatorException(coordinator + " is not to be trusted: " + arrivals.fault());
            }
            missing.addAll(arrivals.entries());
            found.arrived(arrivals.entries());
            more = entries.more() && !arrivals.entries().isEmpty();
        }
        return missing;
    }

    private <T> T ask(Ask ask, Class<T> type) throws CoordinatorException {
        Answer answer = link.apply(ask);
        if (!answer.isGood()) {
            throw new CoordinatorException(
                    answer.reason().isEmpty()
                            ? coordinator + " refuses to compare (HTTP " + answer.status() + "): try again in a minute"
                            : answer.reason());
        }
        try {
            return JsonText.read(answer.body(), type);
        } catch (MalformedException e) {
            throw malformedAnswer(e);
        }
    }

    private CoordinatorException malformedAnswer(MalformedException e) {
        return new CoordinatorException("what " + coordinator + " answers makes no sense: " + e.getMessage(), e);
    }
}
