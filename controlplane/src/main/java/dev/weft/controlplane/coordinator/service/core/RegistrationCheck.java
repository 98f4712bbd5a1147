package dev.weft.controlplane.coordinator.service.core;

import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.coordinator.protocol.Bodies.Register;
import dev.weft.controlplane.coordinator.protocol.Reason;
import dev.weft.controlplane.coordinator.protocol.Registration;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.ledger.Ledger;

/** Allows only members of this network to register, according to the signed entries. */
final class RegistrationCheck {
    /** A machine presents its admission and those of its inviters, up to the founder, and any recovery. */
    static final int MAX_SHOWN_ENTRIES = 100;

    private final Crypto crypto;
    private final Ledger ledger;
    private final EntryReceiver receiver;
    private final String tlsKey;

    /**
     * Creates the check.
     *
     * @param tlsKey the coordinator's key, as machines pin it
     */
    RegistrationCheck(Crypto crypto, Ledger ledger, EntryReceiver receiver, String tlsKey) {
        this.crypto = crypto;
        this.ledger = ledger;
        this.receiver = receiver;
        this.tlsKey = tlsKey;
    }

    /** Validates everything except the registration number. */
    NodeId identify(Register request) throws RefusedException {
        if (!request.network().equals(ledger.network().toString())) {
            throw new RefusedException(
                    Reason.OTHER_NETWORK,
                    "this coordinator serves network " + ledger.network() + ", not " + safe(request.network()));
        }
        PublicKey32 key = key(request.key());
        if (!Registration.isSigned(crypto, key, ledger.network(), tlsKey, request)) {
            throw new RefusedException(
                    Reason.FORGED,
                    "the signature does not match the machine's key, this coordinator's key and the number");
        }
        NodeId node = NodeId.of(key);
        if (request.entries().size() > MAX_SHOWN_ENTRIES) {
            throw new RefusedException(
                    Reason.TOO_LARGE, "a machine shows at most " + MAX_SHOWN_ENTRIES + " entries when it registers");
        }
        if (request.visit()) {
            requireMember(node, ledger.record(node).isPresent() ? ledger : shownBy(request));
            return node;
        }
        if (ledger.record(node).isEmpty()
                || (ledger.overruledBy(node).isPresent()
                        && ledger.recoveryKeys().exists())) {
            receiver.take(request.entries(), node);
        }
        requireMember(node);
        return node;
    }

    /** Builds a temporary ledger from the entries that a visitor presents; none of them are stored. */
    private Ledger shownBy(Register request) {
        Ledger shown = new Ledger(ledger.network(), crypto, new NodeId(0, 0));
        EntryReceiver aside = new EntryReceiver(shown, new EntryLog(), new Effects(), 0);
        aside.take(request.entries(), null);
        return shown;
    }

    /** Refuses the machine unless it is a current member. */
    void requireMember(NodeId node) throws RefusedException {
        requireMember(node, ledger);
    }

    private static void requireMember(NodeId node, Ledger ledger) throws RefusedException {
        if (ledger.overruledBy(node).isPresent()) {
            throw new RefusedException(Reason.OUT, "machine " + node.shortText() + " was removed from the network");
        }
        var record = ledger.record(node);
        if (record.isEmpty()) {
            throw new RefusedException(
                    Reason.STRANGER,
                    "machine " + node.shortText()
                            + " is not known here, and showed no admission that goes back to the network's founder");
        }
        if (record.get().status() == MemberStatus.LEFT) {
            throw new RefusedException(Reason.OUT, "machine " + node.shortText() + " has left the network");
        }
    }

    private static PublicKey32 key(String text) throws RefusedException {
        try {
            return PublicKey32.parse(text);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(Reason.MALFORMED, "the machine's key is not valid: " + e.getMessage());
        }
    }

    private static String safe(String text) {
        return text.matches("[a-z2-7]{26}") ? text : "what the request names";
    }
}
