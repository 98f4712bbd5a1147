package dev.weft.agent.testing;

import dev.weft.agent.os.CommandException;
import dev.weft.agent.os.CommandRunner;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.os.ProgramMissingException;
import dev.weft.agent.os.machine.Machine;
import dev.weft.agent.os.machine.UserSpaceWireGuard;
import dev.weft.agent.os.network.Ipv4Settings;
import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.LinkState;
import dev.weft.agent.os.network.NetworkChange;
import dev.weft.agent.os.network.NetworkState;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.agent.wireguard.WireGuardState;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.IpPrefix;
import dev.weft.controlplane.identity.PrivateKey32;
import dev.weft.controlplane.identity.PublicKey32;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A kernel with WireGuard, as netlink, {@code ip}, {@code wg} and {@code nft} show it. It keeps state and forwards no
 * packets. Any single change can be made to fail. {@code KernelNamespaceTest} holds it to the behaviour of the real
 * one.
 */
public class FakeKernel implements NetworkState, CommandRunner {
    private static final Pattern RULE =
            Pattern.compile("rule (add|del) pref (\\d+)(?: iif (\\S+))?(?: to (\\S+))? (.*?)( protocol kernel)?");
    private static final Pattern TABLE_COMMAND = Pattern.compile(
            "^(?:delete|flush) table inet (\\S+)$|^table inet (\\S+) \\{$.*?^}\n", Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern SET_OF_RANGES =
            Pattern.compile("flags interval|\\{ [^{}\\n]*(?:\\d/\\d|\\d-\\d+[, ]|\\*\")[^{}\\n]*}");
    private static final int CONNECTED_IPV6_METRIC = 256;

    /** Says which changes fail. It is given each in the words of its command. */
    public volatile Predicate<String> fails = change -> false;

    /** Is told each change right after it was made. */
    public volatile Consumer<String> observer = change -> {};

    public final Set<String> missingPrograms = ConcurrentHashMap.newKeySet();

    /** The UDP ports that other programs hold. */
    public final Set<Integer> takenPorts = ConcurrentHashMap.newKeySet();

    private final Map<String, Device> devices = new TreeMap<>();
    private final List<TableRoute> routes = new ArrayList<>();
    private final List<Rule> rules = new ArrayList<>();
    private final Map<String, String> tables = new TreeMap<>();
    private final Set<String> heldTables = new TreeSet<>();
    private int generation;
    private int lastIndex;
    private final Map<TableRoute, InetAddress> sources = new HashMap<>();
    private final Map<TableRoute, InetAddress> gateways = new HashMap<>();
    private boolean forwardsEverywhere;
    private Consumer<NetworkChange> watcher = change -> {};

    private final class Device {
        final int index = ++lastIndex;
        final Set<IpPrefix> addresses = new TreeSet<>();

        @Nullable
        FakeWireGuard wireguard;

        boolean isUp;
        boolean hasCarrier = true;
        boolean forwards = forwardsEverywhere;
        boolean usesSourceMark;
        int mtu = 1_500;
    }

    public FakeKernel() {
        plugIn("lo", "127.0.0.1/8");
        routes.clear();
    }

    protected FakeWireGuard newWireGuard() {
        return new FakeWireGuard();
    }

    public Machine machine() {
        return new Machine(this, this, addresses -> {}, new UserSpaceWireGuard(Path.of("/nonexistent")));
    }

    /** Makes it look as if a peer had carried traffic. */
    public synchronized void setCounters(
            String name, PublicKey32 peer, long handshakeSeconds, long receivedBytes, long sentBytes) {
        Objects.requireNonNull(device(name).wireguard).setCounters(peer, handshakeSeconds, receivedBytes, sentBytes);
    }

    /** Adds an interface with a cable. */
    public synchronized void plugIn(String name, String address) {
        devices.put(name, new Device());
        ip("link set dev " + name + " up");
        ip("addr add " + address + " dev " + name);
    }

    public synchronized void setCarrier(String name, boolean hasCarrier) {
        device(name).hasCarrier = hasCarrier;
        report(name);
    }

    /** Changes the kernel as a user would, with a line for {@code ip}, {@code wg} or {@code nft}. */
    public void type(String line) {
        List<String> words = List.of(line.split(" ", -1));
        if (words.get(0).equals("nft")) {
            run(List.of("nft", "-f", "-"), line.substring("nft ".length()) + "\n");
        } else {
            run(words.stream().filter(word -> !word.equals("-4")).toList());
        }
    }

    /** A machine with an uplink, and with a second network that it may route. */
    public static FakeKernel withTwoNetworks() {
        FakeKernel kernel = new FakeKernel();
        kernel.plugIn("eth0", "198.18.0.1/24");
        kernel.plugIn("lan0", "192.168.1.1/24");
        kernel.type("ip route add 0.0.0.0/0 via 198.18.0.254 dev eth0");
        return kernel;
    }

    /** Does what {@code net.ipv4.ip_forward=1} does. */
    public synchronized void forwardEverywhere() {
        forwardsEverywhere = true;
        devices.values().forEach(device -> device.forwards = true);
    }

    /** From now on, the timeouts in that table run. */
    protected void tableLoaded(String name) {}

    /** The text of a table; empty if there is none. */
    public synchronized String table(String name) {
        return tables.getOrDefault(name, "");
    }

    private void change(String words, Runnable action) {
        if (fails.test(words)) {
            throw new MachineException("injected failure");
        }
        action.run();
        changed();
        observer.accept(words);
    }

    /** Is called after each change. */
    protected void changed() {}

    protected synchronized Optional<FakeWireGuard> wireguardOf(String name) {
        return Optional.ofNullable(devices.get(name)).map(device -> device.wireguard);
    }

    /** As netlink reads it. */
    public synchronized Optional<WireGuardState> readWireGuard(String name) {
        return wireguardOf(name).map(FakeWireGuard::state);
    }

    private void report(String name) {
        Device device = devices.get(name);
        watcher.accept(new NetworkChange(device == null ? 0 : device.index, name, false));
    }

    private Device device(String name) {
        Device device = devices.get(name);
        require(device != null, "Cannot find device " + name);
        return Objects.requireNonNull(device);
    }

    private static void require(boolean condition, String error) {
        if (!condition) {
            throw new MachineException(error);
        }
    }

    @Override
    public synchronized boolean has(String program) {
        return !missingPrograms.contains(program);
    }

    @Override
    public synchronized String run(List<String> command, String input) {
        if (!has(command.get(0))) {
            throw new ProgramMissingException(command.get(0));
        }
        try {
            return switch (command.get(0)) {
                case "ip" -> ip(command, input);
                case "wg" -> wg(command);
                case "nft" -> nft(command, input);
                case "ss" ->
                    takenPorts.stream()
                            .filter(port -> command.contains("-lunp") && command.contains("sport = :" + port))
                            .map(port -> "UNCONN 0 0 0.0.0.0:" + port + " 0.0.0.0:*")
                            .collect(Collectors.joining());
                default -> throw new AssertionError("the fake has no " + command);
            };
        } catch (MachineException e) {
            throw new CommandException(command, "failed", String.valueOf(e.getMessage()));
        }
    }

    private String ip(List<String> command, String input) {
        List<String> lines = command.contains("-batch")
                ? input.lines().toList()
                : List.of(String.join(" ", command.subList(command.contains("-6") ? 2 : 1, command.size())));
        List<String> errors = new ArrayList<>();
        for (String line : lines) {
            try {
                change(line, () -> {
                    if (line.startsWith("rule")) {
                        rule(line, !command.contains("-6"));
                    } else {
                        ip(line);
                    }
                });
            } catch (MachineException e) {
                errors.add(String.valueOf(e.getMessage()));
            }
        }
        require(errors.isEmpty(), String.join("\n", errors));
        return "";
    }

    private void ip(String line) {
        List<String> words = List.of(line.split(" ", -1));
        String name = after(words, "dev").orElse("");
        switch (words.get(0) + " " + words.get(1)) {
            case "link delete" -> {
                setDown(name);
                devices.remove(name);
            }
            case "link set" -> setLink(name, words);
            case "addr add" -> {
                require(device(name).addresses.add(IpPrefix.parse(words.get(2))), "File exists");
                connect(name);
            }
            case "addr del" -> removeAddress(name, IpPrefix.parse(words.get(2)));
            case "route add", "route replace", "route del" -> route(words, name);
            default -> throw new AssertionError("the fake has no ip " + line);
        }
        // An IPv4 route of the main table goes with the address that it sends from.
        routes.removeIf(route ->
                route.table() == TableRoute.MAIN && route.destination().isIpv4() && !mayBeSource(sources.get(route)));
        report(name);
    }

    private static Optional<String> after(List<String> words, String word) {
        return words.contains(word) ? Optional.of(words.get(words.indexOf(word) + 1)) : Optional.empty();
    }

    private static int number(List<String> words, String word, int otherwise) {
        return after(words, word).map(Integer::parseInt).orElse(otherwise);
    }

    private void setLink(String name, List<String> words) {
        Device device = device(name);
        device.mtu = number(words, "mtu", device.mtu);
        if (words.contains("down")) {
            setDown(name);
        } else if (words.contains("up") && !device.isUp) {
            if (device.wireguard != null) {
                requireFree(device.wireguard.port, device);
            }
            device.isUp = true;
            connect(name);
        }
    }

    private void requireFree(int port, Device user) {
        require(
                !takenPorts.contains(port)
                        && devices.values().stream()
                                .filter(other -> !other.equals(user) && other.isUp)
                                .noneMatch(
                                        other -> port != 0 && other.wireguard != null && other.wireguard.port == port),
                "Address already in use");
    }

    private void setDown(String name) {
        Device device = device(name);
        if (device.isUp) {
            device.isUp = false;
            device.addresses.removeIf(address -> !address.isIpv4());
            routes.removeIf(entry -> entry.device().equals(name));
        }
    }

    private void connect(String name) {
        for (IpPrefix address : device(name).addresses) {
            TableRoute route = connected(address, name);
            if (device(name).isUp
                    && !(address.isIpv4() && address.isHost())
                    && routes.stream().noneMatch(entry -> entry.equals(route))) {
                routes.add(route);
            }
        }
    }

    private static TableRoute connected(IpPrefix address, String name) {
        return new TableRoute(
                address.network(), name, TableRoute.MAIN, 0, address.isIpv4() ? 0 : CONNECTED_IPV6_METRIC);
    }

    private void removeAddress(String name, IpPrefix address) {
        require(device(name).addresses.remove(address), "Cannot assign requested address");
        boolean wasLastOfIpv4 =
                address.isIpv4() && device(name).addresses.stream().noneMatch(IpPrefix::isIpv4);
        routes.removeIf(entry -> entry.equals(connected(address, name))
                || (wasLastOfIpv4
                        && entry.device().equals(name)
                        && entry.destination().isIpv4()));
    }

    private void route(List<String> words, String name) {
        TableRoute route = new TableRoute(
                IpPrefix.parse(words.get(name.isEmpty() ? 3 : 2)),
                name,
                number(words, "table", TableRoute.MAIN),
                number(words, "mtu", 0),
                number(words, "metric", 0));
        Predicate<TableRoute> same = entry -> entry.key().equals(route.key());
        if (words.get(1).equals("del")) {
            require(routes.removeIf(same.and(entry -> entry.device().equals(name))), "No such process");
            return;
        }
        InetAddress source =
                after(words, "src").map(text -> IpPrefix.parse(text).address()).orElse(null);
        require(name.isEmpty() || device(name).isUp, "Device for nexthop is not up");
        require(mayBeSource(source), "Invalid prefsrc address");
        require(words.get(1).equals("replace") || routes.stream().noneMatch(same), "File exists");
        routes.removeIf(same);
        routes.add(route);
        sources.compute(route, (key, before) -> source);
        gateways.compute(
                route,
                (key, before) -> after(words, "via").map(Endpoint::parseAddress).orElse(null));
    }

    private boolean mayBeSource(@Nullable InetAddress source) {
        return source == null
                || devices.values().stream()
                        .flatMap(device -> device.addresses.stream())
                        .anyMatch(own -> own.address().equals(source));
    }

    private void rule(String line, boolean ipv4) {
        Matcher words = RULE.matcher(line);
        require(words.matches(), "Failed to parse rule");
        Rule rule = new Rule(
                Integer.parseInt(words.group(2)),
                ipv4,
                words.group(3) == null ? "" : words.group(3),
                words.group(4) == null ? null : IpPrefix.parse(words.group(4)),
                words.group(5),
                words.group(6) != null);
        if (words.group(1).equals("add")) {
            require(!rules.contains(rule), "File exists");
            rules.add(rule);
            rules.sort(Comparator.comparingInt(Rule::priority));
        } else {
            Optional<Rule> first = rules.stream()
                    .filter(other -> other.ipv4() == ipv4 && other.words().equals(rule.words()))
                    .findFirst();
            require(first.map(rules::remove).isPresent(), "No such file or directory");
        }
    }

    private String wg(List<String> command) {
        Device device = device(command.get(2));
        FakeWireGuard wireguard = Optional.ofNullable(device.wireguard)
                .orElseThrow(() -> new MachineException("Operation not supported"));
        if (command.get(1).equals("show")) {
            return wireguard.dump();
        }
        for (String setting :
                String.join(" ", command.subList(3, command.size())).split(" (?=peer )", -1)) {
            change("wg " + command.get(2) + " " + setting, () -> {
                List<String> words = List.of(setting.split(" ", -1));
                if (device.isUp) {
                    requireFree(number(words, "listen-port", wireguard.port), device);
                }
                wireguard.set(words);
            });
        }
        return "";
    }

    private String nft(List<String> command, String input) {
        if (command.contains("list")) {
            String text = table(command.get(command.size() - 1));
            require(!text.isEmpty(), "No such file or directory");
            return text;
        }
        if (SET_OF_RANGES.matcher(input).find()) {
            throw new AssertionError("Linux would judge packets by this table before its ranges are filled: " + input);
        }
        Map<String, String> next = new TreeMap<>(tables);
        Set<String> changed = new TreeSet<>();
        for (Matcher part = TABLE_COMMAND.matcher(input); part.find(); ) {
            String name = part.group(1) == null ? part.group(2) : part.group(1);
            changed.add(name);
            String emptied = part.group().startsWith("flush") ? "table inet " + name + " {\n}\n" : "";
            next.put(name, part.group(1) == null ? part.group() : emptied);
        }
        next.values().removeIf(String::isEmpty);
        change("nft " + String.join(" ", changed), () -> {
            tables.clear();
            tables.putAll(next);
            changed.forEach(this::tableLoaded);
            generation++;
        });
        return "";
    }

    @Override
    public synchronized List<Link> links() {
        return devices.keySet().stream().map(this::describe).toList();
    }

    private Link describe(String name) {
        Device device = device(name);
        return new Link(device.index, name, device.isUp, name.equals("lo"), device.mtu, List.copyOf(device.addresses));
    }

    @Override
    public synchronized List<Route> routes() {
        return routes.stream()
                .filter(route -> !route.isUnreachable())
                .map(route -> new Route(
                        route.destination(),
                        route.device(),
                        route.table(),
                        device(route.device()).hasCarrier,
                        route.metric(),
                        gateways.get(route)))
                .toList();
    }

    @Override
    public synchronized Optional<LinkState> link(String name) {
        return Optional.ofNullable(devices.get(name))
                .map(device -> new LinkState(
                        describe(name),
                        routes().stream()
                                .filter(route -> route.device().equals(name))
                                .toList()));
    }

    @Override
    public synchronized boolean createWireGuard(String name) {
        change("create " + name, () -> {
            require(!devices.containsKey(name), "File exists");
            Device device = new Device();
            device.mtu = 1_420;
            device.wireguard = newWireGuard();
            devices.put(name, device);
        });
        report(name);
        return true;
    }

    @Override
    public synchronized boolean setPrivateKey(String name, PrivateKey32 key) {
        FakeWireGuard wireguard = devices.containsKey(name) ? device(name).wireguard : null;
        if (wireguard != null) {
            change("key " + name, () -> wireguard.key = new BouncyCastleCrypto().agreementPublicKey(key));
        }
        return wireguard != null;
    }

    @Override
    public synchronized void setForwarding(String name, boolean on) {
        change("forwarding " + name + " " + on, () -> device(name).forwards = on);
    }

    @Override
    public synchronized void setSourceMark(String name, boolean on) {
        change("src_valid_mark " + name + " " + on, () -> device(name).usesSourceMark = on);
    }

    /** Every interface checks sources, as on most distributions. */
    @Override
    public synchronized Map<String, Ipv4Settings> ipv4Settings() {
        return devices.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> new Ipv4Settings(entry.getValue().forwards, true, entry.getValue().usesSourceMark)));
    }

    @Override
    public synchronized void switchOff(int index) {
        for (String name : devices.keySet()) {
            if (device(name).index == index) {
                change("switch off " + name, () -> setDown(name));
                report(name);
            }
        }
    }

    @Override
    public synchronized OptionalInt filterGeneration() {
        return OptionalInt.of(generation);
    }

    @Override
    public synchronized Set<String> filterTables() {
        Set<String> names = new TreeSet<>(heldTables);
        names.addAll(tables.keySet());
        return names;
    }

    @Override
    public synchronized boolean holdFilterTable(String table, int expectedGeneration) {
        if (generation != expectedGeneration) {
            return false;
        }
        heldTables.add(table);
        generation++;
        return true;
    }

    @Override
    public synchronized void releaseFilterTable(String table) {
        heldTables.remove(table);
    }

    @Override
    public synchronized List<Rule> rules() {
        return List.copyOf(rules);
    }

    @Override
    public synchronized List<TableRoute> routesThrough(String name) {
        return routes.stream().filter(route -> route.device().equals(name)).toList();
    }

    @Override
    public List<TableRoute> unreachableRoutes() {
        return routesThrough("");
    }

    @Override
    public synchronized void setRoute(TableRoute route, Optional<InetAddress> source) {
        String line = "route replace " + route.words()
                + source.map(own -> " src " + own.getHostAddress()).orElse("");
        change(line, () -> ip(line));
    }

    @Override
    public synchronized void removeRoute(TableRoute route) {
        String line = "route del " + route.words();
        change(line, () -> ip(line));
    }

    @Override
    public synchronized AutoCloseable watch(Consumer<NetworkChange> listener) {
        watcher = listener;
        return () -> watch(change -> {});
    }
}
