package dev.weft.simulator.chat;

import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.ConversationItem.Message;
import dev.weft.chat.conversation.Room;
import dev.weft.chat.conversation.Scope;
import dev.weft.chat.core.Composer;
import dev.weft.chat.core.rooms.Rooms;
import dev.weft.chat.text.Content;
import dev.weft.controlplane.time.Moment;
import java.util.HashSet;
import java.util.List;
import java.util.random.RandomGenerator;

/** Simulates users who write messages. Every text is unique. */
final class ChatTalk {
    private final ChatWorld world;
    private final ChatMachines machines;
    private final RandomGenerator random;
    private long written;

    ChatTalk(ChatWorld world, ChatMachines machines) {
        this.world = world;
        this.machines = machines;
        this.random = world.random;
    }

    void begin() {
        world.schedule.in(1 + random.nextLong(2 * world.plan.messagePeriodMillis()), () -> {
            if (world.isHarmful()) {
                write();
                begin();
            }
        });
    }

    private void write() {
        write(world.anyMachine(), random.nextInt(3) == 0);
    }

    void write(ChatMachine machine, boolean isDirect) {
        if (machine.isRunning() && machine.pausedUntil <= world.now()) {
            ChatMachine to = world.anyMachine();
            machines.gather(machine, () -> write(machine, isDirect, to));
        }
    }

    private void write(ChatMachine machine, boolean isDirect, ChatMachine to) {
        try {
            Moment now = world.clock(machine);
            int kind = machine.isBad ? -1 : random.nextInt(8);
            if (kind == 0) {
                writeToRoom(machine, to, now);
            } else if (kind == 1 || kind == 2) {
                operate(machine, now);
            } else if (isDirect) {
                machine.core().sendDirect(to.chatId(), "direct " + written++, now);
                world.report.directs++;
            } else {
                machine.core().sendGroup("group " + written++, now);
                world.report.groups++;
            }
            if (random.nextInt(20) == 0) {
                List<ConversationItem> items = machine.disk.all(Scope.ALL);
                if (!items.isEmpty()) {
                    machine.core()
                            .markRead(Scope.ALL, items.get(items.size() - 1).position(), now);
                }
            }
        } catch (ChatRefusedException e) {
            world.report.refused++;
        }
    }

    /** Makes a room, or adds a machine's present chat to one, and writes there. */
    private void writeToRoom(ChatMachine machine, ChatMachine with, Moment now) throws ChatRefusedException {
        Rooms rooms = machine.core().rooms();
        Room room = rooms.all().stream().findFirst().orElse(null);
        if (room == null) {
            room = rooms.make("room " + written++, List.of(with.chatId()), now);
            world.truth.rooms.put(room.id(), new HashSet<>(List.of(machine, with)));
        } else if (!room.isMember(with.chatId()) && random.nextBoolean()) {
            rooms.add(room.id(), List.of(with.chatId()), now);
        }
        machine.core().sendDirect(room.id(), "in a room " + written++, now);
    }

    /** Replies to, reacts to or edits one of the newest messages to everyone. */
    private void operate(ChatMachine machine, Moment now) throws ChatRefusedException {
        List<ConversationItem> newest =
                machine.disk.conversation(Scope.GROUP, null, null, 4).items();
        if (newest.isEmpty()
                || !(newest.get(random.nextInt(newest.size())) instanceof Message target)
                || target.content().isAddition()
                || !world.isGood(target.author())) {
            return;
        }
        Composer composer = machine.core().composer(now);
        String emoji = Content.EMOJI.get((int) (written++ % Content.EMOJI.size()));
        List<Message> operation = random.nextInt(3) == 0
                ? composer.react(target, emoji)
                : target.author().equals(machine.chatId())
                        ? composer.edit(target, "edit " + written)
                        : composer.reply(Scope.GROUP, target, List.of("reply " + written));
        world.truth.targets.put(ChatTruth.Said.of(operation.get(0)), ChatTruth.Said.of(target));
    }
}
