package dev.weft.lab;

import dev.weft.agent.access.GuestFile;
import dev.weft.agent.access.Machines;
import dev.weft.agent.hosts.NameDuties;
import dev.weft.agent.http.client.AgentClient;
import dev.weft.agent.http.json.MemberJson;
import dev.weft.agent.http.json.MembersJson;
import dev.weft.agent.http.json.PlanJson;
import dev.weft.agent.http.json.StatusJson;
import dev.weft.lab.network.Faults;
import dev.weft.lab.network.Lan;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.NodeFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@link Machines} with real agents and packets. Each device gets the next free host. */
final class LabMachines extends TestLab implements Machines {
    private static final Duration SETTLE_WITHIN = Duration.ofSeconds(90);

    /** Longer than an agent takes to sign what is due, or to follow a change with its tables. */
    private static final Duration QUIET = Duration.ofMillis(1_500);

    /** The output goes to a file, because wireguard-go would hold a pipe open. */
    private static final String WG_QUICK = """
            umask 077; mkdir -p /etc/wireguard; cd /etc/wireguard; grep -v ^DNS >weft.conf
            wg-quick up weft >log 2>&1 </dev/null || { cat log >&2; exit 1; }
            """;

    private final Path scratch;
    private final int hosts;
    private final List<String> labels = new ArrayList<>();
    private final Map<String, Process> servers = new HashMap<>();
    private final Map<String, String> addresses = new HashMap<>();
    private final Map<String, StateCopy> backups = new HashMap<>();
    private List<Set<String>> groups = List.of();

    LabMachines(String name, int hosts, Path scratch) {
        super(name, hosts, Start.HOSTS);
        this.hosts = hosts;
        this.scratch = scratch;
    }

    /** Makes the {@link #LAN}, as the only way between its two machines. */
    void addLan() {
        lab.addLan(List.of(node(ROUTER), node(SERVER)));
        Map.of(ROUTER, SERVER, SERVER, ROUTER).forEach((from, to) -> {
            String uplink = sh(to, "ip -4 -o address show eth0 | sed 's/.*inet //; s,/.*,,'", "");
            sh(from, "ip route add prohibit " + uplink.strip(), "");
        });
    }

    private String sh(String label, String script, String input) {
        return LabTool.run(lab.inNode(node(label), List.of("bash", "-ec", script)), input);
    }

    private int node(String label) {
        if (!labels.contains(label)) {
            labels.add(label);
        }
        return labels.indexOf(label) + 1;
    }

    private NodeFolder folderOf(String label) {
        return folder.node("node" + node(label));
    }

    @Override
    public Printed weft(String machine, String input, List<String> arguments) {
        List<String> command =
                Stream.concat(Stream.of("weft"), arguments.stream()).toList();
        LabTool.Outcome outcome = LabTool.attempt(lab.inNode(node(machine), command), input, lab.environment());
        if (arguments.get(0).equals("leave") && outcome.exitCode() == 0) {
            LabWait.await(lab, node(machine), machine + " ends after its leave", () -> !runs(machine));
        }
        return new Printed(outcome.exitCode(), outcome.output(), outcome.errors());
    }

    @Override
    public Printed killed(String machine, List<String> arguments) {
        String before = ledger(machine);
        CompletableFuture<Printed> command = CompletableFuture.supplyAsync(() -> weft(machine, "", arguments));
        Deadline.of(SETTLE_WITHIN)
                .until(() -> command.isDone() || !ledger(machine).equals(before));
        if (!command.isDone()) {
            lab.end(List.of(node(machine)), true);
        }
        return command.join();
    }

    @Override
    public Printed inConsole(String device, String id, String owner, List<String> arguments) {
        Printed link = weft(owner, "", List.of("page", "--admin", "--for", id, "--trust", SERVER));
        if (!link.succeeded()) {
            return link;
        }
        Path socket = scratch.resolve("console.sock");
        try (ConsoleRelay relay =
                new ConsoleRelay(lab, node(device), URI.create(link.out().strip()), socket)) {
            return weft(
                    owner,
                    "",
                    Stream.concat(arguments.stream(), relay.option().stream()).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Path files() {
        return scratch;
    }

    @Override
    public Path socket(String machine) {
        return folderOf(machine).socket();
    }

    @Override
    public void start(String machine, String name) {
        try {
            Files.writeString(folderOf(machine).config().resolve("weft.toml"), "name = \"" + name + "\"\n");
            if (!servers.containsKey(machine)) {
                servers.put(machine, LabPorts.open(lab, node(machine), List.of(), PORTS.get(0), PORTS.get(1)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        lab.start(List.of(node(machine)));
        // With a token that the members refuse, or that leads to nobody, it never will.
        Deadline.of(LabWait.SOON)
                .eventually(() -> !status(machine).node().standing().equals("joining"));
    }

    private StatusJson status(String machine) {
        return new AgentClient(socket(machine)).get("/v1/status", StatusJson.class);
    }

    @Override
    public void stop(String machine) {
        if (runs(machine)) {
            lab.end(List.of(node(machine)), false);
        }
    }

    @Override
    public boolean runs(String machine) {
        return labels.contains(machine) && lab.agents().runs(lab.node(node(machine)));
    }

    @Override
    public String ledger(String machine) {
        return status(machine).ledger().digest();
    }

    @Override
    public void backUp(String machine) {
        try {
            Path copy = Files.createTempDirectory(scratch, machine).resolve("state");
            StateCopy backup = new StateCopy(folderOf(machine).state(), copy);
            backup.make();
            backups.put(machine, backup);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void restore(String machine) {
        Objects.requireNonNull(backups.get(machine)).restore();
    }

    @Override
    public void connect(String guest, Path configuration) {
        addresses.put(guest, GuestFile.read(configuration).address());
        try {
            sh(guest, WG_QUICK, Files.readString(configuration));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void partition(List<Set<String>> now) {
        groups = List.copyOf(now);
        List<List<Integer>> sides = new ArrayList<>();
        now.forEach(group -> sides.add(group.stream().map(this::node).toList()));
        sides.add(IntStream.rangeClosed(1, hosts)
                .boxed()
                .filter(host -> sides.stream().noneMatch(side -> side.contains(host)))
                .toList());
        lab.changeFaults(faults -> now.isEmpty() ? Faults.NONE : faults.withGroups(sides));
    }

    @Override
    public Instant now() {
        return Deadline.now();
    }

    @Override
    public void pass(Duration time) {
        Deadline.of(time).until(() -> false);
    }

    @Override
    public void settle() {
        Deadline deadline = Deadline.of(SETTLE_WITHIN);
        Map<String, String> before = Map.of();
        for (Map<String, String> now = ledgers();
                !(now.equals(before) && agree(now) && haveApplied()) && !deadline.isOver();
                now = ledgers()) {
            before = now;
            pass(QUIET);
        }
    }

    private Map<String, String> ledgers() {
        Map<String, String> ledgers = new HashMap<>();
        // A machine may take long to hear that it is out, and never gets the others' ledger.
        List<String> out = Stream.of(SERVER)
                .filter(this::runs)
                .map(server -> new AgentClient(socket(server)).get("/v1/members", MembersJson.class))
                .flatMap(listed -> listed.members().stream())
                .filter(member -> member.status().equals("revoked"))
                .map(MemberJson::id)
                .toList();
        for (String machine : labels.stream().filter(this::runs).toList()) {
            StatusJson status = status(machine);
            if (status.node().standing().equals("member")
                    && !out.contains(status.node().id())) {
                ledgers.put(machine, status.ledger().digest());
                Optional.ofNullable(status.node().meshIp4()).ifPresent(address -> addresses.put(machine, address));
            }
        }
        return ledgers;
    }

    private boolean agree(Map<String, String> ledgers) {
        Map<List<Boolean>, Set<String>> bySide = ledgers.keySet().stream()
                .collect(Collectors.groupingBy(
                        machine -> groups.stream()
                                .map(group -> group.contains(machine))
                                .toList(),
                        Collectors.mapping(ledgers::get, Collectors.toSet())));
        return bySide.values().stream().allMatch(digests -> digests.size() == 1);
    }

    private boolean haveApplied() {
        return Stream.of(SERVER, ROUTER)
                .filter(this::runs)
                .flatMap(machine -> new AgentClient(socket(machine)).get("/v1/plan", PlanJson.class).steps().stream())
                .allMatch(step -> step.step().equals("change-peer"));
    }

    @Override
    public Set<Port> reachable(String device, Collection<Port> ports) {
        Map<String, Port> targets = new HashMap<>();
        for (Port port : ports) {
            String address = port.atLan()
                    ? LAN.replace("0/24", Integer.toString(Lan.hostPart(node(port.machine()))))
                    : addresses.get(port.machine());
            targets.put("tcp " + address + " " + port.number(), port);
        }
        return LabPorts.reachable(lab, node(device), List.copyOf(targets.keySet())).stream()
                .map(targets::get)
                .collect(Collectors.toSet());
    }

    /** No DNS server runs in this lab, so only the agent's own names have an answer. */
    @Override
    public Optional<String> lookUp(String device, String machine, String name) {
        if (!name.endsWith(".weft")) {
            return Optional.empty();
        }
        // Rules may close the resolver's port to another member, so the machine itself asks for those.
        String asker = servers.containsKey(device) ? machine : device;
        String dig = "dig -r +short +tries=1 +time=2 -p %d @%s %s || true";
        return sh(asker, dig.formatted(NameDuties.DNS_PORT, addresses.get(machine), name), "")
                .lines()
                .filter(line -> line.matches("[0-9.]+"))
                .findFirst();
    }

    @Override
    public void close() {
        servers.values().forEach(Process::destroyForcibly);
        super.close();
    }
}
