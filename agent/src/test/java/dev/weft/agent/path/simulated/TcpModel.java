package dev.weft.agent.path.simulated;

import dev.weft.agent.path.TcpEndpoints;
import dev.weft.agent.tcp.SteppedFallback;
import dev.weft.controlplane.Endpoint;
import java.util.Optional;

/** A connection over TCP, which every router passes. It breaks when either end moves or loses its agent. */
final class TcpModel implements SteppedFallback.Link {
    private final Node client;
    private final Node server;
    private final int clientEpoch;
    private final int serverEpoch;
    private final TcpEndpoints ends;
    private boolean isClosed;

    TcpModel(Node client, Node server) {
        this.client = client;
        this.server = server;
        clientEpoch = client.epoch;
        serverEpoch = server.epoch;
        ends = new TcpEndpoints(server.id(), bridge(Host.WIREGUARD_PORT), bridge(Host.CONTROL_PORT));
    }

    private Endpoint bridge(int port) {
        int number = client.host.world.random.nextInt(1_024, 50_000);
        Endpoint outgoing = new Endpoint(TcpEndpoints.OUTGOING, number);
        Endpoint incoming = new Endpoint(TcpEndpoints.INCOMING, number);
        client.host.loopback.put(outgoing, datagram -> carry(datagram, server.host, incoming, port));
        server.host.loopback.put(incoming, datagram -> carry(datagram, client.host, outgoing, port));
        return outgoing;
    }

    private void carry(Datagram datagram, Host to, Endpoint from, int port) {
        to.world.time.after(to.world.internet.delayMillis, () -> {
            if (failure().isEmpty()) {
                to.receive(datagram.between(from, new Endpoint(from.address(), port)));
            }
        });
    }

    @Override
    public Optional<TcpEndpoints> endpoints() {
        return failure().isEmpty() ? Optional.of(ends) : Optional.empty();
    }

    @Override
    public Optional<String> failure() {
        return isClosed || !server.isAwake() || client.epoch != clientEpoch || server.epoch != serverEpoch
                ? Optional.of("reset")
                : Optional.empty();
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
