package dev.weft.bench.reach;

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
        hosts.write(
                node,
                "plain.conf",
                "[Interface]\nPrivateKey = %s\nListenPort = %d\n[Peer]\nPublicKey = %s\nAllowedIPs = %s/24\n%s"
                        .formatted(
                                Base64.getEncoder().encodeToString(own.toBytes()),
                                PORT,
                                new BouncyCastleCrypto().agreementPublicKey(peer),
                                address(0),
                                ofPeer));
        String script = """
                ip link add %1$s type wireguard || wireguard-go %1$s >/dev/null 2>&1
                wg setconf %1$s /etc/weft/plain.conf
                ip address add %2$s/24 dev %1$s
                ip link set %1$s up
                """.formatted(INTERFACE, address(node));
        LabTool.Outcome outcome = hosts.lab().attempt(node, List.of("sh", "-ec", script));
        if (outcome.exitCode() != 0) {
            throw new LabException("the plain tunnel cannot be set up: " + outcome.errors());
        }
    }
}
