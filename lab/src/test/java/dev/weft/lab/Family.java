package dev.weft.lab;

import dev.weft.lab.network.Router;
import dev.weft.lab.network.Uplink;
import dev.weft.lab.process.Launcher;
import dev.weft.lab.process.ProcessMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A family's network. The owner "home" is behind a router that does not answer requests for ports, the plain member
 * "cloud" is public, and a phone is behind a NAT of its own. The phone is an imitation: a host with wg-quick.
 */
final class Family implements AutoCloseable {
    static final int HOME = 1;
    static final int CLOUD = 2;
    static final int PHONE = 3;

    /** Public hosts without an agent. */
    static final int LAPTOP = 4;

    static final int TABLET = 5;

    private static final int HOME_ROUTER = 6;
    private static final int CARRIER = 7;

    final LivingNetwork network;
    final Sites sites;

    Family(String name, Path scratch) throws IOException {
        network = new LivingNetwork(name, CARRIER, scratch, Launcher.find());
        sites = new Sites(network);
        try {
            // Only a machine that can be reached can invite the first other one.
            network.install(CLOUD, HOME, false, "name = \"cloud\"");

            network.powerOff(HOME);
            putBehind(HOME_ROUTER, HOME, "192.168.1.");
            putBehind(CARRIER, PHONE, "100.64.0.");
            Files.writeString(network.folder(HOME).config().resolve("weft.toml"), "name = \"home\"\n");
            network.start(HOME);
            awaitPing(HOME, "cloud.weft");
            network.settle(List.of(HOME, CLOUD));
        } catch (IOException | RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    private void putBehind(int router, int host, String subnet) {
        sites.sh(host, "ip link delete eth0");
        new Router(hostOf(router)).serve(hostOf(host), subnet + 1, subnet + 2, Uplink.EASY);
    }

    private ProcessMark hostOf(int node) {
        return Lab.usable(network.lab.node(node).host(), "node" + node);
    }

    /** Switches a device's tunnel on, with the DNS server of its configuration. */
    void connect(int device, String configuration) {
        sites.connectGuest(device, configuration);
        sites.sh(device, "echo 'hosts: files dns' >/etc/nsswitch.conf; ln -sf wireguard/resolv.conf /etc/resolv.conf");
    }

    /** Adds a guest of cloud, and returns its configuration. */
    String addGuest(String name) {
        return sites.sh(HOME, "weft guest add " + name + " --via cloud --output -");
    }

    void awaitPing(int from, String name) {
        network.await(
                from,
                "node" + from + " pings " + name,
                () -> network.lab
                                .attempt(from, List.of("ping", "-c1", "-W1", name))
                                .exitCode()
                        == 0);
    }

    @Override
    public void close() {
        sites.close();
        network.close();
    }
}
