package dev.weft.simulator.chat;

import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.ChatCore;
import dev.weft.chat.core.step.ChatConfig;
import dev.weft.chat.store.MemoryChatStore;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.time.Backoff;
import dev.weft.controlplane.time.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One machine: keys, a disk, a clock, its agent's view, and a core while its chat runs. */
final class ChatMachine {
    final int index;
    final String name;
    /** The machine's mesh id, which survives a reinstall of the chat. */
    final NodeId member;

    final boolean isBad;
    private final Crypto crypto;
    ChatIdentity identity;
    MemoryChatStore disk = new MemoryChatStore();
    SimulatedChatDisk platter = new SimulatedChatDisk(disk);
    /** Old copies of the disk, the oldest first. */
    final List<MemoryChatStore> backups = new ArrayList<>();

    private @Nullable ChatCore core;
    /** Distinguishes successive runs of the process. */
    int run;

    long bootedAt;
    boolean hasPower = true;
    boolean hasLeft;
    /** The process is paused until this time. */
    long pausedUntil;

    /** The disk rejects writes until this time. */
    long fullUntil;

    /** The agent does not answer until then. */
    long agentGoneUntil;

    long clockOffsetMillis;
    /** The machine was once restored from an old disk, and may have reused a sequence number. */
    boolean mayFork;

    /** Its disk is an old copy. */
    boolean wasRestored;

    /** The machine's current and former chat ids. */
    final Set<NodeId> lives = new HashSet<>();

    /** When the agent last heard from each machine, and the identity that machine announced. */
    final Map<Integer, Long> heardAt = new HashMap<>();

    final Map<Integer, ChatIdentity> announced = new HashMap<>();
    final Map<Integer, Long> dialAt = new HashMap<>();
    final Map<Integer, Backoff> dialBackoff = new HashMap<>();

    /** Frames that a malicious machine has seen and may replay. */
    final List<byte[]> overheard = new ArrayList<>();

    final ReadOracle reading = new ReadOracle(this);

    final List<SimulatedConnection.End> ends = new ArrayList<>();
    long lastConnection;
    /** The core has received input for which no step has been taken yet. */
    boolean hasGathered;

    long gatherToken;
    long wakePlannedAt = Long.MAX_VALUE;
    long wakeToken;
    long lastWakeAt;
    int wakesAtOnce;
    long bytesSent;

    ChatMachine(int index, boolean isBad, Crypto crypto, RandomGenerator random) {
        this.index = index;
        this.name = "node" + index;
        this.member = new NodeId(-1, index);
        this.isBad = isBad;
        this.crypto = crypto;
        this.identity = drawIdentity(random);
    }

    private ChatIdentity drawIdentity(RandomGenerator random) {
        ChatIdentity drawn = ChatIdentity.of(crypto, PrivateKey32.random(random), PrivateKey32.random(random));
        lives.add(drawn.chatId());
        return drawn;
    }

    void reinstall(RandomGenerator random) {
        identity = drawIdentity(random);
        disk = new MemoryChatStore();
        backups.clear();
    }

    NodeId chatId() {
        return identity.chatId();
    }

    /** All on its disk, in the order of the conversation. */
    List<Message> messages() {
        return disk.all(Scope.ALL).stream()
                .filter(Message.class::isInstance)
                .map(Message.class::cast)
                .toList();
    }

    boolean isRunning() {
        return core != null;
    }

    ChatCore core() {
        ChatCore running = core;
        if (running == null) {
            throw new IllegalStateException(name + " is down");
        }
        return running;
    }

    void boot(ChatConfig config, Moment now, RandomGenerator random) {
        bootedAt = now.millis();
        platter = new SimulatedChatDisk(disk);
        core = new ChatCore(config, identity, crypto, random, disk, now);
        run++;
    }

    void halt() {
        core = null;
        run++;
        wakeToken++;
        hasGathered = false;
        wakePlannedAt = Long.MAX_VALUE;
        pausedUntil = 0;
    }

    @Override
    public String toString() {
        return name;
    }
}
