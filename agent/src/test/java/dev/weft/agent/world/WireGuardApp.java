package dev.weft.agent.world;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.PrivateKey32;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;

/** Sets a phone's interface up from a guest's configuration. */
final class WireGuardApp {
    private static final String DEVICE = "wg0";

    private WireGuardApp() {}

    static void connect(Kernel kernel, String text) {
        Map<String, String> values = text.lines()
                .filter(line -> !line.startsWith("#") && line.contains(" = "))
                .map(line -> line.split(" = ", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1].replace(" ", "")));
        if (kernel.link(DEVICE).isPresent()) {
            kernel.type("ip link delete dev " + DEVICE);
        }
        kernel.createWireGuard(DEVICE);
        kernel.setPrivateKey(DEVICE, PrivateKey32.fromBytes(Base64.getDecoder().decode(values.get("PrivateKey"))));
        kernel.type("wg set " + DEVICE + " listen-port " + kernel.ports.free());
        kernel.type("ip link set dev " + DEVICE + " up");
        for (String address : values.get("Address").split(",", -1)) {
            kernel.type("ip addr add " + address + " dev " + DEVICE);
        }
        for (String range : values.get("AllowedIPs").split(",", -1)) {
            kernel.type("ip route replace " + range + " dev " + DEVICE + (range.endsWith("/0") ? " table 51820" : ""));
        }
        kernel.type("wg set " + DEVICE + " peer " + values.get("PublicKey") + " allowed-ips " + values.get("AllowedIPs")
                + endpoint(kernel, values.get("Endpoint"))
                + " persistent-keepalive " + values.getOrDefault("PersistentKeepalive", "off"));
    }

    /** The app looks a name up only once. */
    private static String endpoint(Kernel kernel, String text) {
        int colon = text.lastIndexOf(':');
        try {
            InetAddress address =
                    kernel.world.resolve(kernel, text.substring(0, colon).replaceAll("[\\[\\]]", ""));
            return " endpoint " + new Endpoint(address, Integer.parseInt(text.substring(colon + 1)));
        } catch (UnknownHostException e) {
            return "";
        }
    }
}
