package dev.weft.agent.os.machine;

import dev.weft.agent.os.ChangesKernel;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Talks to userspace WireGuard (wireguard-go) over its socket, in the text protocol of WireGuard's cross-platform
 * interface. {@code wg} does the same, but costs a process per call. If the socket does not respond, callers fall back
 * to {@code wg}, which queries the kernel and gives the best error message.
 */
public final class UserSpaceWireGuard implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UserSpaceWireGuard.class);
    /** Holds one socket per interface, NAME.sock. */
    private static final Path FOLDER = Path.of("/var/run/wireguard");

    /** Enough for 20,000 peers. */
    static final int MAX_ANSWER_BYTES = 8 << 20;

    private static final int FIRST_BYTES = 16 << 10;
    private static final byte[] QUESTION = "get=1\n\n".getBytes(StandardCharsets.US_ASCII);
    private static final String END = "errno=0\n\n";

    private final Path folder;
    private final Answer answer = new Answer();
    /** Kept open for the next request. */
    private @Nullable UserSpaceConnection connection;

    public UserSpaceWireGuard(Path folder) {
        this.folder = folder;
    }

    /** A client for this machine's wireguard-go processes. */
    public static UserSpaceWireGuard local() {
        return new UserSpaceWireGuard(Surroundings.current().file(FOLDER));
    }

    /** The socket of the wireguard-go process behind a local interface. */
    public static Path socket(String name) {
        return Surroundings.current().file(FOLDER).resolve(name + ".sock");
    }

    /** Whether the interface has a socket; if it has none, the connection to a former process is closed. */
    synchronized boolean hasSocket(String name) {
        boolean exists = Files.exists(folder.resolve(name + ".sock"));
        if (!exists) {
            close();
        }
        return exists;
    }

    /** The interface's state, including its private key; empty if wireguard-go is absent or does not respond. */
    synchronized Optional<String> read(String name) {
        return ask(name, QUESTION);
    }

    private Optional<String> ask(String name, byte[] question) {
        Path socket = folder.resolve(name + ".sock");
        if (!hasSocket(name)) {
            return Optional.empty();
        }
        UserSpaceConnection kept = connection;
        if (kept != null && kept.leadsTo(socket)) {
            try {
                return answer(kept, question);
            } catch (IOException e) {
                LOG.debug("wireguard-go has exited since the last request", e);
            }
        }
        close();
        try {
            UserSpaceConnection begun = new UserSpaceConnection(socket);
            connection = begun;
            return answer(begun, question);
        } catch (IOException e) {
            close();
            return Optional.empty();
        }
    }

    /** Closes the connection; the next request opens a new one. */
    @Override
    public synchronized void close() {
        UserSpaceConnection kept = connection;
        connection = null;
        if (kept != null) {
            kept.close();
        }
    }

    /** @return false if wireguard-go is absent or rejects the key */
    @ChangesKernel
    synchronized boolean setPrivateKey(String name, PrivateKey32 key) {
        return set(name, "private_key=" + HexFormat.of().formatHex(key.toBytes()) + "\n");
    }

    /**
     * Changes settings.
     *
     * @param lines in the format that {@link #read} returns
     * @return false if wireguard-go is absent or rejects a line; the lines before it stay applied
     */
    @ChangesKernel
    synchronized boolean set(String name, String lines) {
        return ask(name, ("set=1\n" + lines + "\n").getBytes(StandardCharsets.US_ASCII))
                .isPresent();
    }

    private Optional<String> answer(UserSpaceConnection asked, byte[] question) throws IOException {
        answer.clear();
        asked.write(question);
        while (!answer.isTooLong() && asked.read(answer.room())) {
            if (answer.isWhole()) {
                return answer.ifWell();
            }
        }
        // Late data would be mistaken for the next response.
        close();
        return Optional.empty();
    }

    /**
     * Buffers a response, which may arrive in parts and ends with an empty line; the connection stays open. The buffer
     * is reused, because the same request is made every other second and a response with hundreds of peers is long.
     */
    static final class Answer {
        private ByteBuffer all = ByteBuffer.allocate(FIRST_BYTES);

        void clear() {
            all.clear();
        }

        boolean isTooLong() {
            return all.position() >= MAX_ANSWER_BYTES;
        }

        /** The buffer to read the next part into. */
        ByteBuffer room() {
            if (!all.hasRemaining()) {
                all = ByteBuffer.allocate(2 * all.capacity()).put(all.flip());
            }
            return all;
        }

        /** Whether the response is complete. */
        boolean isWhole() {
            int end = all.position();
            return end >= 2 && all.get(end - 1) == '\n' && all.get(end - 2) == '\n';
        }

        /** The whole response; empty if it reports an error. */
        Optional<String> ifWell() {
            return Optional.of(new String(all.array(), 0, all.position(), StandardCharsets.US_ASCII))
                    .filter(text -> text.endsWith(END));
        }
    }
}
