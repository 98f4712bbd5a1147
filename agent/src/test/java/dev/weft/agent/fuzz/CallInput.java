package dev.weft.agent.fuzz;

import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.nodeplane.wire.Calls;
import dev.weft.controlplane.nodeplane.wire.Introduction;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Reads calls. Whoever knows the network's id can seal one, so the input is also tried as a call's content. */
final class CallInput {
    private static final Crypto CRYPTO = new BouncyCastleCrypto();
    private static final NetworkId NETWORK = new NetworkId(1, 2);
    private static final Calls CALLS = new Calls(CRYPTO, NETWORK);
    private static final PrivateKey32 KEY = PrivateKey32.random(new Random(1));
    private static final Calls.Call SIGNED = new Calls.Call(CRYPTO.signingPublicKey(KEY), 3, 4);

    private CallInput() {}

    static boolean read(byte[] input) {
        List<Calls.Call> read = Stream.of(input, CALLS.seal(input))
                .flatMap(datagram -> CALLS.read(datagram, call -> call.caller().equals(SIGNED.caller())).stream())
                .toList();
        if (!read.stream().allMatch(SIGNED::equals)) {
            throw new AssertionError("a call is accepted that nobody has signed");
        }
        return !read.isEmpty() || LedgerInput.datagram(input);
    }

    /** The content is written as the manual specifies it. */
    static List<byte[]> seeds() {
        byte[] signed = ByteBuffer.allocate(44)
                .put("weft-call-1\0".getBytes(StandardCharsets.US_ASCII))
                .put(NETWORK.toBytes())
                .putLong(3)
                .putLong(4)
                .array();
        return List.of(
                CALLS.write(SIGNED, KEY),
                ByteBuffer.allocate(112)
                        .put(SIGNED.callerKey().toBytes())
                        .putLong(3)
                        .putLong(4)
                        .put(CRYPTO.sign(KEY, signed))
                        .array(),
                new Introduction(new byte[8], 1).withNews(new byte[8]).encode());
    }
}
