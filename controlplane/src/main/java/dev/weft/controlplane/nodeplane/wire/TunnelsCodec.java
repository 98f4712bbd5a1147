package dev.weft.controlplane.nodeplane.wire;

import dev.weft.controlplane.TunnelReport.State;
import dev.weft.controlplane.encoding.CborReader;
import dev.weft.controlplane.encoding.CborWriter;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.nodeplane.wire.Message.Tunnels;
import dev.weft.controlplane.nodeplane.wire.Message.Tunnels.Others;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The fields of {@link Tunnels}: {@code usual, [[state, relay, members], …]}. */
final class TunnelsCodec {
    /** Fixes the states' wire numbers, independent of their order in the source. */
    private static final List<State> STATES = List.of(State.UNKNOWN, State.UP, State.DOWN, State.RELAYED);

    private static final long MAX_PREFIX = 0xffffffffL;

    private TunnelsCodec() {}

    static void encode(CborWriter writer, Tunnels tunnels) {
        writer.number(STATES.indexOf(tunnels.usual())).list(tunnels.others(), group -> {
            ByteBuffer members = ByteBuffer.allocate(group.members().size() * Integer.BYTES);
            group.members().forEach(members::putInt);
            writer.array(3)
                    .number(STATES.indexOf(group.state()))
                    .number(Integer.toUnsignedLong(group.relay()))
                    .bytes(members.array())
                    .end();
        });
    }

    static Tunnels decode(CborReader reader) throws MalformedException {
        return new Tunnels(state(reader), reader.rows(Tunnels.MAX_GROUPS, 3, TunnelsCodec::group));
    }

    private static Others group(CborReader reader) throws MalformedException {
        State state = state(reader);
        int relay = (int) reader.number(0, MAX_PREFIX);
        ByteBuffer bytes = ByteBuffer.wrap(reader.bytes(Integer.BYTES, Tunnels.MAX_NAMED * Integer.BYTES));
        if (bytes.remaining() % Integer.BYTES != 0) {
            throw new MalformedException("truncated id");
        }
        List<Integer> members = new ArrayList<>();
        while (bytes.hasRemaining()) {
            members.add(bytes.getInt());
        }
        return new Others(state, relay, members);
    }

    private static State state(CborReader reader) throws MalformedException {
        return STATES.get((int) reader.number(0, STATES.size() - 1L));
    }
}
