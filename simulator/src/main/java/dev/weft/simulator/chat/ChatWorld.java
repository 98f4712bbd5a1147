package dev.weft.simulator.chat;

import dev.weft.chat.core.frame.FrameCodec;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.time.Moment;
import dev.weft.simulator.engine.Schedule;
import dev.weft.simulator.engine.SimulatedNetwork;
import dev.weft.simulator.engine.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** The state shared by all parts of one run. */
final class ChatWorld {
    private static final boolean VERBOSE = Boolean.getBoolean("simulator.verbose");
    private static final long START_WALL_MILLIS = 1_800_000_000_000L;

    final Crypto crypto;
    final RandomGenerator random;
    final ChatPlan plan;
    final Trace trace = new Trace();
    final Schedule schedule = new Schedule(trace);
    final SimulatedNetwork network;
    final ChatReport report = new ChatReport();
    final List<ChatMachine> machines = new ArrayList<>();
    final ChatTruth truth = new ChatTruth();

    ChatWorld(long seed, Crypto crypto) {
        this.crypto = crypto;
        // Not java.util.Random: its first numbers from neighbouring seeds are nearly the same.
        this.random = new SplittableRandom(seed);
        this.plan = ChatPlan.draw(random);
        this.network = new SimulatedNetwork(plan.links(), random);
        for (int i = 0; i < plan.nodes(); i++) {
            machines.add(new ChatMachine(i, i >= plan.nodes() - plan.badNodes(), crypto, random));
        }
    }

    long now() {
        return schedule.now();
    }

    boolean isHarmful() {
        return now() < plan.harmMillis();
    }

    Moment clock(ChatMachine machine) {
        return new Moment(now(), START_WALL_MILLIS + now() + machine.clockOffsetMillis);
    }

    /** Returns the machine that has or had this chat id. */
    Optional<ChatMachine> machineOf(NodeId chatId) {
        return machines.stream()
                .filter(machine -> machine.lives.contains(chatId))
                .findFirst();
    }

    boolean isGood(NodeId chatId) {
        return machineOf(chatId).filter(machine -> !machine.isBad).isPresent();
    }

    ChatMachine anyMachine() {
        return machines.get(random.nextInt(machines.size()));
    }

    void note(ChatMachine machine, Object what) {
        if (VERBOSE) {
            System.out.println(now() + " " + machine + " " + what);
        }
    }

    void noteFrame(SimulatedConnection.End end, byte[] frame) {
        if (VERBOSE) {
            try {
                note(end.machine, "hears from " + end.other().machine + ": " + FrameCodec.decode(frame));
            } catch (MalformedException e) {
                note(end.machine, "hears from " + end.other().machine + " what is malformed");
            }
        }
    }
}
