package dev.weft.bench.reach;

import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.lab.Lab;
import dev.weft.lab.Mesh;
import java.nio.file.Path;
import java.util.List;

/** Weft with its default settings, and a hub that relays and offers TCP. */
record WeftOverlay(Hosts hosts) implements Overlay {
    /** Without a recovery phrase, so that no other public member relays by default. */
    @Override
    public void found() {
        hosts.write(
                Hosts.HUB,
                "weft.toml",
                "relay = true\ntcpUrl = \"wss://%s\"\n"
                        .formatted(hosts.lab().node(Hosts.HUB).address()));
        Enrolment.found(state(Hosts.HUB), "bench", Ipv4Range.DEFAULT);
        start(Hosts.HUB);
    }

    @Override
    public void enrol(int node) {
        Lab lab = hosts.lab();
        Enrolment.join(state(node), lab.agents().invite(lab.node(Hosts.HUB), 1));
    }

    @Override
    public void start(int node) {
        hosts.lab().start(List.of(node));
    }

    @Override
    public String address(int node) {
        return new Mesh(hosts.lab()).addresses(node).get(0);
    }

    @Override
    public void remove(int node) {
        hosts.lab().leave(node);
    }

    private Path state(int node) {
        return hosts.lab().folder().node(hosts.lab().node(node).name()).state();
    }
}
