package dev.weft.agent.world;

import java.net.ProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;

/** Java's channels and selectors on a modelled {@link Kernel}. */
final class VirtualSockets extends SelectorProvider {
    private final VirtualProcess process;

    /** A channel of this provider. */
    interface Pollable {
        int readyOps();

        /** Rings when that may have changed. */
        Bell bell();
    }

    VirtualSockets(VirtualProcess process) {
        this.process = process;
    }

    /** An exit confines no socket of the agent's that Java opens. */
    @Override
    public DatagramChannel openDatagramChannel() {
        return new UdpChannel(process, Kernel.Way.UNDERLAY);
    }

    @Override
    public DatagramChannel openDatagramChannel(ProtocolFamily family) {
        return openDatagramChannel();
    }

    @Override
    public ServerSocketChannel openServerSocketChannel() {
        return new ListeningChannel(process);
    }

    @Override
    public ServerSocketChannel openServerSocketChannel(ProtocolFamily family) {
        return openServerSocketChannel();
    }

    @Override
    public SocketChannel openSocketChannel() {
        return new TcpChannel(process, Kernel.Way.ANY);
    }

    @Override
    public SocketChannel openSocketChannel(ProtocolFamily family) {
        return openSocketChannel();
    }

    @Override
    public Pipe openPipe() {
        throw new AssertionError("the world has no pipes");
    }

    @Override
    public AbstractSelector openSelector() {
        return new VirtualSelector(this);
    }
}
