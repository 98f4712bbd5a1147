package dev.weft.simulator.chat;

import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.DirectState;
import dev.weft.chat.conversation.GroupBody;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.Announcement;
import dev.weft.chat.core.ChatCore;
import dev.weft.chat.core.Roster;
import dev.weft.chat.core.step.ChatConfig;
import dev.weft.chat.core.step.ChatStep;
import dev.weft.chat.core.step.Notice;
import dev.weft.chat.store.MemoryChatStore;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A few chats that the test connects explicitly. Their frames arrive immediately and in order. */
final class Circle {
    static final Crypto CRYPTO = new BouncyCastleCrypto();
    static final NetworkId NETWORK = new NetworkId(3, 3);

    final SplittableRandom random = new SplittableRandom(20_260_103);
    final Map<String, Chat> chats = new LinkedHashMap<>();
    private final Queue<Runnable> inFlight = new ArrayDeque<>();
    long now = 1_000_000;
    /** How far the wall clocks are ahead. */
    long aheadMillis;

    /** The maximum number of deliveries per call to {@link #settle}. */
    int maxDeliveries = Integer.MAX_VALUE;

    private long lastConnection;

    /** One chat in the circle. */
    final class Chat {
        final String name;
        final NodeId member;
        ChatIdentity identity = identity();
        ChatConfig config = ChatConfig.defaults(NETWORK);
        MemoryChatStore store = new MemoryChatStore();
        ChatCore core;
        /** The peer of each connection, by connection number. */
        final Map<Long, Chat> others = new LinkedHashMap<>();

        final List<ChatStep.Closing> closings = new ArrayList<>();
        final List<byte[]> sent = new ArrayList<>();
        final List<Notice> notices = new ArrayList<>();
        boolean isMuted;
        /** How often the chat had to wait for a disk sync. */
        int syncs;

        /** The disk for its files, if any. */
        @Nullable
        FileDisk disk;

        Chat(String name, long member) {
            this.name = name;
            this.member = new NodeId(5, member);
            this.core = new ChatCore(config, identity, CRYPTO, random, store, time());
        }

        NodeId id() {
            return identity.chatId();
        }

        void restart() {
            List.copyOf(others.values()).forEach(other -> disconnect(this, other));
            core = new ChatCore(config, identity, CRYPTO, random, store, time());
            carryOut(this);
            settle();
        }

        void roster(Chat... members) {
            List<Roster.Member> list = new ArrayList<>();
            for (Chat each : members) {
                list.add(new Roster.Member(
                        each.member,
                        each.name,
                        MemberStatus.ALIVE,
                        "",
                        "",
                        new Announcement(each.identity.key(), each.identity.seal())));
            }
            core.roster(new Roster(true, list), time());
            carryOut(this);
        }

        void hear(long connection, byte[] frame) {
            core.received(connection, frame, time());
            carryOut(this);
            settle();
        }

        long counted(String name) {
            return core.counters().getOrDefault(name, 0L);
        }

        List<String> texts() {
            return store.all(Scope.GROUP).stream()
                    .filter(ConversationItem.Group.class::isInstance)
                    .map(item -> ((ConversationItem.Group) item).text())
                    .toList();
        }

        DirectState state(ConversationItem.Direct item) {
            return store.direct(item.message().id()).orElseThrow().state();
        }
    }

    ChatIdentity identity() {
        return ChatIdentity.of(CRYPTO, PrivateKey32.random(random), PrivateKey32.random(random));
    }

    /** Chats that know each other, and are ready to write. */
    static Circle of(String... names) {
        Circle circle = new Circle();
        long member = 1;
        for (String name : names) {
            circle.chats.put(name, circle.new Chat(name, member++));
        }
        circle.rosters();
        circle.pass(5_000);
        return circle;
    }

    void rosters() {
        Chat[] all = chats.values().toArray(Chat[]::new);
        chats.values().forEach(chat -> chat.roster(all));
        settle();
    }

    Chat get(String name) {
        return java.util.Objects.requireNonNull(chats.get(name));
    }

    Moment time() {
        return new Moment(now, 1_800_000_000_000L + now + aheadMillis);
    }

    /** Advances time in steps. */
    void pass(long millis) {
        long end = now + millis;
        while (now < end) {
            now = Math.min(end, now + 250);
            for (Chat chat : chats.values()) {
                if (now >= chat.core.nextWakeMillis()) {
                    chat.core.wake(time());
                    carryOut(chat);
                }
            }
            settle();
        }
    }

    /** Connects two chats and returns the connection number, which is the same at both ends. */
    long join(Chat one, Chat two) {
        long connection = ++lastConnection;
        one.others.put(connection, two);
        two.others.put(connection, one);
        one.core.connected(connection, two.id(), two.core.startNumber(), time());
        carryOut(one);
        two.core.connected(connection, one.id(), one.core.startNumber(), time());
        carryOut(two);
        settle();
        return connection;
    }

    void disconnect(Chat one, Chat two) {
        for (Map.Entry<Long, Chat> each : List.copyOf(one.others.entrySet())) {
            if (each.getValue().equals(two)) {
                one.others.remove(each.getKey());
                two.others.remove(each.getKey());
                one.core.disconnected(each.getKey(), "cut", time());
                carryOut(one);
                two.core.disconnected(each.getKey(), "cut", time());
                carryOut(two);
            }
        }
        settle();
    }

    void say(Chat chat, String text) {
        try {
            chat.core.sendGroup(text, time());
        } catch (ChatRefusedException e) {
            throw new AssertionError(e);
        }
        carryOut(chat);
        settle();
    }

    ConversationItem.Direct sendDirect(Chat from, Chat to, String text) {
        try {
            ConversationItem.Direct item = from.core.sendDirect(to.id(), text, time());
            carryOut(from);
            settle();
            return item;
        } catch (ChatRefusedException e) {
            throw new AssertionError(e);
        }
    }

    void carryOut(Chat chat) {
        ChatStep step = chat.core.takeStep();
        chat.store.write(step.writes());
        chat.syncs += step.canWait() ? 0 : 1;
        for (ChatStep.Outgoing outgoing : step.sends()) {
            chat.sent.add(outgoing.frame());
            Chat other = chat.others.get(outgoing.connection());
            if (other != null && !chat.isMuted) {
                inFlight.add(() -> {
                    if (other.others.containsKey(outgoing.connection())) {
                        other.core.received(outgoing.connection(), outgoing.frame(), time());
                        carryOut(other);
                    }
                });
            }
        }
        chat.closings.addAll(step.closes());
        chat.notices.addAll(step.notices());
        ChatCore core = chat.core;
        FileDisk disk = chat.disk;
        if (disk != null) {
            core.files().takeWork().stream()
                    .map(disk::carryOut)
                    .forEach(result -> inFlight.add(() -> {
                        if (chat.core.equals(core)) {
                            result.accept(core.files(), time());
                            carryOut(chat);
                        }
                    }));
        }
    }

    void settle() {
        for (int done = 0; done < maxDeliveries && !inFlight.isEmpty(); done++) {
            inFlight.remove().run();
        }
    }

    /** Builds a message for a feed that the test constructs itself. */
    static Entry entry(Chat chat, long sequence, long time) {
        return Entry.sign(
                CRYPTO,
                chat.identity.signing(),
                chat.identity.key(),
                sequence,
                sequence == 1 ? Entry.noPrevious() : new byte[Entry.HASH_BYTES],
                time,
                GroupBody.KIND,
                new GroupBody(5, List.of(), "text " + sequence).encode());
    }
}
