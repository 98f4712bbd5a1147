package dev.weft.agent.portmap;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Maps ports while one of the router's answers is replaced. The first two bytes choose the protocol and the answer. */
public final class RouterInput {
    private static final List<String> PROTOCOLS = List.of("PCP", "NAT-PMP", "UPnP");
    private static final int ANSWERS = 8;

    private RouterInput() {}

    /** Returns whether a port was mapped. */
    public static boolean read(byte[] input) {
        return input.length >= 2
                && RouterAnswers.map(
                                PROTOCOLS.get(Math.floorMod(input[0], PROTOCOLS.size())),
                                Math.floorMod(input[1], ANSWERS),
                                answer -> Arrays.copyOfRange(input, 2, input.length))
                        .wireguard()
                        .isPresent();
    }

    /** The answers of a router that works. */
    public static List<byte[]> seeds() {
        List<byte[]> seeds = new ArrayList<>();
        for (String protocol : PROTOCOLS) {
            for (int number = 0; number < ANSWERS; number++) {
                byte[] choice = {(byte) PROTOCOLS.indexOf(protocol), (byte) number};
                RouterAnswers.map(protocol, number, answer -> {
                    seeds.add(ByteBuffer.allocate(2 + answer.length)
                            .put(choice)
                            .put(answer)
                            .array());
                    return answer;
                });
            }
        }
        return seeds;
    }
}
