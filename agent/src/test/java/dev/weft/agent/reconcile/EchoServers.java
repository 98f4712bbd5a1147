package dev.weft.agent.reconcile;

import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** TCP and UDP echo servers on a node, with methods to probe them from other nodes. */
final class EchoServers {
    private static final int TIMEOUT_MILLIS = 300;

    private final List<Closeable> open = new ArrayList<>();

    EchoServers(NamespaceNode node, int... ports) {
        for (int port : ports) {
            ServerSocket tcp = node.network().inside(() -> new ServerSocket(port));
            DatagramSocket udp = node.network().inside(() -> new DatagramSocket(port));
            open.addAll(List.of(tcp, udp));
            background(() -> {
                while (true) {
                    Socket connection = tcp.accept();
                    background(() -> {
                        try (connection) {
                            connection.getInputStream().transferTo(connection.getOutputStream());
                        }
                    });
                }
            });
            background(() -> {
                DatagramPacket packet = new DatagramPacket(new byte[16], 16);
                while (true) {
                    udp.receive(packet);
                    udp.send(packet);
                }
            });
        }
    }

    interface Work {
        void run() throws IOException;
    }

    /** Runs the work on a daemon thread until it ends or fails. */
    static void background(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException e) {
                // The socket was closed, by the end of the test or by the access rules.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    static boolean tcp(NamespaceNode from, InetAddress to, int port) {
        try (Socket socket = connect(from, to, port)) {
            return answers(socket);
        } catch (IOException e) {
            return false;
        }
    }

    static Socket connect(NamespaceNode from, InetAddress to, int port) throws IOException {
        Socket socket = new Socket();
        try {
            return from.network().inside(() -> {
                socket.setSoTimeout(TIMEOUT_MILLIS);
                socket.connect(new InetSocketAddress(to, port), TIMEOUT_MILLIS);
                return socket;
            });
        } catch (java.util.concurrent.CompletionException e) {
            socket.close();
            throw new IOException(e);
        }
    }

    static boolean answers(Socket socket) {
        try {
            socket.getOutputStream().write('x');
            return socket.getInputStream().read() == 'x';
        } catch (IOException e) {
            return false;
        }
    }

    static boolean udp(NamespaceNode from, InetAddress to, int port) {
        try (DatagramSocket socket = from.network().inside(DatagramSocket::new)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(to, port);
            socket.send(new DatagramPacket(new byte[] {'x'}, 1));
            socket.receive(new DatagramPacket(new byte[1], 1));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    void close() throws IOException {
        for (Closeable each : open) {
            each.close();
        }
    }
}
