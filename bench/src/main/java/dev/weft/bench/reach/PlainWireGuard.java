package dev.weft.bench.reach;

import dev.weft.agent.os.machine.WgInput;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.Entropy;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabTool;
import java.util.Base64;
import java.util.List;

/** One tunnel that is set up by hand, beside the mesh: the kernel's WireGuard if it has that, as an agent chooses. */
final class PlainWireGuard {
    private static final String INTERFACE = "plain0";
    private static final int PORT = 51_830;

    private PlainWireGuard() {}

    /** Connects a server behind a NAT with a public client, and returns the server's address in the tunnel. */
    static String connect(Hosts hosts, int server, int client) {
        PrivateKey32 ofServer = PrivateKey32.random(Entropy.secure());
        PrivateKey32 ofClient = PrivateKey32.random(Entropy.secure());
        setUp(hosts, client, ofClient, ofServer, "");
        setUp(
                hosts,
                server,
                ofServer,
                ofClient,
                "Endpoint = %s:%d\nPersistentKeepalive = 25\n"
                        .formatted(hosts.lab().node(client).address(), PORT));
        return address(server);
    }

    private static String address(int node) {
        return "10.98.0." + node;
    }

    private static void setUp(Hosts hosts, int node, PrivateKey32 own, PrivateKey32 peer, String ofPeer) {
        String configuration =
                "[Interface]\nPrivateKey = %s\nListenPort = %d\n[Peer]\nPublicKey = %s\nAllowedIPs = %s/24\n%s"
                        .formatted(
                                Base64.getEncoder().encodeToString(own.toBytes()),
                                PORT,
                                new BouncyCastleCrypto().agreementPublicKey(peer),
                                address(0),
                                ofPeer);
        List<String> ofKernel = List.of("ip", "link", "add", INTERFACE, "type", "wireguard");
        if (hosts.lab().attempt(node, ofKernel).exitCode() != 0) {
            // In a session of its own: see Hosts.background.
            run(hosts, node, "", "setsid", "--wait", "wireguard-go", INTERFACE);
        }
        run(hosts, node, configuration, "wg", "setconf", INTERFACE, WgInput.PIPE);
        run(hosts, node, "", "ip", "address", "add", address(node) + "/24", "dev", INTERFACE);
        run(hosts, node, "", "ip", "link", "set", INTERFACE, "up");
    }

    private static void run(Hosts hosts, int node, String input, String... command) {
        LabTool.Outcome outcome = LabTool.attempt(
                hosts.lab().inNode(node, List.of(command)), input, hosts.lab().environment());
        if (outcome.exitCode() != 0) {
            throw new LabException("the plain tunnel cannot be set up: " + outcome.errors());
        }
    }
}
