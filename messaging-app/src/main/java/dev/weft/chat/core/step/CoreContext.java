package dev.weft.chat.core.step;

import dev.weft.chat.conversation.ChatIdentity;
import dev.weft.chat.conversation.ChatLimits;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.Evidence;
import dev.weft.chat.conversation.MessageId;
import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.store.ChatStore;
import dev.weft.chat.store.StoreWrite;
import dev.weft.chat.store.StoredState;
import dev.weft.controlplane.feed.HybridTime;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.AgeClock;
import dev.weft.controlplane.time.Moment;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** State shared by all parts of a core: its identity, dependencies, hybrid clock and counters. */
public final class CoreContext {
    private static final int MAX_TOO_LATE = 256;
    /** A shorter run does not age the messages. */
    private static final long AGE_NOTE_MILLIS = 600_000;

    public final ChatConfig config;
    public final ChatIdentity identity;
    public final NodeId self;
    public final Crypto crypto;
    public final RandomGenerator random;
    public final ChatStore store;
    public final Outbox outbox = new Outbox();
    public final Counters counters = new Counters();

    /** Observed times that are still too far ahead for the clock to follow. */
    private final NavigableSet<Long> tooLate = new TreeSet<>();

    /** The local user's machines, including this one. */
    private Set<NodeId> own = Set.of();

    private final AgeClock age;
    private long start;
    private long lastTime;
    private long lastArrival;

    public CoreContext(
            ChatConfig config,
            ChatIdentity identity,
            Crypto crypto,
            RandomGenerator random,
            ChatStore store,
            StoredState state) {
        this.config = config;
        this.identity = identity;
        this.self = identity.chatId();
        this.crypto = crypto;
        this.random = random;
        this.store = store;
        this.lastTime = Math.min(state.lastTime(), ChatLimits.LATE_TIME);
        witness(state.lastTime());
        this.lastArrival = state.lastArrival();
        this.age = new AgeClock(Math.max(config.keptMillis(), config.directExpiryMillis()));
        age.resume(state.ageNote());
        age.resumeAt(HybridTime.wallMillis(state.lastTime()));
        raiseStart(state.startNumber());
    }

    /** The time by which something with that lifetime is deleted or given up. */
    public long agedMillis(long lifetimeMillis, Moment now) {
        return age(now).millis(lifetimeMillis);
    }

    public AgeClock age(Moment now) {
        age.see(now);
        return age;
    }

    /** Call it for each step, so that a clock that is behind is stored together with what it has dated. */
    public void noteAge(Moment now) {
        age(now).takeNote(AGE_NOTE_MILLIS).ifPresent(note -> outbox.write(new StoreWrite.Aged(note)));
    }

    /** Whether the chat belongs to this machine's user. */
    public boolean isOwn(NodeId chatId) {
        return chatId.equals(self) || own.contains(chatId);
    }

    public void own(Set<NodeId> machines) {
        own = machines;
    }

    /** A message in the store or of the current step. */
    public Optional<Message> message(MessageId id) {
        return Optional.ofNullable(outbox.added().get(id))
                .or(() -> store.item(id).map(Message.class::cast));
    }

    public long start() {
        return start;
    }

    /** Raises the start number past {@code above}. It is stored before any frame that carries it is sent. */
    public void raiseStart(long above) {
        start = above + 1;
        outbox.write(new StoreWrite.StartNumber(start));
    }

    public void send(Connection connection, Frame frame) {
        outbox.send(connection.id, start, frame);
    }

    public void evidence(
            MessageId message, Evidence.What what, Moment now, @Nullable NodeId peer, long connection, String detail) {
        outbox.write(
                new StoreWrite.EvidenceAdded(new Evidence(message, what, now.wallMillis(), peer, connection, detail)));
    }

    /** The timestamp for a new write, later than every time observed so far. */
    public long nextTime(Moment now) {
        lastTime = HybridTime.next(lastTime, Math.max(0, now.wallMillis()));
        return lastTime;
    }

    /**
     * Advances the clock to an observed time, however wrong its source clock was. A time beyond
     * {@link ChatLimits#LATE_TIME} is followed only once other observed times lead up to it in small steps.
     */
    public void witness(long time) {
        if (isNear(time)) {
            follow(time);
        } else if (time > lastTime && (tooLate.size() < MAX_TOO_LATE || time < tooLate.last())) {
            tooLate.add(time);
            if (tooLate.size() > MAX_TOO_LATE) {
                tooLate.pollLast();
            }
        }
    }

    private boolean isNear(long time) {
        return time <= Math.max(ChatLimits.LATE_TIME, lastTime) + ChatLimits.LATE_STEP;
    }

    /** Ensures that the next timestamp is later than {@code time}. */
    public void follow(long time) {
        lastTime = Math.max(lastTime, time);
        while (!tooLate.isEmpty() && isNear(tooLate.first())) {
            lastTime = Math.max(lastTime, tooLate.pollFirst());
        }
    }

    /** Whether the next timestamp will be later than {@code time}. */
    public boolean isFollowed(long time) {
        return time <= lastTime;
    }

    public long lastArrival() {
        return lastArrival;
    }

    public long nextArrival() {
        return ++lastArrival;
    }
}
