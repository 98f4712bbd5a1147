package dev.weft.agent.os;

import com.sun.jna.NativeLong;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the agent's state to systemd as in sd_notify(3): one datagram to the notification socket. Does nothing if no
 * socket is set, and a failed notification never fails the agent.
 */
public final class ServiceManager {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceManager.class);
    /** The size of sun_path in unix(7), less the terminating NUL. */
    private static final int MAX_PATH_BYTES = 107;

    private final Optional<byte[]> address;

    private ServiceManager(Optional<byte[]> address) {
        this.address = address;
    }

    /** The service manager that started this process, if any. */
    public static ServiceManager of(Map<String, String> environment) {
        return new ServiceManager(address(environment.getOrDefault("NOTIFY_SOCKET", "")));
    }

    /** Whether there is one, which waits for {@link #ready}. */
    public boolean isPresent() {
        return address.isPresent();
    }

    /** The interface is up and the agent answers. */
    public void ready(String status) {
        send("READY=1\nSTATUS=" + status.replace('\n', ' '));
    }

    /** Resets the watchdog timer, because the event loop has just responded. */
    public void alive() {
        send("WATCHDOG=1");
    }

    /** The agent is shutting down. */
    public void stopping() {
        send("STOPPING=1");
    }

    /** struct sockaddr_un; a name that begins with @ is an abstract one. */
    private static Optional<byte[]> address(String socket) {
        byte[] path = socket.getBytes(StandardCharsets.UTF_8);
        if (path.length < 2 || path.length > MAX_PATH_BYTES || (path[0] != '/' && path[0] != '@')) {
            return Optional.empty();
        }
        boolean isAbstract = path[0] == '@';
        if (isAbstract) {
            path[0] = 0;
        }
        return Optional.of(ByteBuffer.allocate(Short.BYTES + path.length + (isAbstract ? 0 : 1))
                .order(ByteOrder.nativeOrder())
                .putShort((short) LibC.AF_UNIX)
                .put(path)
                .array());
    }

    private void send(String text) {
        address.ifPresent(to -> {
            int socket = LibC.socket(LibC.AF_UNIX, LibC.SOCK_DGRAM | LibC.SOCK_CLOEXEC, 0);
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            long sent = LibC.sendto(socket, bytes, new NativeLong(bytes.length), LibC.MSG_NOSIGNAL, to, to.length)
                    .longValue();
            if (sent < 0) {
                LOG.atWarn().addKeyValue("error", LibC.errorNumber()).log("systemd.not.told");
            }
            LibC.close(socket);
        });
    }
}
