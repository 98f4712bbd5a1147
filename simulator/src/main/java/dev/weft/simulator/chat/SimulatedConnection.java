package dev.weft.simulator.chat;

import dev.weft.controlplane.identity.NodeId;
import java.util.TreeMap;

/** A connection between two machines. Each end opens and closes independently. */
final class SimulatedConnection {
    final End dialling;
    final End dialled;

    SimulatedConnection(ChatMachine from, ChatMachine to) {
        dialling = new End(this, from);
        dialled = new End(this, to);
    }

    /** One end. */
    static final class End {
        final SimulatedConnection cable;
        final ChatMachine machine;
        final int run;
        final NodeId chatId;
        final long start;
        final long connection;
        boolean isOpen;
        boolean wasOpen;
        long openedAt;
        long heardAt;
        long nextSend;
        long nextDelivery;
        /** Frames that arrived out of order. An empty frame marks the end of the stream. */
        final TreeMap<Long, byte[]> early = new TreeMap<>();

        boolean drainPlanned;

        End(SimulatedConnection cable, ChatMachine machine) {
            this.cable = cable;
            this.machine = machine;
            this.run = machine.run;
            this.chatId = machine.chatId();
            this.start = machine.core().startNumber();
            this.connection = ++machine.lastConnection;
        }

        End other() {
            return equals(cable.dialling) ? cable.dialled : cable.dialling;
        }

        /** Whether the process that owns this end is still running. */
        boolean isAlive() {
            return machine.isRunning() && machine.run == run;
        }
    }
}
