package dev.weft.chat;

import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.core.ChatCore;
import dev.weft.chat.core.Roster;
import dev.weft.chat.core.step.ChatConfig;
import dev.weft.chat.core.step.ChatStep;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.files.FileFolder;
import dev.weft.chat.files.FileWorker;
import dev.weft.chat.net.ChatNetwork;
import dev.weft.chat.net.LocalChat;
import dev.weft.chat.net.Peer;
import dev.weft.chat.net.PeerEvents;
import dev.weft.chat.store.sqlite.SqliteChatStore;
import dev.weft.chat.store.sqlite.StoredRetention;
import dev.weft.controlplane.feed.StoreException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Clock;
import dev.weft.controlplane.time.Moment;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * A core with its store and connections. When a write to the store fails, all three are discarded and rebuilt from
 * disk. This is the same as crash recovery, which the core is designed for. Owner thread only.
 */
final class Session implements AutoCloseable {
    /** The most frames that are batched before their step is carried out. */
    static final int MAX_GATHERED_FRAMES = 128;

    private static final Logger LOG = LoggerFactory.getLogger(Session.class);

    private final SqliteChatStore store;
    private final ChatCore core;
    private final ChatNetwork network;
    private final FileWorker worker;
    private List<Notice> notices = new ArrayList<>();
    private List<Promise> promises = new ArrayList<>();
    private int gathered;
    private final IntakePause pause = new IntakePause();

    /** A response that is waiting for a disk write. */
    private record Promise(Runnable kept, Consumer<ChatException> broken) {}

    private Session(SqliteChatStore store, ChatCore core, FileWorker worker, NetworkMaker maker) throws IOException {
        this.worker = worker;
        this.store = store;
        this.core = core;
        this.network = maker.make(new FromPeers());
    }

    private interface NetworkMaker {
        ChatNetwork make(PeerEvents events) throws IOException;
    }

    /** Opens the store, starts a session, and stores the core's initial writes. */
    static Session begin(
            Path file,
            ChatConfig config,
            StoredRetention said,
            ChatIdentity identity,
            Crypto crypto,
            RandomGenerator random,
            int port,
            FileFolder files,
            FileWorker worker)
            throws IOException {
        SqliteChatStore store = SqliteChatStore.open(file, config.network(), identity.chatId());
        Session session = null;
        try {
            store.keep(said);
            ChatCore core = new ChatCore(
                    keeping(config, store),
                    identity,
                    crypto,
                    random,
                    store,
                    Clock.system().now());
            LocalChat local = new LocalChat(config.network(), identity.key(), identity.signing(), core::startNumber);
            loadFiles(core, files);
            session = new Session(store, core, worker, events -> new ChatNetwork(crypto, local, port, random, events));
            session.carryOut();
            return session;
        } catch (IOException | RuntimeException e) {
            // On a full disk this is tried again and again, so it must leave no selector open.
            if (session == null) {
                store.close();
            } else {
                session.close();
            }
            throw e;
        }
    }

    static ChatConfig keeping(ChatConfig config, SqliteChatStore store) {
        StoredRetention kept = store.retention();
        return config.withRetention(kept.messages(), TimeUnit.DAYS.toMillis(kept.days()));
    }

    /** Tells a new core which files are on the disk. */
    static void loadFiles(ChatCore core, FileFolder files) throws IOException {
        files.list().forEach(found -> core.files().found(found.file(), found.bytes(), found.isWhole()));
        files.unwanted().forEach(core.files()::unwanted);
        core.files().begin(Clock.system().now());
    }

    ChatCore core() {
        return core;
    }

    SqliteChatStore store() {
        return store;
    }

    ChatNetwork network() {
        return network;
    }

    void roster(Roster roster) {
        carryOut();
        core.roster(roster, Clock.system().now());
        carryOut();
    }

    void peers(List<Peer> peers, List<InetAddress> own, long incarnation) {
        network.peers(peers, own, incarnation, Clock.system().monotonicMillis());
    }

    /** Waits until there is work to do, for at most {@code maximumMillis}. */
    void await(long maximumMillis) throws IOException {
        network.await(maximumMillis > 0 ? Math.min(maximumMillis, untilDueMillis()) : 0);
    }

    private long untilDueMillis() {
        return Math.min(core.nextWakeMillis(), network.nextWakeMillis())
                - Clock.system().monotonicMillis();
    }

    /** How long connections may be left unread if nobody watches; see {@link IntakePause}. */
    long pauseMillis() {
        long left = pause.leftMillis(Clock.system().monotonicMillis());
        return left > 0 ? Math.min(left, untilDueMillis()) : 0;
    }

    /** Processes network input. Its effects are batched until {@link #carryOut}. */
    void turn() {
        network.turn(Clock.system().monotonicMillis());
    }

    /** Wakes the core if it is due. No batch may be pending. */
    void wake() {
        Moment now = Clock.system().now();
        if (now.millis() >= core.nextWakeMillis()) {
            core.wake(now);
            carryOut();
        }
    }

    /** Passes the result of a file operation to the core. */
    void applyFileResult(FileWorker.Result result) {
        result.applyTo(core.files(), Clock.system().now());
        carryOut();
    }

    /** Calls {@code kept} once the current batch is stored, or {@code broken} if it never will be. */
    void promise(Runnable kept, Consumer<ChatException> broken) {
        promises.add(new Promise(kept, broken));
    }

    /** Fails the pending responses when the session ends before the batch is stored. */
    void breakPromises(ChatException why) {
        List<Promise> all = promises;
        promises = new ArrayList<>();
        all.forEach(promise -> promise.broken.accept(why));
    }

    /**
     * Carries out the core's step for the whole batch: stores it in one transaction, then sends.
     *
     * @throws StoreException when storing fails; nothing has been sent then, and this session must end
     */
    void carryOut() {
        gathered = 0;
        ChatStep step = core.takeStep();
        if (!step.isEmpty()) {
            carryOut(step);
        }
        core.files().takeWork().forEach(worker::begin);
        List<Promise> kept = promises;
        promises = new ArrayList<>();
        kept.forEach(promise -> promise.kept.run());
    }

    private void carryOut(ChatStep step) {
        if (step.canWait()) {
            store.writeSoon(step.writes());
        } else {
            store.write(step.writes());
        }
        long now = Clock.system().monotonicMillis();
        for (ChatStep.Outgoing send : step.sends()) {
            network.send(send.connection(), send.frame(), now);
            pause.saw(send.frame(), now);
        }
        network.flush(now);
        for (ChatStep.Closing closing : step.closes()) {
            network.refuse(closing.connection(), closing.reason());
        }
        notices.addAll(step.notices());
        for (ChatStep.LogLine line : step.logs()) {
            LoggingEventBuilder event = line.isWarning() ? LOG.atWarn() : LOG.atInfo();
            event = event.setMessage(line.name());
            for (Map.Entry<String, Object> field : line.fields().entrySet()) {
                event = event.addKeyValue(field.getKey(), field.getValue());
            }
            event.log();
        }
    }

    /** Returns the notices since the last call. */
    List<Notice> takeNotices() {
        if (notices.isEmpty()) {
            return List.of();
        }
        List<Notice> taken = notices;
        notices = new ArrayList<>();
        return taken;
    }

    /**
     * Passes network events to the core. Frames are batched, because on a slow disk a large transaction takes hardly
     * longer than a small one. The batch is carried out before any other event is passed on.
     */
    private final class FromPeers implements PeerEvents {
        @Override
        public void connected(long connection, NodeId chatId, long startNumber) {
            carryOut();
            core.connected(connection, chatId, startNumber, Clock.system().now());
            carryOut();
        }

        @Override
        public void received(long connection, byte[] frame) {
            Moment now = Clock.system().now();
            pause.saw(frame, now.millis());
            core.received(connection, frame, now);
            gathered++;
            if (gathered >= MAX_GATHERED_FRAMES) {
                carryOut();
            }
        }

        @Override
        public void disconnected(long connection, String cause) {
            carryOut();
            core.disconnected(connection, cause, Clock.system().now());
            carryOut();
        }
    }

    /** Closes the connections without involving the core, whose state may be ahead of the store. */
    @Override
    public void close() {
        worker.close();
        breakPromises(new ChatException("the chat is shutting down"));
        try {
            network.abandon();
        } catch (IOException e) {
            LOG.warn("close.failed", e);
        }
        store.close();
    }
}
