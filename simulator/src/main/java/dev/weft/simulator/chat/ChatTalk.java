package dev.weft.simulator.chat;

import dev.weft.chat.conversation.ChatRefusedException;
import dev.weft.chat.conversation.ConversationItem;
import dev.weft.chat.conversation.Scope;
import dev.weft.controlplane.time.Moment;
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
            if (isDirect) {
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
}
