package dev.weft.controlplane.coordinator;

import dev.weft.controlplane.coordinator.Outgoing.Answer;
import dev.weft.controlplane.coordinator.Outgoing.Ask;
import dev.weft.controlplane.coordinator.Outgoing.Failure;
import dev.weft.controlplane.coordinator.protocol.Bodies.Problem;
import dev.weft.controlplane.coordinator.protocol.Bodies.Register;
import dev.weft.controlplane.coordinator.protocol.Bodies.Registered;
import dev.weft.controlplane.coordinator.protocol.JsonText;
import dev.weft.controlplane.coordinator.protocol.Reason;
import dev.weft.controlplane.coordinator.protocol.Registration;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.feed.FeedSet;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.Event;
import dev.weft.controlplane.ledger.event.EventCodec;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Registers this machine with the coordinator and explains any failure. */
final class RegistrationClient {
    static final String PATH = "/v1/register";

    /**
     * Limits the chain of inviters, leading to the founder, that is sent to a coordinator in case it knows no members
     * yet.
     */
    private static final int MAX_SHOWN = 100;

    private final CoordinatorAddress coordinator;
    private final IdentityKeys keys;
    private final NetworkId network;
    private final Crypto crypto;
    private final LocalEntries local;
    private final NodeId self;
    private long lastNumber;

    /**
     * The result of a registration.
     *
     * @param registered empty when it failed
     * @param phase the phase that the failure implies
     * @param text a message for the user
     * @param again whether to retry immediately
     */
    record Outcome(Optional<Registered> registered, CoordinatorState.Phase phase, String text, boolean again) {
        private static Outcome failed(CoordinatorState.Phase phase, String text) {
            return new Outcome(Optional.empty(), phase, text, false);
        }
    }

    RegistrationClient(
            CoordinatorAddress coordinator, IdentityKeys keys, NetworkId network, Crypto crypto, LocalEntries local) {
        this.coordinator = coordinator;
        this.keys = keys;
        this.network = network;
        this.crypto = crypto;
        this.local = local;
        this.self = NodeId.of(crypto.signingPublicKey(keys.signing()));
    }

    NodeId self() {
        return self;
    }

    /**
     * Builds a registration request.
     *
     * @param visit whether to request read access only
     */
    Ask request(boolean visit, Moment now) {
        lastNumber = Math.max(lastNumber + 1, now.wallMillis());
        List<byte[]> shown = local.read(feeds -> Stream.concat(lineage(feeds, self).stream(), recovery(feeds))
                .limit(MAX_SHOWN)
                .toList());
        Register signed =
                Registration.sign(crypto, keys.signing(), network, coordinator.key(), lastNumber, visit, shown);
        return new Ask(PATH, JsonText.write(signed), "");
    }

    /** Returns the first entries of this machine, its inviter, that node's inviter, and so on. */
    private static List<byte[]> lineage(FeedSet feeds, NodeId self) {
        List<byte[]> shown = new ArrayList<>();
        Set<NodeId> seen = new HashSet<>();
        Optional<Entry> next = feeds.first(self);
        while (next.isPresent()
                && shown.size() < MAX_SHOWN
                && seen.add(next.get().author())) {
            shown.add(0, next.get().wire());
            next = EventCodec.decode(next.get()) instanceof Event.Admission joining
                    ? feeds.first(joining.invite().inviterId())
                    : Optional.empty();
        }
        return shown;
    }

    /** The recovery key's feed. The coordinator refuses a machine that a thief has revoked until it has seen that. */
    private static Stream<byte[]> recovery(FeedSet feeds) {
        return feeds.authorsBeginningWith(EventCodec.RECOVERY_BEGUN).stream()
                .flatMap(key -> feeds.counting(key).stream())
                .map(Entry::wire);
    }

    Outcome answered(Answer answer) {
        if (answer.failure() == Failure.OTHER_KEY) {
            return Outcome.failed(CoordinatorState.Phase.DISTRUSTED, answer.reason());
        }
        if (answer.failure() != Failure.NONE) {
            return Outcome.failed(CoordinatorState.Phase.AWAY, answer.reason());
        }
        try {
            if (answer.isGood()) {
                Registered registered = JsonText.read(answer.body(), Registered.class);
                return registered.node().equals(self.toString()) && registered.heartbeatMillis() >= 100
                        ? new Outcome(Optional.of(registered), CoordinatorState.Phase.CATCHING_UP, "", false)
                        : Outcome.failed(
                                CoordinatorState.Phase.DISTRUSTED,
                                coordinator + " sent an invalid registration response");
            }
            return refused(JsonText.read(answer.body(), Problem.class));
        } catch (MalformedException e) {
            return Outcome.failed(
                    CoordinatorState.Phase.AWAY,
                    "the server at " + coordinator + " is not a coordinator (HTTP " + answer.status() + ")");
        }
    }

    private Outcome refused(Problem problem) {
        Reason reason = Reason.of(problem.title()).orElse(Reason.FAILED);
        String text = coordinator + " refuses this machine: " + problem.detail();
        return switch (reason) {
            case REPLAYED -> {
                // This machine's clock was set back, or its state folder was copied.
                boolean isHigher = problem.number() > lastNumber && problem.number() < Long.MAX_VALUE / 2;
                lastNumber = Math.max(lastNumber, isHigher ? problem.number() : 0);
                yield new Outcome(Optional.empty(), CoordinatorState.Phase.AWAY, text, isHigher);
            }
            case FORGED, OTHER_NETWORK, STRANGER, OUT -> Outcome.failed(CoordinatorState.Phase.REFUSED, text);
            default -> Outcome.failed(CoordinatorState.Phase.AWAY, coordinator + ": " + problem.detail());
        };
    }
}
