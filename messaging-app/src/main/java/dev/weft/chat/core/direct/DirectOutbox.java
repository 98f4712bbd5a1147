package dev.weft.chat.core.direct;

import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ChatRefusedException.Reason;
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
import dev.weft.chat.core.step.Connections;
import dev.weft.chat.core.step.CoreContext;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.core.step.Peers;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.store.StoredState;
import dev.weft.chat.text.Content;
import dev.weft.chat.text.ContentCodec;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.time.Backoff;
import dev.weft.controlplane.time.Moment;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing direct messages that have no receipt yet; {@link DirectState} lists their state transitions. A message
 * and its new state are stored before the frame is sent, so after a crash an unsent message may count as sent, but
 * never the reverse.
 */
public final class DirectOutbox {
    /** The most messages in flight to one receiver without a receipt; the rest wait. */
    private static final int MAX_SENT_PER_PEER = 64;

    /** Retries on one connection back off up to this multiple of the first delay. */
    private static final int MAX_RETRY_FACTOR = 32;

    private static final String NAMESAKE = "its machine is dead, and another one has its name now: if that is the same,"
            + " reinstalled, write to it again: only the former one can read this";

    private final CoreContext context;
    private final Peers peers;
    private final Connections connections;
    private final Sealing sealing;
    private final Map<MessageId.Direct, Open> open = new LinkedHashMap<>();
    /** Expired messages that may still get a late receipt. */
    private final Map<MessageId.Direct, StoredDirect> expired = new LinkedHashMap<>();

    /** A message whose delivery is still being attempted. */
    private static final class Open {
        StoredDirect message;
        long connection;
        long retryAtMillis = Long.MAX_VALUE;
        final Backoff retries;

        Open(StoredDirect message, long retryMillis) {
            this.message = message;
            this.retries = new Backoff(retryMillis, MAX_RETRY_FACTOR * retryMillis);
        }
    }

    public DirectOutbox(CoreContext context, Peers peers, Connections connections, StoredState state, Moment now) {
        this.context = context;
        this.peers = peers;
        this.connections = connections;
        this.sealing = new Sealing(context.crypto);
        state.askable().forEach(message -> expired.put(message.id(), message));
        for (StoredDirect stored : state.open()) {
            Open found = new Open(stored, context.config.retryMillis());
            open.put(stored.id(), found);
            if (stored.state() == DirectState.SENT) {
                move(found, DirectState.UNKNOWN, "this chat was restarted before a receipt came");
                context.evidence(stored.id(), Evidence.What.RESTARTED, now, stored.to(), 0, "");
            }
        }
    }

    /** Writes and queues a new message. */
    public ConversationItem.Direct write(NodeId to, String text, Moment now) throws ChatRefusedException {
        StoreWrite.PeerKnown receiver = peers.get(to)
                .filter(peer -> !to.equals(context.self))
                .orElseThrow(() -> new ChatRefusedException(
                        Reason.UNKNOWN_RECEIVER, "nobody with the chat id " + to + " is known here"));
        String gone = peers.goneBecause(to);
        if (!gone.isEmpty()) {
            throw new ChatRefusedException(
                    Reason.RECEIVER_GONE, "nothing can be delivered to " + receiver.name() + ": " + gone);
        }
        MessageId.Direct id = new MessageId.Direct(context.random.nextLong(), context.random.nextLong());
        byte[] sealed = sealing.seal(text, id, context.self, to, receiver.seal(), PrivateKey32.random(context.random))
                .orElseThrow(() -> new ChatRefusedException(
                        Reason.RECEIVER_GONE, receiver.name() + " announces a key for which nothing can be sealed"));
        long wallMillis = Math.max(0, now.wallMillis());
        DirectMessage message = DirectMessage.sign(
                context.crypto,
                context.identity.signing(),
                context.config.network(),
                id,
                context.self,
                to,
                context.nextTime(now),
                wallMillis,
                sealed);
        StoredDirect stored = new StoredDirect(
                id,
                context.self,
                to,
                true,
                message.time(),
                wallMillis,
                wallMillis,
                wallMillis + context.config.directExpiryMillis(),
                text,
                message.encode(),
                DirectState.QUEUED,
                "",
                null,
                0);
        ConversationItem.Direct item = new ConversationItem.Direct(context.nextArrival(), stored, false);
        open.put(id, new Open(stored, context.config.retryMillis()));
        context.counters.count("directs.written");
        context.outbox.add(item);
        context.evidence(id, Evidence.What.WRITTEN, now, to, 0, "");
        connections.to(to).ifPresent(connection -> send(connection, now));
        return item;
    }

    public void requireRoom(NodeId to, int messages) throws ChatRefusedException {
        if (open.size() + messages > ChatLimits.MAX_OPEN_DIRECTS
                || openTo(to) + messages > ChatLimits.MAX_OPEN_DIRECTS_PER_PEER) {
            throw new ChatRefusedException(
                    Reason.QUEUE_FULL, "too many direct messages are waiting for a receipt from " + peers.nameOf(to));
        }
    }

    public int openTo(NodeId to) {
        return (int) open.values().stream()
                .filter(found -> found.message.to().equals(to))
                .count();
    }

    public int count(DirectState state) {
        return (int) open.values().stream()
                .filter(found -> found.message.state() == state)
                .count();
    }

    /** Sends the messages queued for the connection's peer, up to the in-flight limit. */
    void send(Connection connection, Moment now) {
        int inFlight = (int) open.values().stream()
                .filter(found -> found.connection == connection.id)
                .count();
        for (Open found : List.copyOf(open.values())) {
            boolean isNext = found.message.to().equals(connection.peer)
                    && found.message.state() != DirectState.SENT
                    && inFlight < MAX_SENT_PER_PEER;
            if (isNext) {
                inFlight++;
                found.connection = connection.id;
                found.retries.reset();
                move(found, DirectState.SENT, "");
                transmit(found, connection, now);
            }
        }
    }

    private void transmit(Open found, Connection connection, Moment now) {
        found.retryAtMillis = now.millis() + found.retries.next();
        context.counters.count("directs.sent");
        context.send(connection, new Frame.Direct(found.message.wire()));
        context.evidence(found.message.id(), Evidence.What.SENT, now, connection.peer, connection.id, "");
    }

    /**
     * On a new connection, asks about expired messages, which the peer may have stored after all, and sends queued
     * ones.
     */
    public void connected(Connection connection, Moment now) {
        for (StoredDirect message : expired.values()) {
            if (message.to().equals(connection.peer)) {
                context.send(connection, new Frame.ReceiptAsked(message.id()));
                context.evidence(message.id(), Evidence.What.ASKED, now, connection.peer, connection.id, "");
            }
        }
        send(connection, now);
    }

    public void disconnected(Connection connection, String cause, Moment now) {
        for (Open found : open.values()) {
            if (found.connection == connection.id) {
                found.connection = 0;
                found.retryAtMillis = Long.MAX_VALUE;
                move(found, DirectState.UNKNOWN, "the connection broke before a receipt came: " + cause);
                context.evidence(
                        found.message.id(), Evidence.What.LINK_BROKE, now, connection.peer, connection.id, cause);
            }
        }
    }

    /** Handles a receipt, which counts only if the message's receiver signed it. */
    public void receipt(Connection connection, byte[] wire, Moment now) throws MalformedException {
        Receipt receipt = Receipt.decode(wire);
        Open found = open.get(receipt.id());
        StoredDirect message = found == null ? expired.get(receipt.id()) : found.message;
        if (message == null) {
            context.counters.count("receipts.repeated");
            return;
        }
        boolean isValid = peers.get(message.to())
                .filter(peer -> receipt.isFor(message, context.crypto, peer.key(), context.config.network()))
                .isPresent();
        if (!isValid) {
            context.counters.count("receipts.forged");
            context.outbox.log(true, "receipt-forged", "message", receipt.id(), "from", connection.peer);
            return;
        }
        context.counters.count("directs.delivered");
        context.evidence(
                message.id(),
                Evidence.What.RECEIPT,
                now,
                connection.peer,
                connection.id,
                "stored there at " + java.time.Instant.ofEpochMilli(receipt.storedAtMillis()) + " by its clock");
        recordState(message.id(), DirectState.DELIVERED, "", wire);
        open.remove(message.id());
        expired.remove(message.id());
        send(connection, now);
    }

    /** Expires messages that can no longer be delivered, and resends those whose receipt is overdue. */
    public void expireAndRetry(Moment now) {
        long aged = context.agedMillis(context.config.directExpiryMillis(), now);
        for (Open found : List.copyOf(open.values())) {
            String gone = peers.hasLost(found.message.to(), found.message.time())
                    ? Peers.REMOVED
                    : peers.goneBecause(found.message.to());
            // The receiver keeps a deleted text for as long as it is off.
            boolean isOver = aged >= found.message.expiresAtMillis()
                    && ContentCodec.decode(found.message.text()).kind() != Content.Kind.DELETION;
            if (!gone.isEmpty() || isOver) {
                expire(found, gone.isEmpty() ? "it expired before a receipt came" : gone, now);
            } else if (now.millis() >= found.retryAtMillis) {
                connections.get(found.connection).ifPresent(connection -> transmit(found, connection, now));
            }
        }
    }

    /**
     * Flags messages that will probably never be delivered: their receiver is dead and another machine has its name.
     */
    public void flagNamesakes() {
        Map<NodeId, Boolean> hasNamesake = new HashMap<>();
        for (Open found : open.values()) {
            StoredDirect message = found.message;
            if (message.state() != DirectState.SENT
                    && !message.reason().equals(NAMESAKE)
                    && hasNamesake.computeIfAbsent(message.to(), peers::hasNamesake)) {
                move(found, message.state(), NAMESAKE);
            }
        }
    }

    /** Stops sending a message that was erased. If it has arrived, its receipt still counts. */
    public void erased(StoredDirect stub, Moment now) {
        Open found = open.get(stub.id());
        if (found != null) {
            found.message = found.message.erased(stub.text(), stub.wire());
            expire(
                    found,
                    found.message.state() == DirectState.QUEUED
                            ? "it was deleted before it was sent"
                            : "it was deleted before a receipt came",
                    now);
            context.outbox.write(new StoreWrite.Flagged(stub.id(), false));
        }
        expired.computeIfPresent(stub.id(), (id, message) -> message.erased(stub.text(), stub.wire()));
    }

    private void expire(Open found, String reason, Moment now) {
        boolean wasSent = found.message.state() != DirectState.QUEUED;
        move(found, DirectState.EXPIRED, reason);
        context.evidence(found.message.id(), Evidence.What.EXPIRED, now, null, 0, reason);
        open.remove(found.message.id());
        if (wasSent) {
            expired.put(found.message.id(), found.message);
            if (expired.size() > StoredState.MAX_ASKABLE) {
                expired.remove(expired.keySet().iterator().next());
            }
        }
        Optional<Connection> connection = connections.to(found.message.to());
        connection.ifPresent(to -> send(to, now));
    }

    private void move(Open found, DirectState state, String reason) {
        found.message = found.message.moved(state, reason, null);
        recordState(found.message.id(), state, reason, null);
    }

    private void recordState(MessageId.Direct id, DirectState state, String reason, byte @Nullable [] receipt) {
        context.outbox.write(new StoreWrite.DirectMoved(id, state, reason, receipt));
        context.outbox.notice(new Notice.DirectMoved(id));
    }

    public long nextWakeMillis() {
        return open.values().stream()
                .mapToLong(found -> found.retryAtMillis)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
