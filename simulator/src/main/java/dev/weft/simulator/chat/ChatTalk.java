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
import dev.weft.simulator.chat.ChatTruth.Said;
import java.util.HashSet;
import java.util.List;
import java.util.random.RandomGenerator;

/** Simulates users who write, delete and read messages. Every text is unique. */
final class ChatTalk {
    private static final int LINES_IN_VIEW = 4;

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
        if (random.nextInt(5) == 0) {
            read(world.anyMachine());
        }
    }

    /** The user looks at a few lines anywhere in the conversation, or marks all up to them as read. */
    private void read(ChatMachine machine) {
        if (!machine.isRunning() || machine.pausedUntil > world.now()) {
            return;
        }
        machines.event(machine, () -> {
            List<Message> all = machine.messages();
            int end = random.nextInt(all.size() + 1);
            if (end > 0 && random.nextInt(8) == 0) {
                machine.reading.saw(all.subList(0, end));
                machine.core().markRead(Scope.ALL, all.get(end - 1).position(), world.clock(machine));
            } else {
                List<Message> shown = all.subList(Math.max(0, end - LINES_IN_VIEW), end);
                machine.reading.saw(shown);
                machine.core().markShown(shown.stream().map(Message::id).toList(), world.clock(machine));
            }
        });
    }

    private String words(String kind) {
        return kind + " " + written++ + ".";
    }

    private void said(Message message) {
        world.truth.typed(message, message);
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
            int kind = machine.isBad ? -1 : random.nextInt(12);
            if (kind >= 9) {
                writeToRoom(machine, to, now);
            } else if (kind == 0 || kind == 8) {
                change(machine, now);
            } else if (kind == 1 || kind == 2) {
                operate(machine, now);
            } else if (isDirect) {
                said(machine.core().sendDirect(to.chatId(), words("direct"), now));
                world.report.directs++;
            } else {
                said(machine.core().sendGroup(words("group"), now));
                world.report.groups++;
            }

        } catch (ChatRefusedException e) {
            world.report.refused++;
        }
    }

    /** Makes a room, or adds a machine's present chat to one or removes it, and writes there. */
    private void writeToRoom(ChatMachine machine, ChatMachine with, Moment now) throws ChatRefusedException {
        Rooms rooms = machine.core().rooms();
        Room room = rooms.all().stream()
                .filter(each -> each.isMember(machine.chatId()))
                .findFirst()
                .orElse(null);
        if (room == null) {
            room = rooms.make("room " + written++, List.of(with.chatId()), now);
            world.truth.rooms.put(room.id(), new HashSet<>(List.of(machine, with)));
        } else if (!room.isMember(with.chatId()) && random.nextBoolean()) {
            rooms.add(room.id(), List.of(with.chatId()), now);
        } else if (room.isMember(with.chatId()) && random.nextInt(5) == 0) {
            rooms.remove(room.id(), with.chatId(), now);
            world.truth.rooms.getOrDefault(room.id(), new HashSet<>()).remove(with);
        }
        said(machine.core().sendDirect(room.id(), words("in a room"), now));
    }

    /** Deletes or edits one of the machine's own messages, in any conversation. */
    private void change(ChatMachine machine, Moment now) throws ChatRefusedException {
        List<Message> own = machine.messages().stream()
                .filter(message -> message.author().equals(machine.chatId())
                        && !message.content().isAddition()
                        && !message.isErased())
                .toList();
        if (own.isEmpty()) {
            return;
        }
        Message target = own.get(own.size() - 1 - random.nextInt(Math.min(own.size(), 6)));
        if (random.nextBoolean()) {
            edit(machine, target, now);
            return;
        }
        for (Message deletion : machine.core().composer(now).delete(target)) {
            if (deletion.content().target().key().equals(target.asTarget("").key())) {
                world.truth.deleted(target, deletion);
            }
        }
    }

    private void edit(ChatMachine machine, Message target, Moment now) throws ChatRefusedException {
        Message edit = machine.core().composer(now).edit(target, words("edit")).get(0);
        world.truth.targets.put(Said.of(edit), Said.of(target));
        world.truth.typed(edit, target);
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
        boolean reacts = random.nextInt(3) == 0;
        if (!reacts && target.author().equals(machine.chatId())) {
            edit(machine, target, now);
            return;
        }
        Message operation = (reacts
                        ? composer.react(target, emoji)
                        : composer.reply(Scope.GROUP, target, List.of(words("reply"))))
                .get(0);
        world.truth.targets.put(Said.of(operation), world.truth.said(target));
        if (!reacts) {
            said(operation);
        }
    }
}
