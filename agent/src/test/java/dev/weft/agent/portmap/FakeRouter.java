package dev.weft.agent.portmap;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.AddressBytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A home router that speaks the chosen protocols. */
final class FakeRouter implements RouterLink {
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

    /** The error with which UPnP refuses every mapping that is not permanent; 0 for none. */
    int leaseError;

    /** An inner port that it refuses to map. */
    int forbidden;

    /** The result with which it refuses every mapping, by protocol. */
    final Map<String, Integer> errors = new HashMap<>();

    long epochSeconds;

    /** Whether a host may delete only the mappings that lead to it. */
    boolean isStrict;

    /** The address from which requests come. */
    String client;

    /** Who has made the mapping of each outer port. */
    private final Map<Integer, Owner> owners = new HashMap<>();

    private final List<byte[]> announced = new ArrayList<>();

    private record Owner(String client, String description) {}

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

    void restart() {
        mappings.clear();
        owners.clear();
        epochSeconds = 0;
    }

    void announce() {
        announced.add(protocols.contains("PCP") ? pcp(new byte[24]) : natPmp(ByteBuffer.allocate(2)));
    }

    @Override
    public List<byte[]> announcements() {
        List<byte[]> datagrams = List.copyOf(announced);
        announced.clear();
        return datagrams;
    }

    private Owner owner(int outerPort) {
        return owners.getOrDefault(outerPort, new Owner("192.168.1.9", "another program"));
    }

    private Optional<byte[]> answer(int port, byte[] request) {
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
        if (bytes[1] == 0) {
            return ByteBuffer.allocate(24)
                    .putShort((short) 0x0280)
                    .putInt(8, (int) epochSeconds)
                    .array();
        }
        int port = request.getChar(40);
        int seconds = Math.min(leaseSeconds, request.getInt(4));
        // As miniupnpd writes it on most routers.
        ByteBuffer words = request.duplicate().order(ByteOrder.LITTLE_ENDIAN);
        String nonce = "%08x%08x%08x".formatted(words.getInt(24), words.getInt(28), words.getInt(32));
        boolean isAllowed = port != forbidden
                && request.get(36) == 17
                && AddressBytes.toAddress(Arrays.copyOfRange(bytes, 8, 24))
                        .equals(gateway().own())
                && owners.values().stream().map(Owner::description).allMatch(text -> text.contains(nonce));
        int result = errors.getOrDefault("PCP", isAllowed ? 0 : 2);
        return ByteBuffer.allocate(60)
                .put(new byte[] {2, (byte) 0x81, 0, (byte) result})
                .putInt(seconds)
                .putInt((int) epochSeconds)
                .put(24, bytes, 24, 18)
                .putChar(42, (char) (result == 0 ? lease("PCP", nonce, port, request.getChar(42), seconds) : 0))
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
                    .put(3, errors.getOrDefault("NAT-PMP", 0).byteValue())
                    .putInt(4, (int) epochSeconds)
                    .put(8, Endpoint.parseAddress(outer).getAddress())
                    .array();
        }
        int port = request.getChar(4);
        int seconds = Math.min(leaseSeconds, request.getInt(8));
        return ByteBuffer.allocate(16)
                .put(1, (byte) 129)
                .put(3, (byte) (port == forbidden ? 2 : 0))
                .putInt(4, (int) epochSeconds)
                .putChar(8, (char) port)
                .putChar(10, (char) (port == forbidden ? 0 : lease("NAT-PMP", "", port, request.getChar(6), seconds)))
                .putInt(12, seconds)
                .array();
    }

    private int lease(String protocol, String nonce, int port, int suggested, int seconds) {
        requests.add((seconds == 0 ? "delete " : "add ") + protocol);
        mappings.entrySet()
                .removeIf(mapping -> mapping.getValue() == port
                        && owner(mapping.getKey()).client().equals(client));
        if (seconds == 0) {
            return 0;
        }
        int granted = mappings.containsKey(suggested) ? suggested + 100 : suggested;
        mappings.put(granted, port);
        owners.put(granted, new Owner(client, protocol + " " + nonce));
        return granted;
    }

    @Override
    public byte[] fetch(int port, byte[] bytes) {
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
        } else if (request.contains("#GetSpecificPortMappingEntry")
                && mappings.containsKey(number(request, "ExternalPort"))) {
            Owner owner = owner(number(request, "ExternalPort"));
            return ascii("HTTP/1.1 200 OK\r\n\r\n<NewInternalClient>" + owner.client() + "</NewInternalClient>"
                    + "<NewPortMappingDescription>" + owner.description() + "</NewPortMappingDescription>");
        }
        int code = upnp(request);
        return ascii(
                code == 0 ? "HTTP/1.1 200 OK\r\n\r\n" : "HTTP/1.1 500 No\r\n\r\n<errorCode>" + code + "</errorCode>");
    }

    private int upnp(String request) {
        int outerPort = number(request, "ExternalPort");
        if (request.contains("#DeletePortMapping")) {
            requests.add("delete UPnP");
            if (isStrict && !owner(outerPort).client().equals(client)) {
                return 606;
            }
            return mappings.remove(outerPort) == null ? 714 : 0;
        } else if (!request.contains("#AddPortMapping")) {
            return 714;
        } else if (errors.containsKey("UPnP")) {
            return errors.get("UPnP");
        }
        int port = number(request, "InternalPort");
        if (port == forbidden || !request.contains("<NewInternalClient>" + client + "<")) {
            return 606;
        } else if (leaseError != 0 && number(request, "LeaseDuration") != 0) {
            return leaseError;
        }
        requests.add("add UPnP");
        if (mappings.containsKey(outerPort) && !owner(outerPort).client().equals(client)) {
            return 718;
        }
        mappings.put(outerPort, port);
        owners.put(outerPort, new Owner(client, text(request, "PortMappingDescription")));
        return 0;
    }

    private static int number(String request, String name) {
        return Integer.parseInt("0" + text(request, name));
    }

    private static String text(String request, String name) {
        Matcher value = Pattern.compile("<New" + name + ">([^<]*)<").matcher(request);
        return value.find() ? value.group(1) : "";
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
