package dev.weft.agent.world;

import dev.weft.agent.http.connection.Transport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.LowResourceMonitor;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.component.AbstractLifeCycle;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.Scheduler;
import org.eclipse.jetty.util.thread.ThreadPool;
import org.jspecify.annotations.Nullable;

/** Runs the agent's real Jetty on the threads and sockets of a {@link VirtualProcess}. */
final class VirtualTransport implements Transport {
    private final VirtualProcess process;

    VirtualTransport(VirtualProcess process) {
        this.process = process;
    }

    /** Jetty measures idleness by the real clock, so its timers must not run. The agent closes slow clients itself. */
    private static final class NoTimers extends AbstractLifeCycle implements Scheduler {
        @Override
        public Task schedule(Runnable task, long delay, TimeUnit unit) {
            return () -> true;
        }
    }

    @Override
    public ThreadPool threads(int maxThreads) {
        Executor pool = process.pool("http", maxThreads);
        return new ThreadPool() {
            @Override
            public void execute(Runnable task) {
                pool.execute(task);
            }

            @Override
            public void join() {}

            @Override
            public int getThreads() {
                return maxThreads;
            }

            @Override
            public int getIdleThreads() {
                return maxThreads;
            }

            @Override
            public boolean isLowOnThreads() {
                return false;
            }
        };
    }

    @Override
    public AbstractConnector unix(
            Server server, HttpConnectionFactory http, ServerSocketChannel listening, Path socket) {
        // These two go by the real clock, on a real thread.
        server.getBeans(LowResourceMonitor.class).forEach(server::removeBean);
        process.held.add(() -> LifeCycle.stop(server.getScheduler()));
        return tcp(server, http, listening);
    }

    @Override
    public AbstractConnector tcp(Server server, HttpConnectionFactory http, ServerSocketChannel listening) {
        return new Acceptor(server, http, (ListeningChannel) listening);
    }

    private static final class Acceptor extends AbstractConnector {
        private final ListeningChannel listening;

        Acceptor(Server server, HttpConnectionFactory http, ListeningChannel listening) {
            super(server, null, new NoTimers(), null, 0, http);
            this.listening = listening;
        }

        @Override
        protected void doStart() throws Exception {
            super.doStart();
            listening.configureBlocking(false);
            listening.bell().listeners.add(this::acceptSoon);
            acceptSoon();
        }

        private void acceptSoon() {
            getExecutor().execute(this::acceptAll);
        }

        private void acceptAll() {
            try {
                while (listening.isOpen() && listening.readyOps() != 0) {
                    TcpChannel channel = Objects.requireNonNull(listening.accept());
                    channel.configureBlocking(false);
                    End end = new End(this, channel);
                    var connection = getDefaultConnectionFactory().newConnection(this, end);
                    end.setConnection(connection);
                    end.onOpen();
                    onEndPointOpened(end);
                    connection.onOpen();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void closed(End end) {
            onEndPointClosed(end);
        }

        /** Jetty would wait for its connections in real time. */
        @Override
        public CompletableFuture<Void> shutdown() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        protected void doStop() throws Exception {
            listening.close();
            List.copyOf(getConnectedEndPoints()).forEach(EndPoint::close);
            super.doStop();
        }

        @Override
        protected void accept(int acceptor) {
            throw new AssertionError("no thread accepts");
        }

        @Override
        public Object getTransport() {
            return listening;
        }
    }

    private static final class End extends AbstractEndPoint {
        private final Acceptor acceptor;
        private final TcpChannel channel;
        private boolean isAwaited;

        End(Acceptor acceptor, TcpChannel channel) {
            super(acceptor.getScheduler());
            this.acceptor = acceptor;
            this.channel = channel;
            channel.bell().listeners.add(this::tell);
        }

        private void tell() {
            if (isAwaited && (channel.readyOps() & SelectionKey.OP_READ) != 0) {
                isAwaited = false;
                acceptor.getExecutor().execute(() -> getFillInterest().fillable());
            }
        }

        @Override
        protected void needsFillInterest() {
            isAwaited = true;
            tell();
        }

        @Override
        public int fill(ByteBuffer buffer) throws IOException {
            if (isInputShutdown()) {
                return -1;
            }
            int position = BufferUtil.flipToFill(buffer);
            int count;
            try {
                count = channel.read(buffer);
            } catch (IOException e) {
                count = -1;
            } finally {
                BufferUtil.flipToFlush(buffer, position);
            }
            if (count < 0) {
                shutdownInput();
            }
            return count;
        }

        @Override
        public boolean flush(ByteBuffer... buffers) throws IOException {
            try {
                channel.write(buffers);
            } catch (IOException e) {
                throw new EofException(e);
            }
            return true;
        }

        @Override
        protected void onIncompleteFlush() {}

        @Override
        protected void doShutdownOutput() {
            channel.shutdownOutput();
        }

        @Override
        protected void doClose() {
            IO.close(channel);
        }

        @Override
        public void onClose(@Nullable Throwable cause) {
            super.onClose(cause);
            acceptor.closed(this);
            getConnection().onClose(cause);
        }

        @Override
        public SocketAddress getLocalSocketAddress() {
            return channel.getLocalAddress();
        }

        @Override
        public SocketAddress getRemoteSocketAddress() {
            return channel.getRemoteAddress();
        }

        @Override
        public Object getTransport() {
            return channel;
        }
    }
}
