package dev.weft.agent.os.netlink;

import dev.weft.agent.os.MachineException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks one subsystem of the kernel. Its socket stays open, because opening costs more than asking. Not thread-safe. */
final class NetlinkChannel {
    private final int protocol;
    private final int answerWithinMillis;
    private @Nullable NetlinkSocket socket;
    private int sequence;

    NetlinkChannel(int protocol, int answerWithinMillis) {
        this.protocol = protocol;
        this.answerWithinMillis = answerWithinMillis;
    }

    /** Hands over each message of the answer but the last, and returns false if a list has changed meanwhile. */
    boolean ask(NetlinkRequest request, Consumer<NetlinkMessage> taker) throws NetlinkSocket.OverrunException {
        if (socket == null) {
            socket = NetlinkSocket.open(protocol, NetlinkSocket.NO_CHANGES);
        }
        sequence++;
        socket.send(request.bytes(sequence));
        boolean consistent = true;
        while (true) {
            List<NetlinkMessage> messages = socket.receive(answerWithinMillis);
            if (messages.isEmpty()) {
                throw new MachineException("the kernel did not answer on netlink within " + answerWithinMillis + " ms");
            }
            for (NetlinkMessage message : messages) {
                if (message.sequence() != sequence) {
                    continue;
                }
                consistent &= (message.flags() & NetlinkMessage.DUMP_INTERRUPTED) == 0;
                if (message.endsAnswer()) {
                    return consistent;
                }
                taker.accept(message);
            }
        }
    }

    /** The messages of the answer but the last; empty if the request fails. */
    Optional<List<NetlinkMessage>> answer(NetlinkRequest request) {
        List<NetlinkMessage> answer = new ArrayList<>();
        try {
            ask(request, answer::add);
            return Optional.of(answer);
        } catch (MachineException | NetlinkSocket.OverrunException e) {
            close();
            return Optional.empty();
        }
    }

    /** Drops the rest of an answer; the next request opens a new socket. */
    void close() {
        if (socket != null) {
            socket.close();
            socket = null;
        }
    }
}
