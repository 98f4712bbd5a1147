package dev.weft.agent.http.connection;

import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/**
 * Creates the socket file. The file is made accessible to everyone, so its folder protects it: the folder is created
 * with mode 0750, and rejected if other users can enter it.
 */
public final class SocketFile {
    /** The longest path in a Unix socket address, excluding the final zero byte. */
    static final int MAX_PATH_BYTES = 107;

    private static final String FOLDER_MODE = "rwxr-x---";
    private static final String SOCKET_MODE = "rw-rw-rw-";
    private static final Set<PosixFilePermission> OTHERS_PERMISSIONS = Set.of(
            PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE, PosixFilePermission.OTHERS_EXECUTE);

    private SocketFile() {}

    /** A socket on which this process listens. */
    public record Open(Path path, ServerSocketChannel channel, boolean isForChat) {
        /** Also removes its file. */
        public void close() {
            try {
                channel.close();
                Files.deleteIfExists(path);
            } catch (IOException e) {
                throw new SocketException("cannot remove " + path + ": " + e, e);
            }
        }
    }

    /** Listens on all Unix sockets of an agent, or on none. */
    public static List<Open> listen(ListenAddresses addresses) {
        Open own = new Open(addresses.socket(), listen(addresses.socket()), false);
        Path chat = addresses.chatSocket();
        try {
            return chat == null ? List.of(own) : List.of(own, new Open(chat, listen(chat), true));
        } catch (SocketException e) {
            own.close();
            throw e;
        }
    }

    /**
     * Listens on a socket that no other process serves.
     *
     * @throws SocketException when that fails, or when unauthorized users could connect
     */
    public static ServerSocketChannel listen(Path socket) {
        prepare(socket);
        try {
            ServerSocketChannel listening =
                    Surroundings.current().sockets().openServerSocketChannel(StandardProtocolFamily.UNIX);
            try {
                listening.bind(UnixDomainSocketAddress.of(socket));
                open(socket);
                return listening;
            } catch (IOException | RuntimeException e) {
                listening.close();
                throw e;
            }
        } catch (IOException e) {
            throw new SocketException("cannot listen on " + socket + ": " + e.getMessage(), e);
        }
    }

    /** Creates and checks the folder, and removes a stale socket left by a crashed agent. */
    static void prepare(Path socket) {
        if (socket.toString().getBytes(java.nio.charset.StandardCharsets.UTF_8).length > MAX_PATH_BYTES) {
            throw new SocketException("the socket path " + socket + " is longer than " + MAX_PATH_BYTES
                    + " bytes; choose a shorter one with --socket");
        }
        Path folder = socket.toAbsolutePath().getParent();
        if (folder == null) {
            throw new SocketException(socket + " is not a valid path for a socket");
        }
        try {
            if (!Files.isDirectory(folder)) {
                Files.createDirectories(
                        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(FOLDER_MODE)));
            }
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(folder);
            if (mode.stream().anyMatch(OTHERS_PERMISSIONS::contains)) {
                throw new SocketException("the socket's folder " + folder + " is open to everybody ("
                        + PosixFilePermissions.toString(mode) + "); make it 0750 or tighter, or choose another with"
                        + " --socket");
            }
            removeStale(socket);
        } catch (IOException e) {
            throw new SocketException("cannot make the socket " + socket + ": " + e, e);
        }
    }

    private static void removeStale(Path socket) throws IOException {
        if (!Files.exists(socket, java.nio.file.LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (Files.isRegularFile(socket) || Files.isDirectory(socket)) {
            throw new SocketException(socket + " exists and is not a socket; choose another path with --socket");
        }
        if (isServed(socket)) {
            throw new SocketException(
                    "an agent already listens on " + socket + "; stop it, or choose another socket with --socket");
        }
        Files.delete(socket);
    }

    /** Opens the socket, whose initial mode follows the umask, to anyone who may enter the folder that protects it. */
    private static void open(Path socket) {
        try {
            Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString(SOCKET_MODE));
        } catch (IOException e) {
            throw new SocketException("cannot set the mode of the socket " + socket + ": " + e, e);
        }
    }

    private static boolean isServed(Path socket) {
        try (SocketChannel channel = Surroundings.current().sockets().openSocketChannel(StandardProtocolFamily.UNIX)) {
            return channel.connect(UnixDomainSocketAddress.of(socket));
        } catch (IOException e) {
            return false;
        }
    }
}
