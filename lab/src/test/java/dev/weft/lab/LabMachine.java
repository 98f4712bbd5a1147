package dev.weft.lab;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.story.ConsoleRelay;
import dev.weft.agent.story.Events;
import dev.weft.agent.story.Machine;
import dev.weft.agent.story.Stage;
import dev.weft.agent.testing.Folders;
import dev.weft.agent.world.Kind;
import dev.weft.agent.world.Node;
import dev.weft.agent.world.Printed;
import dev.weft.controlplane.Endpoint;
import dev.weft.lab.network.LabState;
import dev.weft.lab.network.Lan;
import dev.weft.lab.network.Namespaces;
import dev.weft.lab.network.Uplink;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.NodeFolder;
import dev.weft.lab.process.PrivateFiles;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A node of a lab as a {@link Machine}. */
final class LabMachine implements Machine {
    /** The output goes to a file, because wireguard-go would hold a pipe open. */
    private static final String WG_QUICK = """
            umask 077; mkdir -p /etc/wireguard; cd /etc/wireguard
            if ip link show wg0 >log 2>&1; then wg-quick down wg0 >log 2>&1; fi
            grep -v ^DNS >wg0.conf
            # As on a phone, the tunnel may take the range of the device's own LAN.
            # A strict filter would then drop the router's ARP requests.
            echo 2 >/proc/sys/net/ipv4/conf/eth0/rp_filter
            for lan in $(ip -4 -o route show dev eth0 proto kernel | cut -d' ' -f1); do
                ip route add $lan dev eth0 metric 600; ip route del $lan dev eth0 proto kernel
            done
            wg-quick up wg0 >log 2>&1 </dev/null || { cat log >&2; exit 1; }
            """;

    @SuppressWarnings("InlineFormatString")
    private static final String TRANSLATING = """
            insert rule ip nat out oifname "eth0" udp sport 51820 snat to %1$s:41820
            insert rule ip nat out oifname "eth0" udp sport 51821 snat to %1$s:41821
            """;

    final int number;

    private final LabStage stage;
    private final Lab lab;
    private final String name;
    private final NodeFolder folder;
    private final BlockingQueue<Told> told = new LinkedBlockingQueue<>();
    private final List<int[]> servedPorts = new ArrayList<>();
    private final List<Process> servers = new ArrayList<>();
    private Optional<InetAddress> meshAddress = Optional.empty();
    private @Nullable Thread follower;
    private @Nullable ProcessMark coordinator;
    private int hookRuns;

    LabMachine(LabStage stage, int number, String name) {
        this.stage = stage;
        this.lab = stage.launchers.containsKey(name) ? stage.lab.runBy(stage.launchers.get(name)) : stage.lab;
        this.number = number;
        this.name = name;
        folder = stage.folder.node(LabState.nameOf(number));
        sh("echo %1$s >/proc/sys/kernel/hostname; echo 127.0.0.1 %1$s >>/etc/hosts".formatted(name), "");
    }

    String sh(String script, String input) {
        return LabTool.run(lab.inNode(number, List.of("bash", "-ec", script)), input);
    }

    ProcessMark host() {
        return Lab.usable(lab.node(number).host(), name);
    }

    Map<String, String> coordinate(String network) {
        String key = Pattern.compile("sha256//\\S{44}")
                .matcher(weft("coordinator", "--network", network, "--show"))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        startCoordinator();
        return Map.of("coordinator", outerAddress().getHostAddress(), "coordinatorKey", key);
    }

    private void startCoordinator() {
        coordinator = LabTool.background(
                lab.inNode(number, List.of("setsid", "weft", "coordinator")), lab.environment(), folder.agentLog());
        LabWait.await(
                lab,
                number,
                "the coordinator listens",
                () -> !sh("ss -Htln", "").isBlank());
    }

    @Override
    public Printed attempt(String input, List<String> arguments) {
        List<String> command = List.of(Machine.words(List.of("weft"), arguments.toArray(String[]::new)));
        LabTool.Outcome outcome = LabTool.attempt(lab.inNode(number, command), input, lab.environment());
        return new Printed(outcome.exitCode(), outcome.output(), outcome.errors());
    }

    @Override
    public Future<Printed> begin(List<String> arguments) {
        return CompletableFuture.supplyAsync(() -> attempt("", arguments), command -> new Thread(command).start());
    }

    @Override
    public Printed inConsole(URI link, List<String> arguments) {
        String exchange =
                "exec 3<>/dev/tcp/%s/%d; base64 -d >&3; base64 -w0 <&3".formatted(link.getHost(), link.getPort());
        List<String> command = lab.inNode(number, List.of("timeout", "28", "bash", "-ec", exchange));
        Function<byte[], byte[]> bytes = request -> Base64.getDecoder()
                .decode(LabTool.attempt(command, Base64.getEncoder().encodeToString(request))
                        .output());
        try {
            return new ConsoleRelay(link, request -> new String(bytes.apply(request.getBytes(ISO_8859_1)), ISO_8859_1))
                    .during(
                            stage.files().resolve("console.sock"),
                            option -> attempt("", List.of(Machine.words(arguments, option.toArray(String[]::new)))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public <T> T ask(Function<AgentClient, T> requests) {
        return requests.apply(new AgentClient(folder.socket()));
    }

    @Override
    public Path socket() {
        return folder.socket();
    }

    @Override
    public String store(String file, String content) {
        Node.write(folder.config().resolve(file), content);
        return "/etc/weft/" + file;
    }

    @Override
    public String installHook() {
        sh("""
                cd /etc/weft; printf '#!/bin/sh\\ncat >>/etc/weft/pages\\n' >../weft-hook; touch pages
                chmod 755 . .. ../weft-hook; chown nobody pages
                """, "");
        return "/etc/weft-hook";
    }

    void readHook() {
        Path file = folder.config().resolve("pages");
        try {
            String pages = Files.exists(file) ? Files.readString(file) : "";
            List<String> inputs =
                    pages.substring(0, pages.lastIndexOf('\n') + 1).lines().toList();
            while (hookRuns < inputs.size()) {
                told.add(new Told(stage.millis(), true, inputs.get(hookRuns++)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void followEvents() {
        follower = new Thread(() ->
                Events.follow(folder.socket(), json -> told.add(new Told(stage.millis(), false, json))));
        follower.start();
    }

    @Override
    public List<Told> takeTold() {
        readHook();
        List<Told> taken = new ArrayList<>();
        told.drainTo(taken);
        return taken;
    }

    @Override
    public void start() {
        if (coordinator != null) {
            startCoordinator();
            return;
        }
        assertThat(runs()).as(name + " runs an agent").isFalse();
        try {
            lab.start(List.of(number));
        } catch (LabException e) {
            if (runs()) {
                throw e;
            }
            Figures.report(e.getMessage());
        }
    }

    @Override
    public boolean runs() {
        return process().filter(ProcessTable::runs).isPresent();
    }

    private Optional<ProcessMark> process() {
        return Optional.ofNullable(coordinator == null ? lab.node(number).agent() : coordinator);
    }

    @Override
    public void set(Fault fault, boolean isOn) {
        meshAddress();
        String save = "ip route save dev eth0 >/etc/weft/routes; ";
        String restore = "ip route restore </etc/weft/routes";
        switch (fault) {
            case PAUSED ->
                sh(
                        "kill -" + (isOn ? "STOP " : "CONT ")
                                + process().orElseThrow().pid(),
                        "");
            case UNPLUGGED -> sh(isOn ? save + "ip link set eth0 down" : "ip link set eth0 up; " + restore, "");
            case ROUTELESS -> sh(isOn ? save + "ip route flush dev eth0" : restore, "");
            case POWERLESS -> setPower(!isOn);
            default -> {
                if (isOn) {
                    process().filter(ProcessTable::runs).ifPresent(running -> end(running, fault == Fault.KILLED));
                } else {
                    start();
                }
            }
        }
    }

    private void end(ProcessMark running, boolean forcibly) {
        ProcessTable.end(running, forcibly);
        stage.await(name + "'s process ends", Duration.ZERO, () -> !runs());
    }

    private void setPower(boolean isOn) {
        // The namespace stays, and would refuse probes.
        lab.changeFaults(faults -> faults.withLoss(number, isOn ? 0 : 100));
        if (isOn) {
            servedPorts.forEach(this::open);
            start();
        } else {
            lab.cutPower(number);
        }
    }

    private StateCopy backup() {
        return new StateCopy(folder.state(), stage.files().resolve("backup" + number));
    }

    @Override
    public void backUp() {
        Folders.delete(backup().copy());
        backup().make();
    }

    @Override
    public void restoreFrom(Machine source) {
        PrivateFiles.makeFolder(folder.state());
        new StateCopy(folder.state(), ((LabMachine) source).backup().copy()).restore();
    }

    @Override
    public void moveTo(Kind kind) {
        lab.connect(number, kind == Kind.TRANSLATING ? Uplink.EASY : Uplink.valueOf(kind.name()));
        if (kind == Kind.TRANSLATING) {
            LabTool.run(
                    Namespaces.inNetwork(lab.node(number).routers().get(0), List.of("nft", "-f", "-")),
                    TRANSLATING.formatted(lab.node(number).address()));
        }
    }

    @Override
    public void useConfiguration(String text) {
        sh(WG_QUICK, text);
    }

    @Override
    public InetAddress outerAddress() {
        LabState.Node node = lab.node(number);
        return Endpoint.parseAddress(node.uplink() == Uplink.IPV6_ONLY ? node.ipv6Address() : node.address());
    }

    @Override
    public InetAddress lanAddress() {
        return Endpoint.parseAddress(Stage.LAN.replace("0/24", Integer.toString(Lan.hostPart(number))));
    }

    @Override
    public Optional<InetAddress> meshAddress() {
        meshAddress = firstAddress("ip -4 -o address | sed -n 's,.* wg0 *inet \\([^/]*\\).*,\\1,p'")
                .or(() -> meshAddress);
        return meshAddress;
    }

    private Optional<InetAddress> firstAddress(String script) {
        return sh(script, "")
                .lines()
                .filter(line -> line.matches("[0-9.]+"))
                .findFirst()
                .map(Endpoint::parseAddress);
    }

    @Override
    public boolean isRelayedTo(Machine other) {
        String key = ((LabMachine) other).sh("wg show wg0 public-key", "").strip();
        return firstAddress("wg show wg0 endpoints | grep -F '" + key + "' | cut -f2 | cut -d: -f1")
                .filter(at -> sh("ip route get " + at.getHostAddress(), "").contains("dev wg0"))
                .isPresent();
    }

    @Override
    public boolean pings(InetAddress address) {
        return stage.mesh.pings(number, address.getHostAddress());
    }

    @Override
    public void serve(int... ports) {
        servedPorts.add(ports);
        open(ports);
    }

    private void open(int... ports) {
        try {
            servers.add(LabPorts.open(lab, number, List.of(), ports));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String last = "ss -Huln sport = :" + ports[ports.length - 1];
        stage.await(name + " listens", Duration.ZERO, () -> !sh(last, "").isBlank());
    }

    @Override
    public Set<InetSocketAddress> reachable(Collection<InetSocketAddress> ports) {
        Map<String, InetSocketAddress> targets = new HashMap<>();
        ports.forEach(port -> targets.put("tcp " + port.getAddress().getHostAddress() + " " + port.getPort(), port));
        return LabPorts.reachable(lab, number, List.copyOf(targets.keySet())).stream()
                .map(target -> Objects.requireNonNull(targets.get(target)))
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<InetAddress> lookUp(InetSocketAddress server, String host) {
        return firstAddress("dig -r +short +tries=1 +time=2 -p %d @%s %s || true"
                .formatted(server.getPort(), server.getAddress().getHostAddress(), host));
    }

    void close() {
        servers.forEach(Process::destroyForcibly);
        Optional.ofNullable(follower).ifPresent(Thread::interrupt);
    }

    @Override
    public String toString() {
        return name;
    }
}
