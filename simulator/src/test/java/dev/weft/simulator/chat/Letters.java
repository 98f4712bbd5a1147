package dev.weft.simulator.chat;

import dev.weft.chat.core.frame.Frame;
import dev.weft.chat.core.frame.FrameCodec;
import dev.weft.chat.core.frame.PairSealing;
import dev.weft.chat.core.frame.RoomFrame;
import dev.weft.chat.core.frame.RoomFrameCodec;
import java.util.List;
import java.util.SplittableRandom;

/** Builds room frames as one chat would seal them for another. */
record Letters(Circle.Chat from, Circle.Chat to) {
    byte[] messages(byte[]... wires) {
        return frame(new RoomFrame.Messages(List.of(wires)));
    }

    byte[] frame(RoomFrame frame) {
        PairSealing pair = PairSealing.between(Circle.CRYPTO, from.identity, to.id(), to.identity.seal())
                .orElseThrow();
        byte[] sealed = pair.seal(RoomFrameCodec.encode(frame), new SplittableRandom(4));
        return FrameCodec.encode(from.core.startNumber(), new Frame.Sealed(sealed));
    }
}
