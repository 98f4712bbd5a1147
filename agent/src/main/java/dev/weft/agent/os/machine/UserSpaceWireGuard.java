package dev.weft.agent.os.machine;

import dev.weft.controlplane.identity.PrivateKey32;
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
 * Asks a WireGuard that is a process (wireguard-go) over its socket, in the text form of WireGuard's cross-platform
 * interface: what {@code wg} does too, but without starting a process every time. Where nobody answers there,
 * {@code wg} has the say: it asks the kernel, and knows best what is wrong.
 */
public final class UserSpaceWireGuard implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(UserSpaceWireGuard.class);
    /** Where each has a socket NAME.sock. */
    private static final Path FOLDER = Path.of("/var/run/wireguard");

    /** 20,000 peers fit. */
    static final int MAX_ANSWER_BYTES = 8 << 20;

    private static final int FIRST_BYTES = 16 << 10;
    private static final byte[] QUESTION = "get=1\n\n".getBytes(StandardCharsets.US_ASCII);
    private static final String END = "errno=0\n\n";

    private final Path folder;
    private final Answer answer = new Answer();
    /** Kept for the next question. */
    private @Nullable UserSpaceConnection connection;

    public UserSpaceWireGuard(Path folder) {
        this.folder = folder;
    }

    /** Those of this machine. */
    public static UserSpaceWireGuard local() {
        return new UserSpaceWireGuard(FOLDER);
    }

    /** Where the one that carries an interface of this machine is asked. */
    public static Path socket(String name) {
        return FOLDER.resolve(name + ".sock");
    }

    /** What it says of an interface, its private key included; empty when there is none, or when it does not answer. */
    synchronized Optional<String> read(String name) {
        return ask(name, QUESTION);
    }

    private Optional<String> ask(String name, byte[] question) {
        Path socket = folder.resolve(name + ".sock");
        if (!Files.exists(socket)) {
            close();
            return Optional.empty();
        }
        UserSpaceConnection kept = connection;
        if (kept != null && kept.leadsTo(socket)) {
            try {
                return answer(kept, question);
            } catch (IOException e) {
                LOG.debug("wireguard-go has ended since it was asked last", e);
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

    /** Ends the connection; the next question makes another. */
    @Override
    public synchronized void close() {
        UserSpaceConnection kept = connection;
        connection = null;
        if (kept != null) {
            try {
                kept.close();
            } catch (IOException e) {
                LOG.debug("a connection to wireguard-go ends with an error", e);
            }
        }
    }

    /** @return false when there is none, or when it does not take the key */
    synchronized boolean setPrivateKey(String name, PrivateKey32 key) {
        return set(name, "private_key=" + HexFormat.of().formatHex(key.toBytes()) + "\n");
    }

    /**
     * Changes settings.
     *
     * @param lines in the same form as they are told
     * @return false when there is none, or when it refuses one of them; those before that are set then
     */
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
        // What still comes would be taken for the next answer.
        close();
        return Optional.empty();
    }

    /**
     * One answer ends with an empty line, in whatever parts it comes; the connection stays for more questions. The room
     * for it is kept: the same is asked every other second, and an answer of hundreds of peers is long.
     */
    static final class Answer {
        private ByteBuffer all = ByteBuffer.allocate(FIRST_BYTES);

        void clear() {
            all.clear();
        }

        boolean isTooLong() {
            return all.position() >= MAX_ANSWER_BYTES;
        }

        /** Where the next part belongs. */
        ByteBuffer room() {
            if (!all.hasRemaining()) {
                all = ByteBuffer.allocate(2 * all.capacity()).put(all.flip());
            }
            return all;
        }

        /** Whether the last part that was put there was the last one of all. */
        boolean isWhole() {
            int end = all.position();
            return end >= 2 && all.get(end - 1) == '\n' && all.get(end - 2) == '\n';
        }

        /** All of it, unless it tells of an error. */
        Optional<String> ifWell() {
            return Optional.of(new String(all.array(), 0, all.position(), StandardCharsets.US_ASCII))
                    .filter(text -> text.endsWith(END));
        }
    }
}
