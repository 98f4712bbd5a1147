package dev.weft.agent.tcp;

import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.invite.TcpUrl;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

/** Reads arbitrary bytes as each end of a connection would. The first byte chooses which reader gets the rest. */
public final class TcpInput {
    private static final Crypto CRYPTO = new BouncyCastleCrypto();
    private static final IdentityKeys KEYS = IdentityKeys.random(new Random(1));
    private static final TcpUrl URL = TcpUrl.parse("mesh.test");

    private enum Reader {
        LISTENER,
        CLIENT,
        PROXY,
        FRAMES_OF_CLIENT,
        FRAMES_OF_LISTENER
    }

    private TcpInput() {}

    /** Returns whether the input was accepted. */
    public static boolean read(byte[] input) {
        ByteArrayInputStream in = new ByteArrayInputStream(input);
        Reader reader = Reader.values()[Math.floorMod(in.read(), Reader.values().length)];
        return read(reader, in, OutputStream.nullOutputStream());
    }

    private static boolean read(Reader reader, ByteArrayInputStream in, OutputStream out) {
        // With the same random numbers each time, a recorded handshake stays valid.
        Handshake handshake = new Handshake(CRYPTO, new NetworkId(1, 2), KEYS, new Random(2));
        try {
            switch (reader) {
                case LISTENER -> readRecords(handshake.accept(in, out).socket(), in);
                case CLIENT ->
                    readRecords(handshake.connect(URL, CRYPTO.agreementPublicKey(KEYS.control()), in, out), in);
                case PROXY -> new HttpsProxy("proxy", 80, "").connect(URL, in, out);
                case FRAMES_OF_CLIENT -> readRecords(WebSocket.ofServer(in, out), in);
                case FRAMES_OF_LISTENER -> readRecords(WebSocket.ofClient(in, out, new Random(3)), in);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void readRecords(WebSocket socket, InputStream in) throws IOException {
        Records records = new Records(socket);
        while (in.available() > 0) {
            records.next();
        }
        socket.write(new byte[Records.HEADER_BYTES], Records.HEADER_BYTES);
    }

    /** Valid input for each reader. */
    public static List<byte[]> seeds() {
        byte[] request = answer(Reader.CLIENT, new byte[0]);
        byte[] response = answer(Reader.LISTENER, request);
        return List.of(
                seed(Reader.LISTENER, answer(Reader.CLIENT, response)),
                seed(Reader.CLIENT, response),
                seed(Reader.PROXY, "HTTP/1.1 200 OK\r\nVia: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII)),
                seed(
                        Reader.FRAMES_OF_CLIENT,
                        HexFormat.of().parseHex("028200000000020089810000000007808200000000" + "0109")),
                seed(Reader.FRAMES_OF_LISTENER, HexFormat.of().parseHex("8a00827e0004" + "01000109")));
    }

    /** What a reader sends before its input ends. */
    private static byte[] answer(Reader reader, byte[] input) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        read(reader, new ByteArrayInputStream(input), out);
        return out.toByteArray();
    }

    private static byte[] seed(Reader reader, byte[] bytes) {
        ByteArrayOutputStream seed = new ByteArrayOutputStream();
        seed.write(List.of(Reader.values()).indexOf(reader));
        seed.writeBytes(bytes);
        return seed.toByteArray();
    }
}
