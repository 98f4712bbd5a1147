package dev.weft.agent.world;

import dev.weft.agent.os.ClientSocket;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.Host;
import dev.weft.agent.os.ProgramMissingException;
import dev.weft.agent.os.SocketWatch;
import dev.weft.controlplane.surroundings.Surroundings;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** What Linux is to one {@link VirtualProcess} beyond Java: signals, other programs, and the C library's sockets. */
final class VirtualHost implements Host, CommandRunner {
    private static final Set<String> OF_KERNEL = Set.of("ip", "wg", "nft", "ss");
    private static final long PING_MILLIS = 3_000;

    private final VirtualProcess process;
    private final long startMillis;
    private final List<Runnable> handlers = new ArrayList<>();
    private boolean isSignalled;

    VirtualHost(VirtualProcess process) {
        this.process = process;
        startMillis = process.world.time.millis;
    }

    void signal() {
        if (handlers.isEmpty()) {
            process.kill();
        } else if (!isSignalled) {
            isSignalled = true;
            process.thread("shutdown", () -> {
                handlers.forEach(Runnable::run);
                process.kill();
            });
        }
    }

    boolean isSignalled() {
        return isSignalled;
    }

    @Override
    public long ageMillis() {
        return process.world.time.millis - startMillis;
    }

    @Override
    public boolean isRoot() {
        return true;
    }

    @Override
    public Map<String, String> environment() {
        return Map.of();
    }

    @Override
    public Runnable onSignal(String thread, Runnable task) {
        handlers.add(task);
        return () -> handlers.remove(task);
    }

    @Override
    public void exitCleanly() {
        process.kill();
        VirtualThread.current().vanish();
    }

    @Override
    public void closeAbandoned() {}

    @Override
    public Optional<Duration> ping(InetAddress address) {
        long start = process.monotonicMillis();
        CompletableFuture<Void> answered = new CompletableFuture<>();
        return process.kernel.ping(address, () -> answered.complete(null))
                        && process.awaitUnlessInterrupted(answered, PING_MILLIS)
                ? Optional.of(Duration.ofMillis(process.monotonicMillis() - start))
                : Optional.empty();
    }

    @Override
    public boolean has(String program) {
        return (OF_KERNEL.contains(program) && process.kernel.has(program))
                || process.node.programs.containsKey(program);
    }

    @Override
    public String run(List<String> command, String input) {
        Node.Program program = process.node.programs.get(command.get(0));
        if (program != null) {
            return program.run(command, input);
        } else if (!has(command.get(0))) {
            throw new ProgramMissingException(command.get(0));
        }
        return process.kernel.run(command, input);
    }

    @Override
    public ClientSocket connect(InetSocketAddress server, boolean isTcp, boolean isExempt, int interfaceIndex)
            throws IOException {
        Kernel.Way way = interfaceIndex != ClientSocket.ANY_INTERFACE
                ? Kernel.Way.TUNNEL
                : isExempt ? Kernel.Way.UNDERLAY : Kernel.Way.ANY;
        if (isTcp) {
            TcpChannel channel = new TcpChannel(process, way);
            channel.configureBlocking(false);
            channel.connect(server);
            return new Client(channel, channel, true);
        }
        UdpChannel channel = new UdpChannel(process, way);
        channel.connect(server).configureBlocking(false);
        return new Client(channel, channel, false);
    }

    private static final class Client implements ClientSocket {
        private final ByteChannel channel;
        private final VirtualSockets.Pollable state;
        private boolean awaitsFirst;

        Client(ByteChannel channel, VirtualSockets.Pollable state, boolean isTcp) {
            this.channel = channel;
            this.state = state;
            awaitsFirst = isTcp;
        }

        boolean isReady() {
            return (state.readyOps() & (awaitsFirst ? SelectionKey.OP_WRITE : SelectionKey.OP_READ)) != 0;
        }

        @Override
        public boolean awaitsFirstMessage() {
            return awaitsFirst;
        }

        @Override
        public void send(byte[] message) throws IOException {
            awaitsFirst = false;
            channel.write(ByteBuffer.wrap(message));
        }

        @Override
        public byte[] receive(int maxBytes) throws IOException {
            ByteBuffer buffer = ByteBuffer.allocate(maxBytes);
            try {
                if (channel.read(buffer) < 0) {
                    throw new EOFException("the connection was closed");
                }
            } catch (PortUnreachableException e) {
                throw new IOException("the port is closed", e);
            }
            return Arrays.copyOf(buffer.array(), buffer.position());
        }

        @Override
        public void close() {
            try {
                channel.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public SocketWatch newWatch() {
        return new SocketWatch() {
            private final Bell bell = new Bell();
            private boolean isWoken;

            @Override
            public BitSet await(List<ClientSocket> sockets, int millis) {
                List<Client> clients = sockets.stream().map(Client.class::cast).toList();
                Runnable ring = bell::ring;
                clients.forEach(client -> client.state.bell().listeners.add(ring));
                VirtualThread.current()
                        .waitFor(
                                () -> isWoken || clients.stream().anyMatch(Client::isReady),
                                millis == FOREVER ? Surroundings.FOREVER : millis,
                                bell);
                clients.forEach(client -> client.state.bell().listeners.remove(ring));
                isWoken = false;
                BitSet ready = new BitSet();
                IntStream.range(0, clients.size())
                        .filter(i -> clients.get(i).isReady())
                        .forEach(ready::set);
                return ready;
            }

            @Override
            public void wake() {
                isWoken = true;
                bell.ring();
            }

            @Override
            public void close() {}
        };
    }
}
