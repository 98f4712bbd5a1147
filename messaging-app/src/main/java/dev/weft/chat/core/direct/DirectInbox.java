package dev.weft.chat.core.direct;

import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.DirectState;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.chat.core.frame.DirectMessage;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.frame.Receipt;
import dev.weft.chat.core.frame.Sealing;
import dev.weft.chat.core.step.Connection;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Peers;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.text.ContentCodec;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Hashes;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Handles incoming direct messages. Each is stored with its receipt, and the receipt is sent once both are on disk. A
 * duplicate gets the same receipt and is not shown again.
 */
public final class DirectInbox {
    private final CoreContext context;
    private final Peers peers;
    private final Sealing sealing;
    /** Messages from the current step, which are not in the store yet. */
    private final Map<MessageId.Direct, StoredDirect> fresh = new HashMap<>();

    public DirectInbox(CoreContext context, Peers peers) {
        this.context = context;
        this.peers = peers;
        this.sealing = new Sealing(context.crypto);
    }

    /** Called when the step is taken; its messages are in the store from then on. */
    public void settle() {
        fresh.clear();
    }

    private Optional<StoredDirect> known(MessageId.Direct id) {
        StoredDirect found = fresh.get(id);
        return found != null ? Optional.of(found) : context.store.direct(id);
    }

    public void take(Connection connection, byte[] wire, Moment now) throws MalformedException {
        DirectMessage message = DirectMessage.decode(wire);
        NodeId from = connection.peer;
        if (!message.from().equals(from) || !message.to().equals(context.self)) {
            context.counters.count("directs.wrong-ends");
            return;
        }
        Optional<StoreWrite.PeerKnown> sender = peers.get(from);
        if (sender.isEmpty() || !message.isSignedBy(context.crypto, sender.get().key(), context.config.network())) {
            context.counters.count("directs.bad-signature");
            return;
        }
        Optional<StoredDirect> known = known(message.id());
        if (known.isPresent()) {
            repeat(connection, known.get(), wire, now);
            return;
        }
        Optional<String> text = sealing.open(message, context.identity.sealing(), context.identity.seal());
        if (text.isEmpty()) {
            context.counters.count("directs.cannot-open");
            return;
        }
        store(connection, message, text.get(), wire, now);
    }

    private void store(Connection connection, DirectMessage message, String text, byte[] wire, Moment now) {
        long wallMillis = Math.max(0, now.wallMillis());
        byte[] receipt = Receipt.sign(
                        context.crypto, context.identity.signing(), context.config.network(), message, wallMillis)
                .encode();
        StoredDirect stored = new StoredDirect(
                message.id(),
                message.from(),
                message.to(),
                false,
                message.time(),
                message.writtenAtMillis(),
                wallMillis,
                0,
                text,
                wire,
                DirectState.DELIVERED,
                "",
                receipt,
                0);
        fresh.put(stored.id(), stored);
        context.witness(message.time());
        ConversationItem.Direct item = new ConversationItem.Direct(
                context.nextArrival(), stored, !ContentCodec.decode(text).isAddition());
        context.counters.count("directs.received");
        context.outbox.add(item);
        context.evidence(stored.id(), Evidence.What.RECEIVED, now, connection.peer, connection.id, "");
        sendReceipt(connection, stored, Evidence.What.RECEIPT_GIVEN, now);
    }

    private void repeat(Connection connection, StoredDirect known, byte[] wire, Moment now) {
        boolean isSame = !known.isOutgoing()
                && known.from().equals(connection.peer)
                && (known.wire().length == 0 || Arrays.equals(known.wireHash(), Hashes.sha256(wire)));
        context.counters.count(isSame ? "directs.repeated" : "directs.id-of-another");
        if (isSame) {
            sendReceipt(connection, known, Evidence.What.REPEATED, now);
        }
    }

    /** A sender asks whether one of its expired messages was stored here. */
    public void asked(Connection connection, MessageId.Direct id, Moment now) {
        known(id)
                .filter(known -> !known.isOutgoing() && known.from().equals(connection.peer))
                .ifPresent(known -> sendReceipt(connection, known, Evidence.What.REPEATED, now));
    }

    private void sendReceipt(Connection connection, StoredDirect stored, Evidence.What what, Moment now) {
        byte[] receipt = stored.receipt();
        if (receipt != null) {
            context.send(connection, new Frame.ReceiptGiven(receipt));
            context.evidence(stored.id(), what, now, connection.peer, connection.id, "");
        }
    }
}
