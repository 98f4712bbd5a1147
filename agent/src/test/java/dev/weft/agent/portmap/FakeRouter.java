package dev.weft.agent.portmap;

import dev.weft.controlplane.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A home router that speaks the chosen protocols. As a program, it serves in a lab's router and forwards for real. */
public final class FakeRouter implements RouterLink {
    static final String INSIDE = "192.168.1.1";
    static final int HTTP_PORT = 5000;

    private static final String DESCRIPTION = """
            <?xml version="1.0"?><root><device><serviceList>
            <service><serviceType>urn:schemas-upnp-org:service:Layer3Forwarding:1</serviceType><controlURL>/l3</controlURL></service>
            <service><serviceType>urn:schemas-upnp-org:service:WANPPPConnection:1</serviceType><controlURL>/ppp</controlURL></service>
            <service>
              <controlURL>ctl/ip</controlURL>
              <serviceType>urn:schemas-upnp-org:service:WANIPConnection:2</serviceType>
            </service></serviceList></device></root>""";

    /** The inner port of each outer one. */
    final Map<Integer, Integer> mappings = new TreeMap<>();

    /** What was asked: {@code add} or {@code delete}, with the protocol. */
    final List<String> requests = new ArrayList<>();

    Set<String> protocols;
    String outer = "203.0.113.7";
    int leaseSeconds = 7_200;
    boolean onlyPermanent;

    /** An inner port that it refuses to map. */
    int forbidden;

    private final Map<Integer, String> nonces = new HashMap<>();
    private final String client;

    FakeRouter(String client, String... protocols) {
        this.client = client;
        this.protocols = Set.of(protocols);
    }

    @Override
    public Gateway gateway() {
        return new Gateway(Endpoint.parseAddress(INSIDE), Endpoint.parseAddress(client));
    }

    @Override
    public <T> Optional<T> ask(int port, byte[] request, Function<byte[], Optional<T>> reader) {
        return answer(port, request).flatMap(reader);
    }

    private synchronized Optional<byte[]> answer(int port, byte[] request) {
        if (port == DISCOVERY_PORT) {
            return Optional.of(ascii("HTTP/1.1 200 OK\r\nlocation: http://" + INSIDE + ":5000/root.xml\r\n\r\n"))
                    .filter(answer -> protocols.contains("UPnP"));
        }
        if (request[0] == 2 && protocols.contains("PCP")) {
            return Optional.of(pcp(request));
        }
        return protocols.contains("NAT-PMP") ? Optional.of(natPmp(ByteBuffer.wrap(request))) : Optional.empty();
    }

    private byte[] pcp(byte[] bytes) {
        ByteBuffer request = ByteBuffer.wrap(bytes);
        int port = request.getChar(40);
        int seconds = Math.min(leaseSeconds, request.getInt(4));
        String nonce = HexFormat.of().formatHex(bytes, 24, 36);
        boolean isAllowed = port != forbidden
                && request.get(36) == 17
                && Gateway.ipv4(Arrays.copyOfRange(bytes, 8, 24))
                        .equals(gateway().own())
                && nonces.computeIfAbsent(port, first -> nonce).equals(nonce);
        return ByteBuffer.allocate(60)
                .put(new byte[] {2, (byte) 0x81, 0, (byte) (isAllowed ? 0 : 2)})
                .putInt(seconds)
                .put(24, bytes, 24, 18)
                .putChar(42, (char) (isAllowed ? lease("PCP", port, request.getChar(42), seconds) : 0))
                .putInt(52, 0xffff)
                .put(56, Endpoint.parseAddress(outer).getAddress())
                .array();
    }

    private byte[] natPmp(ByteBuffer request) {
        if (request.get(0) != 0) {
            return new byte[] {0, (byte) (128 + request.get(1)), 0, 1, 0, 0, 0, 0};
        }
        if (request.get(1) == 0) {
            return ByteBuffer.allocate(12)
                    .put(1, (byte) 128)
                    .put(8, Endpoint.parseAddress(outer).getAddress())
                    .array();
        }
        int port = request.getChar(4);
        int seconds = Math.min(leaseSeconds, request.getInt(8));
        return ByteBuffer.allocate(16)
                .put(1, (byte) 129)
                .put(3, (byte) (port == forbidden ? 2 : 0))
                .putChar(8, (char) port)
                .putChar(10, (char) (port == forbidden ? 0 : lease("NAT-PMP", port, request.getChar(6), seconds)))
                .putInt(12, seconds)
                .array();
    }

    private int lease(String protocol, int port, int suggested, int seconds) {
        requests.add((seconds == 0 ? "delete " : "add ") + protocol);
        mappings.values().removeIf(inner -> inner == port);
        if (seconds == 0) {
            return 0;
        }
        int granted = mappings.containsKey(suggested) ? suggested + 100 : suggested;
        mappings.put(granted, port);
        return granted;
    }

    @Override
    public synchronized byte[] fetch(int port, byte[] bytes) {
        String request = new String(bytes, StandardCharsets.US_ASCII);
        if (port != HTTP_PORT || !protocols.contains("UPnP")) {
            return new byte[0];
        } else if (request.startsWith("GET /root.xml ")) {
            int cut = DESCRIPTION.indexOf("IPConn");
            return ascii("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n%x\r\n%s\r\n0\r\n\r\n"
                    .formatted(
                            cut,
                            DESCRIPTION.substring(0, cut),
                            DESCRIPTION.length() - cut,
                            DESCRIPTION.substring(cut)));
        } else if (request.contains("#GetExternalIPAddress")) {
            String address = request.startsWith("POST /ctl/ip ") ? outer : "0.0.0.0";
            return ascii("HTTP/1.1 200 OK\r\n\r\n<NewExternalIPAddress>" + address + "</NewExternalIPAddress>");
        }
        int code = upnp(request);
        return ascii(
                code == 0 ? "HTTP/1.1 200 OK\r\n\r\n" : "HTTP/1.1 500 No\r\n\r\n<errorCode>" + code + "</errorCode>");
    }

    private int upnp(String request) {
        int outerPort = number(request, "ExternalPort");
        if (request.contains("#DeletePortMapping")) {
            requests.add("delete UPnP");
            return mappings.remove(outerPort) == null ? 714 : 0;
        }
        int port = number(request, "InternalPort");
        if (port == forbidden || !request.contains("<NewInternalClient>" + client + "<")) {
            return 606;
        } else if (onlyPermanent && number(request, "LeaseDuration") != 0) {
            return 725;
        }
        requests.add("add UPnP");
        return mappings.computeIfAbsent(outerPort, free -> port) == port ? 0 : 718;
    }

    private static int number(String request, String name) {
        Matcher value = Pattern.compile("<New" + name + ">([0-9]+)<").matcher(request);
        return value.find() ? Integer.parseInt(value.group(1)) : 0;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Serves until it is killed.
     *
     * @param arguments its outer address, the address of the host behind it, and a protocol
     */
    public static void main(String[] arguments) throws IOException {
        FakeRouter router = new FakeRouter(arguments[1], arguments[2]);
        router.outer = arguments[0];
        InetAddress inside = router.gateway().address();
        for (int port : List.of(Pcp.PORT, DISCOVERY_PORT)) {
            DatagramSocket socket = new DatagramSocket(port, inside);
            new Thread(() -> router.serve(socket)).start();
        }
        try (ServerSocket server = new ServerSocket(HTTP_PORT, 0, inside)) {
            System.out.println();
            while (true) {
                try (Socket guest = server.accept()) {
                    byte[] response = router.fetch(HTTP_PORT, request(guest.getInputStream()));
                    router.forward();
                    guest.getOutputStream().write(response);
                }
            }
        }
    }

    private static byte[] request(InputStream in) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int next = in.read(); next >= 0; next = in.read()) {
            String read = text.append((char) next).toString();
            if (read.endsWith(read.startsWith("GET") ? "\r\n\r\n" : "</s:Envelope>\r\n")) {
                break;
            }
        }
        return ascii(text.toString());
    }

    private void serve(DatagramSocket socket) {
        try {
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[1_500], 1_500);
                socket.receive(packet);
                byte[] answer = answer(socket.getLocalPort(), Arrays.copyOf(packet.getData(), packet.getLength()))
                        .orElse(null);
                if (answer != null) {
                    forward();
                    socket.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void forward() throws IOException {
        StringBuilder rules = new StringBuilder("flush chain ip nat in");
        mappings.forEach((outerPort, port) -> rules.append(
                "; add rule ip nat in iifname eth0 udp dport %d dnat to %s:%d".formatted(outerPort, client, port)));
        new ProcessBuilder("nft", rules.toString()).inheritIO().start().onExit().join();
    }
}
