package dev.weft.agent.world;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import org.jspecify.annotations.Nullable;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Section;

/** A DNS server that gives its own address for every name, so that an answer tells who has got the query. */
public final class NameServer {
    private static final int PORT = 53;

    private final Node node;
    private @Nullable VirtualProcess process;

    public NameServer(Node node) {
        this.node = node;
    }

    /** Starts it, unless it runs or its machine cannot. A power cut ends it. */
    public void keepRunning() {
        if ((process == null || process.hasEnded()) && node.hasPower() && !node.kernel.isAsleep()) {
            process = node.start("name-server", this::serve);
        }
    }

    private void serve() {
        try (DatagramChannel udp = new UdpChannel(process, Kernel.Way.ANY).bind(new InetSocketAddress(PORT))) {
            while (udp.isOpen()) {
                ByteBuffer query = ByteBuffer.allocate(Message.MAXLENGTH);
                SocketAddress client = udp.receive(query);
                udp.send(ByteBuffer.wrap(answer(new Message(query.flip()))), client);
            }
        } catch (IOException e) {
            node.world.log(node + "'s name server has ended: " + e);
        }
    }

    private byte[] answer(Message message) {
        message.getHeader().setFlag(Flags.QR);
        message.addRecord(
                new ARecord(
                        message.getQuestion().getName(),
                        DClass.IN,
                        0,
                        node.meshAddress().orElseGet(node::address)),
                Section.ANSWER);
        return message.toWire();
    }
}
