package dev.weft.simulator.chat;

import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ChatView;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.DirectState;
import dev.weft.chat.conversation.Gap;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.conversation.StoredDirect;
import dev.weft.chat.store.StoreOracles;
import dev.weft.controlplane.identity.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks that all chats store and show the same messages within a bounded time after healing. */
final class ChatConvergence {
    /** Allows for a dial backoff of up to 30 s and several rounds of the full comparison that runs every 10 s. */
    private static final long BOUND_MILLIS = 90_000;

    private static final long FINAL_MESSAGES_MILLIS = 4_000;
    private static final long REST_MILLIS = 40_000;
    private static final long POLL_MILLIS = 1_000;
    /** Bytes per second from one node to all others combined. */
    private static final long MAX_BYTES_AT_REST = 20_000;

    private final ChatWorld world;
    private final List<ChatMachine> good;

    ChatConvergence(ChatWorld world) {
        this.world = world;
        this.good = world.machines.stream()
                .filter(machine -> !machine.isBad && !machine.hasLeft)
                .toList();
    }

    /** Waits for convergence and returns how long it took. */
    long await() {
        long from = world.now();
        Optional<String> left = Optional.of("nothing was looked at");
        while (left.isPresent()) {
            if (world.now() - from > BOUND_MILLIS) {
                throw new AssertionError("after " + BOUND_MILLIS + " ms of peace: " + left.get());
            }
            world.schedule.runUntil(world.now() + POLL_MILLIS);
            left = unfinished();
        }
        return world.now() - from;
    }

    /** Checks that convergence lasts and that idle traffic is low. */
    void rest() {
        Map<ChatMachine, Long> before = new HashMap<>();
        world.machines.forEach(machine -> before.put(machine, machine.bytesSent));
        world.schedule.runUntil(world.now() + REST_MILLIS);
        unfinished().ifPresent(left -> {
            throw new AssertionError("convergence did not last: " + left);
        });
        for (ChatMachine machine : good) {
            long bytes = (machine.bytesSent - before.getOrDefault(machine, 0L)) * 1_000 / REST_MILLIS;
            world.report.peakQuietBytesPerSecond = Math.max(world.report.peakQuietBytesPerSecond, bytes);
            ChatOracles.require(bytes <= MAX_BYTES_AT_REST, machine, "sends", bytes, "bytes a second at rest");
        }
    }

    private Optional<String> unfinished() {
        for (ChatMachine machine : good) {
            Optional<String> left = unfinished(machine);
            if (left.isPresent()) {
                return Optional.of("on " + machine + ": " + left.get());
            }
        }
        return Optional.empty();
    }

    private Optional<String> unfinished(ChatMachine machine) {
        if (!machine.isRunning()) {
            return Optional.of("not running");
        }
        ChatView view = machine.core().view();
        if (!view.isReady()) {
            return Optional.of("not ready");
        }
        for (ChatMachine other : good) {
            boolean isConnected = other.equals(machine)
                    || view.members().stream()
                            .anyMatch(member -> other.chatId().equals(member.chatId()) && member.isConnected());
            if (!isConnected) {
                return Optional.of("not connected to " + other);
            }
            Optional<String> missing = missing(machine, other);
            if (missing.isPresent()) {
                return missing;
            }
        }
        for (Gap gap : view.gaps()) {
            if (gap.state() == Gap.State.RECOVERING
                    && world.isGood(gap.author())
                    && !isByBad(gap, machine)
                    && !awaitsOnlyBad(gap)) {
                return Optional.of("still recovering " + gap);
            }
        }
        return openDirect(machine);
    }

    /**
     * Whether the gap follows its author's last message, in which case a malicious member may have named a nonexistent
     * parent.
     */
    private static boolean isByBad(Gap gap, ChatMachine machine) {
        return machine.disk.load().feeds().stream()
                .filter(feed -> feed.author().equals(gap.author()))
                .anyMatch(feed -> gap.first() > feed.held().last());
    }

    /** A malicious member may never say what it holds, and the gap is then rightly shown as waiting for it. */
    private boolean awaitsOnlyBad(Gap gap) {
        List<String> words = List.of(gap.reason().split("[ ,]+"));
        return Set.of("waiting", "asking").contains(words.get(0))
                && good.stream().map(ChatMachine::toString).noneMatch(words::contains);
    }

    /** Finds a message that another honest machine could supply and this one would accept. */
    private Optional<String> missing(ChatMachine machine, ChatMachine other) {
        return StoreOracles.lacks(machine.chatId(), machine.disk.load(), other.disk.load(), this::writesOnce)
                .map(missing -> "lacks " + missing + ", which " + other + " has");
    }

    /** Whether the author uses each sequence number once: it is honest and has not forked after a disk restore. */
    private boolean writesOnce(NodeId author) {
        return world.machineOf(author).filter(of -> of.isBad || of.mayFork).isEmpty();
    }

    private Optional<String> openDirect(ChatMachine machine) {
        for (StoredDirect message : machine.disk.load().open()) {
            if (world.isGood(message.to())) {
                return Optional.of(
                        "a direct message is still " + message.state().word() + ": " + message.id());
            }
        }
        return Optional.empty();
    }

    /** Checks that every honest machine can still deliver group and direct messages, whatever faults it suffered. */
    void checkFinalMessages(ChatMachines machines) {
        for (ChatMachine machine : good) {
            machines.event(machine, () -> write(machine));
        }
        world.schedule.runUntil(world.now() + FINAL_MESSAGES_MILLIS);
        for (ChatMachine machine : good) {
            for (ChatMachine author : good) {
                boolean isHere =
                        machine.disk.search("last words of " + author, 2).size() == 1;
                ChatOracles.require(isHere, machine, "does not show the last words of", author);
                boolean isDelivered = author.equals(machine)
                        || machine.disk.search("farewell to " + author, 2).stream()
                                .anyMatch(item -> item instanceof ConversationItem.Direct direct
                                        && direct.message().state() == DirectState.DELIVERED);
                ChatOracles.require(isDelivered, machine, "could not say farewell to", author);
            }
        }
    }

    private void write(ChatMachine machine) {
        try {
            machine.core().sendGroup("last words of " + machine, world.clock(machine));
            for (ChatMachine other : good) {
                if (!other.equals(machine)) {
                    machine.core()
                            .sendDirect(
                                    other.chatId(), "farewell to " + other + " by " + machine, world.clock(machine));
                }
            }
        } catch (ChatRefusedException e) {
            throw new AssertionError("on " + machine + ": refused in the end: " + e.getMessage(), e);
        }
    }

    /** Runs the final checks. */
    void checkAtTheEnd() {
        List<String> first = null;
        for (ChatMachine machine : good) {
            List<String> shown = order(machine);
            if (first != null && !first.equals(shown)) {
                throw new AssertionError("on " + machine + " the conversation is another one");
            }
            first = shown;
            checkDirects(machine);
            ShownOracle oracle = new ShownOracle(world, machine);
            oracle.check();
            good.stream().filter(other -> !other.equals(machine)).forEach(other -> {
                oracle.checkAtRest(other);
                new RoomOracle(world).check(machine, other);
            });
            new GapOracle(world).check(machine);
            StoreOracles.checkFeeds("on " + machine + ": it", machine.disk, this::writesOnce);
        }
    }

    /** The group messages that all honest machines keep, in the order this machine shows them. */
    private List<String> order(ChatMachine machine) {
        return StoreOracles.order(
                machine.disk,
                entry -> world.machineOf(entry.author()).isPresent()
                        && writesOnce(entry.author())
                        && good.stream()
                                .allMatch(each -> each.disk
                                        .entry(entry.author(), entry.sequence())
                                        .isPresent()));
    }

    /** Checks that every direct message on the sender's disk was delivered or abandoned with a reason. */
    private void checkDirects(ChatMachine machine) {
        for (ConversationItem item : machine.disk.all(Scope.ALL)) {
            if (item instanceof ConversationItem.Direct direct
                    && direct.message().isOutgoing()
                    && !direct.message().isToRoom()) {
                StoredDirect message = direct.message();
                world.report.ended(message.state());
                boolean isOver = !message.reason().isEmpty();
                ChatOracles.require(
                        message.state() == DirectState.DELIVERED || isOver || !world.isGood(message.to()),
                        machine,
                        "has lost a direct message:",
                        message.id(),
                        message.state());
            }
        }
        for (StoredDirect message : world.truth.directs.values()) {
            // Old messages may have been pruned, or lost in a disk restore.
            boolean isOwn = message.from().equals(machine.chatId()) && !machine.wasRestored && !world.plan.isShort();
            ChatOracles.require(
                    !isOwn || machine.disk.direct(message.id()).isPresent(),
                    machine,
                    "does not know any more what it wrote:",
                    message.id());
        }
    }
}
