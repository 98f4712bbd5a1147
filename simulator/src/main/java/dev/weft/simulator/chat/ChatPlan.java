package dev.weft.simulator.chat;

import dev.weft.chat.core.step.ChatConfig;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.simulator.engine.LinkPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The parameters drawn from a seed up front; everything else is drawn during the run.
 *
 * @param nodes how many machines there are
 * @param badNodes how many machines are malicious; they come last
 * @param links the network conditions
 * @param messagePeriodMillis mean time between messages, across all machines
 * @param faultPeriodMillis mean time between two faults
 * @param harmMillis the duration of the fault phase
 * @param wrongClocks whether some machines start with a clock that is off by up to a day
 * @param gathers whether inputs that arrive close together are batched into one step
 * @param config the chat's configuration
 * @param isShort whether retention is short enough to prune messages during the run
 * @param faults the enabled faults, each repeated according to its weight
 */
record ChatPlan(
        int nodes,
        int badNodes,
        LinkPlan links,
        long messagePeriodMillis,
        long faultPeriodMillis,
        long harmMillis,
        boolean wrongClocks,
        boolean gathers,
        ChatConfig config,
        boolean isShort,
        List<ChatFault> faults) {
    static final NetworkId NETWORK = new NetworkId(7, 7);
    private static final int MIN_NODES = 3;
    private static final int MAX_NODES = 9;
    private static final int USUAL_NODES = 5;

    ChatPlan {
        faults = List.copyOf(faults);
    }

    static ChatPlan draw(RandomGenerator random) {
        boolean large = random.nextInt(10) == 0;
        int nodes = large ? random.nextInt(USUAL_NODES, MAX_NODES + 1) : random.nextInt(MIN_NODES, USUAL_NODES + 1);
        boolean isShort = random.nextInt(3) == 0;
        boolean expires = random.nextInt(3) == 0;
        ChatConfig config = ChatConfig.defaults(NETWORK);
        if (isShort) {
            config = random.nextBoolean()
                    ? config.withRetention(random.nextInt(3, 40), config.keptMillis())
                    : config.withRetention(config.keptPerAuthor(), random.nextLong(10_000, 60_000));
        }
        if (expires) {
            config = config.withDirectExpiry(random.nextLong(5_000, 60_000));
        }
        return new ChatPlan(
                nodes,
                random.nextBoolean() ? 0 : 1 + random.nextInt(Math.max(1, nodes / 3)),
                new LinkPlan(
                        random.nextBoolean() ? 0 : random.nextDouble() * 0.2,
                        random.nextLong(2, 60),
                        random.nextLong(0, 60),
                        0,
                        0),
                random.nextLong(60, 900),
                random.nextLong(1_000, 8_000),
                random.nextLong(30_000, 90_000),
                random.nextInt(3) == 0,
                random.nextBoolean(),
                config,
                isShort,
                drawFaults(random));
    }

    /** Draws a subset of the fault kinds, because enabling all at once would mask the effects of each one alone. */
    private static List<ChatFault> drawFaults(RandomGenerator random) {
        List<ChatFault> drawn = new ArrayList<>();
        for (ChatFault fault : ChatFault.values()) {
            if (random.nextInt(5) > 1) {
                for (int i = random.nextInt(1, 2 * fault.weight + 1); i > 0; i--) {
                    drawn.add(fault);
                }
            }
        }
        return drawn.isEmpty() ? List.of(ChatFault.BREAK) : drawn;
    }
}
