package dev.weft.agent.world;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.collection.LruMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What the agent's tables for punching, moving and relaying do to a packet, read from their texts. */
final class Tables {
    /** Steady traffic asks the same of the same tables for every packet. */
    private final Map<List<String>, Optional<String>> found = new LruMap<>(256);

    private final Kernel kernel;
    private final Map<String, Long> loadedMillis = new HashMap<>();
    private final Set<String> heard = new HashSet<>();
    private String punch = "";

    Tables(Kernel kernel) {
        this.kernel = kernel;
    }

    void loaded(String name) {
        loadedMillis.put(name, kernel.world.millis());
    }

    /** Whether the elements of its sets are gone, as they are soon after the agent was killed. */
    private boolean hasExpired(String name) {
        return find(kernel.table(name), "timeout (\\d+)s")
                .filter(seconds -> kernel.world.millis() - loadedMillis.get(name) >= 1_000 * Long.parseLong(seconds))
                .isPresent();
    }

    private String punch() {
        String now = kernel.table("weft_wg0.punch");
        if (!now.equals(punch)) {
            punch = now;
            heard.clear();
        }
        return punch;
    }

    private static String flow(int port, Endpoint remote) {
        return port + " . " + remote.address().getHostAddress() + " . " + remote.port() + " ";
    }

    private Optional<String> find(String text, String pattern) {
        return text.isEmpty()
                ? Optional.empty()
                : found.computeIfAbsent(
                        List.of(text, pattern),
                        same -> Pattern.compile(pattern)
                                .matcher(text)
                                .results()
                                .map(match -> match.group(1))
                                .findFirst());
    }

    Optional<Datagram> leaving(Datagram sent) {
        if (punch().isEmpty()) {
            return Optional.of(sent);
        }
        int ttl = Integer.parseInt(find(punch, "ip ttl set (\\d+)").orElseThrow());
        Datagram datagram = find(punch, "udp sport " + sent.from().port() + " .* length 8 .* sport set (\\d+)")
                .map(port -> sent.between(new Endpoint(sent.from().address(), Integer.parseInt(port)), sent.to())
                        .withTtl(ttl))
                .orElse(sent);
        String flow = flow(datagram.from().port(), datagram.to());
        return switch (heard.contains(flow) || hasExpired("weft_wg0.punch")
                ? ""
                : find(punch, "set (\\w+) .*" + Pattern.quote(flow)).orElse("")) {
            case "silent" -> Optional.empty();
            case "opening" -> Optional.of(datagram.withTtl(ttl));
            default -> Optional.of(datagram);
        };
    }

    boolean admits(Datagram datagram) {
        if (!punch().isEmpty()) {
            heard.add(flow(datagram.to().port(), datagram.from()));
        }
        String move = kernel.table("weft_wg0.move");
        return move.isEmpty()
                || hasExpired("weft_wg0.move")
                || datagram.to().port() != Kernel.WIREGUARD_PORT
                || find(
                                move,
                                "saddr " + datagram.from().address().getHostAddress() + " udp sport "
                                        + datagram.from().port() + " (.*)drop")
                        .map(exception -> exception.contains(
                                "!= " + datagram.to().address().getHostAddress() + " "))
                        .orElse(true);
    }

    /** The packet as a relay passes it on. */
    Optional<Datagram> relayed(Datagram datagram) {
        String table = kernel.table("weft_wg0.relay");
        return find(
                        table,
                        "map port_of4 .* "
                                + Pattern.quote(datagram.from().address().getHostAddress()) + " : (\\d+)")
                .flatMap(port -> find(
                                table, "map address_behind4 .* " + datagram.to().port() + " : ([0-9.]+)")
                        .map(address -> datagram.between(
                                new Endpoint(datagram.to().address(), Integer.parseInt(port)),
                                new Endpoint(Endpoint.parseAddress(address), Kernel.WIREGUARD_PORT))));
    }
}
