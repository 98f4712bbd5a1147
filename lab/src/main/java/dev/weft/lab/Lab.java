package dev.weft.lab;

import dev.weft.lab.network.Faults;
import dev.weft.lab.network.LabState;
import dev.weft.lab.network.Lan;
import dev.weft.lab.network.Namespaces;
import dev.weft.lab.network.UnderlayNetwork;
import dev.weft.lab.network.Uplink;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.LabTool;
import dev.weft.lab.process.Launcher;
import dev.weft.lab.process.NodeFolder;
import dev.weft.lab.process.ProcessMark;
import dev.weft.lab.process.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A running lab and its operations. Each change is made under the lab's lock and recorded immediately. */
public final class Lab {
    private static final String INTERFACE = "wg0";

    private final LabFolder folder;
    private final LabStore store;
    private final Agents agents;
    private final Chats chats;
    private final Launcher launcher;

    Lab(LabFolder folder, Launcher launcher) {
        this.folder = folder;
        this.store = new LabStore(folder);
        this.agents = new Agents(folder, launcher);
        this.chats = new Chats(folder, launcher);
        this.launcher = launcher;
    }

    /** Opens the lab in this folder; it must be up. */
    public static Lab open(LabFolder folder) {
        Lab lab = new Lab(folder, Launcher.find());
        lab.state();
        return lab;
    }

    /** The same lab, whose agents are started with another program, such as an older version. */
    public Lab runBy(Launcher other) {
        return new Lab(folder, other);
    }

    public LabFolder folder() {
        return folder;
    }

    public Map<String, String> environment() {
        return launcher.environment(folder);
    }

    public Agents agents() {
        return agents;
    }

    Chats chats() {
        return chats;
    }

    public LabState state() {
        LabState state = store.load()
                .orElseThrow(() -> new LabException(
                        "there is no lab '%s' (or you may not see it: it needs root); 'weft lab up' makes one"
                                .formatted(folder.name())));
        if (state.phase() != LabState.Phase.UP) {
            throw new LabException(
                    "lab '%s' is not up: its 'weft lab up' is still running or was interrupted; 'weft lab down'"
                                    .formatted(folder.name())
                            + " clears it away");
        }
        return state;
    }

    public LabState.Node node(int number) {
        return state().find(number).orElseThrow(() -> new LabException("there is no node" + number));
    }

    /** Starts the agents, and the chats, of these nodes at once and waits until all answer. */
    public void start(List<Integer> numbers) {
        change(names(numbers) + " starts", () -> {
            List<Integer> agentless = numbers.stream()
                    .filter(number -> !(agents.runs(node(number)) && chats.isDown(node(number))))
                    .toList();
            startAgents(agentless);
            for (int number : numbers) {
                LabState.Node node = node(number);
                if (chats.isDown(node)) {
                    ProcessMark chat = chats.start(node);
                    record(number, changed -> changed.withChat(chat));
                    chats.awaitReady(node(number));
                }
            }
        });
    }

    private void startAgents(List<Integer> numbers) {
        for (int number : numbers) {
            LabState.Node node = node(number);
            if (agents.runs(node)) {
                throw new LabException("the agent of %s is already running".formatted(node.name()));
            }
            if (node.left()) {
                throw new LabException("%1$s left the network for good; 'weft lab join %1$s' makes a new member of it"
                        .formatted(node.name()));
            }
            ProcessMark agent = agents.start(node);
            record(number, changed -> changed.withAgent(agent));
        }
        for (int number : numbers) {
            LabState.Node node = node(number);
            ProcessMark agent = node.agent();
            if (agent != null) {
                agents.awaitReady(node, agent, numbers.size());
            }
        }
    }

    /** Starts the first chat in each of these nodes and waits until all respond. */
    public void startChats(List<Integer> numbers) {
        change("The chat of " + names(numbers) + " starts", () -> {
            for (int number : numbers) {
                ProcessMark chat = chats.start(node(number));
                record(number, node -> node.withChat(chat));
            }
            numbers.forEach(number -> chats.awaitReady(node(number)));
        });
    }

    /** Terminates the chats with SIGTERM or SIGKILL. The agents keep running. */
    public void endChats(List<Integer> numbers, boolean forcibly) {
        change(
                "The chat of %s %s".formatted(names(numbers), forcibly ? "is killed" : "stops"),
                () -> numbers.forEach(number -> chats.end(node(number), forcibly)));
    }

    /** Terminates the agents with SIGTERM (a clean shutdown) or SIGKILL. Interfaces are left unchanged. */
    public void end(List<Integer> numbers, boolean forcibly) {
        change("The agent of %s %s".formatted(names(numbers), forcibly ? "is killed" : "stops"), () -> {
            for (int number : numbers) {
                agents.end(node(number), forcibly);
                record(number, node -> node.withAgent(null));
            }
        });
    }

    /**
     * Simulates a power cut: kills the node's processes, deletes its WireGuard interface and empties its {@code /run}.
     */
    public void cutPower(int number) {
        change(LabState.nameOf(number) + " loses its power", () -> {
            LabState.Node node = node(number);
            ProcessMark host = host(node);
            Optional<String> network = ProcessTable.networkNamespace(host.pid());
            List<ProcessMark> running = ProcessTable.all().stream()
                    .filter(process -> !process.equals(host)
                            && ProcessTable.networkNamespace(process.pid()).equals(network))
                    .toList();
            running.forEach(process -> ProcessTable.end(process, true));
            agents.awaitEnd(node, running);
            // A kernel interface outlives the processes; a wireguard-go interface is already gone.
            LabTool.attempt(Namespaces.inNetwork(host, List.of("ip", "link", "delete", INTERFACE)), "");
            emptyRun(folder.node(node.name()));
            record(number, changed -> changed.withAgent(null));
        });
    }

    private static void emptyRun(NodeFolder node) {
        try (Stream<Path> files = Files.walk(node.run())) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                if (!Files.isDirectory(file)) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException e) {
            throw new LabException("cannot empty " + node.run() + ": " + e.getMessage(), e);
        }
    }

    /** Makes the node leave the network permanently. */
    public void leave(int number) {
        change(LabState.nameOf(number) + " leaves the network", () -> {
            LabState.Node node = node(number);
            ProcessMark agent = node.agent();
            agents.leave(node);
            if (agent != null) {
                agents.awaitEnd(node, agent);
            }
            record(number, changed -> changed.withAgent(null).withLeft(true));
        });
    }

    /** Lets a node that has left join with new keys, and waits until its agent answers. */
    public void join(int number) {
        String name = LabState.nameOf(number);
        if (!node(number).left()) {
            throw new LabException("%1$s has not left the network; 'weft lab leave %1$s' comes first".formatted(name));
        }
        LabState.Node inviter = state().nodes().stream()
                .filter(agents::mayInvite)
                .findFirst()
                .orElseThrow(
                        () -> new LabException(
                                "no running node may invite; start the agent of an owner or an admin, or make a new lab if all have left"));
        change(name + " joins with an invite of " + inviter.name(), () -> {
            LabTool.Outcome joined = LabTool.attempt(
                    inNode(number, List.of("weft", "join", "-", "--no-start")),
                    agents.invite(inviter, 1),
                    environment());
            if (joined.exitCode() != 0) {
                throw new LabException(
                        "'weft join' in %s: %s".formatted(name, joined.errors().strip()));
            }
            record(number, node -> node.withLeft(false));
            startAgents(List.of(number));
        });
    }

    /** Replaces the injected faults. */
    public void changeFaults(UnaryOperator<Faults> wanted) {
        change("", () -> {
            LabState state = state();
            Faults faults = wanted.apply(state.faults());
            underlay().apply(state.faults(), faults);
            String sentence = faults.sentence();
            LabActionLog.add(folder, sentence.isEmpty() ? "All network faults are cleared" : sentence);
            store.save(state.with(faults));
        });
    }

    /** Connects a node to the bridge in another way, as if it were carried to another place. Its faults stay. */
    public void connect(int number, Uplink uplink) {
        checkConnect(number, uplink);
        change(uplink.sentence(LabState.nameOf(number)), () -> {
            UnderlayNetwork underlay = underlay();
            ProcessMark host = host(node(number));
            underlay.unplug(node(number), host);
            List<ProcessMark> routers = Stream.generate(() -> Namespaces.startNetworkHost(folder))
                    .limit(uplink.routers())
                    .toList();
            record(number, node -> node.withUplink(uplink, routers));
            underlay.plugIn(node(number), host);
            // The delay was set on the old cable.
            Faults faults = state().faults();
            underlay.apply(faults.withDelay(List.of(number), 0), faults);
        });
    }

    /** Throws what {@link #connect} would refuse, and changes nothing. */
    public void checkConnect(int number, Uplink uplink) {
        if (number == LabState.COORDINATOR) {
            throw LabException.wrongUsage("the coordinator keeps its public address, at which the nodes look for it");
        }
        if (uplink.routers() > 0 && isInHomeRange(number, "ip", "-o", "address", "show", "dev", Lan.INTERFACE)) {
            throw new LabException(
                    ("%1$s is in a LAN with 192.168.1.0/24, the range that a router would give it too; choose another"
                                    + " node, or unplug it first: weft lab exec %1$s -- ip link delete %2$s")
                            .formatted(LabState.nameOf(number), Lan.INTERFACE));
        }
    }

    private boolean isInHomeRange(int number, String... listAddresses) {
        return attempt(number, List.of(listAddresses)).output().contains(" 192.168.1.");
    }

    /** Connects the nodes to a new LAN with one plain host, and returns a sentence that says so. */
    public String addLan(List<Integer> numbers) {
        String sentence = "A LAN with the plain host 192.168.1.20 is behind " + names(numbers);
        for (int number : numbers) {
            if (isInHomeRange(number, "ip", "-o", "address")) {
                throw new LabException(
                        LabState.nameOf(number) + " is in a network with that range already, by 'lan' or 'nat'");
            }
        }
        change(sentence, () -> {
            Lan lan = new Lan(Namespaces.startNetworkHost(folder));
            lan.make(List.of("192.168.1.20/24"));
            for (int number : numbers) {
                lan.plugIn(number, host(node(number)), List.of("192.168.1." + Lan.hostPart(number) + "/24"));
            }
        });
        return sentence;
    }

    private UnderlayNetwork underlay() {
        ProcessMark switchHost = state().switchHost();
        if (switchHost == null) {
            throw new LabException("the lab has no bridge; 'weft lab down' and 'weft lab up' make a new lab");
        }
        return new UnderlayNetwork(switchHost);
    }

    /** Replaces this process with the command, run in a node on this terminal. Returns only on failure. */
    public LabException exec(int number, List<String> command) {
        return LabTool.handOver(inNode(number, commandHere(command)), environment());
    }

    /** Runs a command in a node and waits for it to exit. */
    public LabTool.Outcome attempt(int number, List<String> command) {
        return LabTool.attempt(inNode(number, command), "", environment());
    }

    /** Wraps a command line so that it runs in a node. */
    public List<String> inNode(int number, List<String> command) {
        // 'env' looks the program up after the node's PATH was set.
        List<String> whole = new ArrayList<>(List.of("env"));
        whole.addAll(command);
        return Namespaces.inNode(host(node(number)), whole);
    }

    /** Keeps the working directory, unless it is under /run: each node has its own /run. */
    private static List<String> commandHere(List<String> command) {
        Path here = Path.of("").toAbsolutePath();
        if (here.startsWith("/run") || here.startsWith("/var/run")) {
            return command;
        }
        List<String> whole = new ArrayList<>(List.of("--chdir=" + here));
        whole.addAll(command);
        return whole;
    }

    private static ProcessMark host(LabState.Node node) {
        return usable(node.host(), node.name());
    }

    static ProcessMark usable(@Nullable ProcessMark host, String name) {
        if (host == null || !ProcessTable.runs(host)) {
            throw new LabException(
                    "%s has lost its namespaces; 'weft lab down' and 'weft lab up' make a new lab".formatted(name));
        }
        return host;
    }

    /**
     * Runs the action under the lab's lock.
     *
     * @param description a human-readable sentence to log; empty if the action logs its own
     */
    private void change(String description, Runnable action) {
        state();
        try (LabLock lock = LabLock.take(folder)) {
            lock.hold(() -> {
                if (!description.isEmpty()) {
                    LabActionLog.add(folder, description);
                }
                action.run();
            });
        }
    }

    private static String names(List<Integer> numbers) {
        return numbers.stream().map(LabState::nameOf).collect(Collectors.joining(", "));
    }

    private void record(int number, UnaryOperator<LabState.Node> change) {
        store.save(state().with(number, change));
    }
}
