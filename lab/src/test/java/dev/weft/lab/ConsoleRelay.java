package dev.weft.lab;

import dev.weft.lab.process.LabTool;
import dev.weft.program.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A socket for {@code weft --socket}, whose requests go from a device through the mesh, in a session of the console.
 */
final class ConsoleRelay implements AutoCloseable {
    private final Lab lab;
    private final int device;
    private final URI link;
    private final Path socket;
    private final String secret;
    private final ServerSocketChannel listener;

    ConsoleRelay(Lab lab, int device, URI link, Path socket) throws IOException {
        this.lab = lab;
        this.device = device;
        this.link = link;
        this.socket = socket;
        String session = send(
                "POST /v1/console/session HTTP/1.1\r\nHost: weft\r\nConnection: close\r\nContent-Length: 0\r\n\r\n",
                link.getFragment());
        secret = Json.tree(session.substring(session.indexOf('{'), session.lastIndexOf('}') + 1))
                .path("token")
                .asText();
        listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        new Thread(this::serve, "console-relay").start();
    }

    List<String> option() {
        return List.of("--socket", socket.toString());
    }

    private void serve() {
        while (listener.isOpen()) {
            try (SocketChannel command = listener.accept()) {
                String answer = send(read(Channels.newInputStream(command)), secret);
                Channels.newOutputStream(command).write(answer.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                // The command reports a request that is lost.
            }
        }
    }

    private static String read(InputStream command) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = command.read();
            if (next < 0) {
                throw new IOException("the request ends early");
            }
            head.append((char) next);
        }
        int length = Integer.parseInt(head.toString().replaceFirst("(?s).*Content-Length: (\\d+).*", "$1"));
        return head + new String(command.readNBytes(length), StandardCharsets.UTF_8);
    }

    private String send(String request, String bearer) {
        String headers = "Host: " + link.getAuthority() + "\r\nX-Weft-Console: 1\r\nAuthorization: Bearer " + bearer;
        String exchange = "exec 3<>/dev/tcp/%s/%d; cat >&3; cat <&3".formatted(link.getHost(), link.getPort());
        return LabTool.attempt(
                        lab.inNode(device, List.of("timeout", "28", "bash", "-ec", exchange)),
                        request.replace("Host: weft", headers))
                .output();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        Files.delete(socket);
    }
}
