package dev.weft.agent.world;

import dev.weft.controlplane.surroundings.Surroundings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Puts {@link Socket} and {@link ServerSocket}, which TLS needs, on the channels of a modelled kernel. */
final class BlockingSocket extends SocketImpl {
    private final VirtualProcess process;
    private @Nullable TcpChannel channel;
    private @Nullable ListeningChannel listening;
    private int timeoutMillis;

    BlockingSocket(VirtualProcess process) {
        this.process = process;
    }

    Socket socket() {
        try {
            return new Socket(this) {};
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    ServerSocket listener() {
        return new ServerSocket(this) {
            @Override
            public Socket accept() throws IOException {
                Socket accepted = new BlockingSocket(process).socket();
                implAccept(accepted);
                return accepted;
            }
        };
    }

    private TcpChannel channel(int limitMillis) {
        TcpChannel open = Objects.requireNonNull(channel);
        open.timeoutMillis = limitMillis == 0 ? Surroundings.FOREVER : limitMillis;
        return open;
    }

    private void use(TcpChannel connected) {
        channel = connected;
        InetSocketAddress remote = (InetSocketAddress) connected.getRemoteAddress();
        address = remote.getAddress();
        port = remote.getPort();
    }

    @Override
    protected void create(boolean isStream) {}

    @Override
    protected void connect(SocketAddress remote, int limitMillis) throws IOException {
        channel = new TcpChannel(process, Kernel.Way.UNDERLAY);
        channel(limitMillis).connect(remote);
        use(channel);
    }

    @Override
    protected void connect(InetAddress remote, int remotePort) throws IOException {
        connect(new InetSocketAddress(remote, remotePort), 0);
    }

    @Override
    protected void connect(String host, int remotePort) throws IOException {
        connect(process.resolve(host)[0], remotePort);
    }

    @Override
    protected void bind(InetAddress local, int wanted) throws IOException {
        listening = new ListeningChannel(process);
        listening.bind(new InetSocketAddress(local, wanted));
        localport = ((InetSocketAddress) listening.getLocalAddress()).getPort();
    }

    @Override
    protected void listen(int backlog) {}

    @Override
    protected void accept(SocketImpl accepted) throws IOException {
        ((BlockingSocket) accepted).use(Objects.requireNonNull(listening).accept());
    }

    @Override
    protected InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return length == 0 ? 0 : channel(timeoutMillis).read(ByteBuffer.wrap(bytes, offset, length));
            }
        };
    }

    @Override
    protected OutputStream getOutputStream() {
        return Channels.newOutputStream(Objects.requireNonNull(channel));
    }

    @Override
    protected int available() {
        return 0;
    }

    @Override
    protected void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
        if (listening != null) {
            listening.close();
        }
    }

    @Override
    protected void sendUrgentData(int data) {
        throw new AssertionError("the world has no urgent data");
    }

    @Override
    public void setOption(int option, Object value) {
        if (option == SO_TIMEOUT) {
            timeoutMillis = (Integer) value;
        }
    }

    @Override
    public Object getOption(int option) {
        return option == SO_TIMEOUT ? timeoutMillis : -1;
    }
}
