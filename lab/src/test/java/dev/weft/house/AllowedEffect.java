package dev.weft.house;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;

/**
 * Allows a class, or a package if the name ends with a dot, to have an effect, and gives the reason. Names are relative
 * to the root package. Add only adapters at the edge, never a core.
 */
record AllowedEffect(Effect effect, String type, String reason) {

    static final List<AllowedEffect> TABLE = List.of(
            allow(Effect.PROCESS, "agent.os.ProcessRunner", "the one place that starts programs"),
            allow(Effect.CLOCK, "agent.os.ProcessRunner", "ends programs that hang"),
            allow(Effect.PROCESS, "agent.os.ProcessExec", "lets a program take this process over"),
            allow(Effect.CLOCK, "agent.os.Clock", "the time that the reconciler is given"),
            allow(Effect.NATIVE, "agent.os.LibC", "the calls that Java does not offer"),
            allow(Effect.NATIVE, "agent.os.NativeLibraries", "binds the C library"),
            allow(Effect.SOCKET, "agent.os.machine.DatagramNudger", "one datagram into a tunnel"),
            allow(Effect.SOCKET, "agent.dns.DnsServer", "the resolver's port on the mesh addresses"),
            allow(Effect.SOCKET, "agent.tcp.TcpListener", "accepts members whose UDP is blocked"),
            allow(Effect.CLOCK, "agent.tcp.TcpListener", "waits before it accepts again after an error"),
            allow(Effect.SOCKET, "agent.tcp.Bridge", "stands for the other end on loopback"),
            allow(Effect.CLOCK, "agent.cli.routing.FirstHandshake", "waits for a new guest to connect"),
            allow(Effect.CLOCK, "agent.os.Echo", "times a member's answers"),
            allow(Effect.CLOCK, "agent.endpoint.ManualSource", "waits for a member to answer where a user says it is"),
            allow(Effect.SOCKET, "agent.portmap.RouterSockets", "asks the default gateway for a port mapping"),
            allow(
                    Effect.SOCKET,
                    "agent.os.machine.UserSpaceConnection",
                    "asks wireguard-go as wg does, without a process"),
            allow(Effect.SOCKET, "agent.http.HttpServer", "answers on the daemon's interface"),
            allow(Effect.SOCKET, "agent.http.connection.Connectors", "the ways into that interface"),
            allow(Effect.SOCKET, "agent.http.connection.OpenSocketConnector", "the same, on its Unix socket"),
            allow(Effect.SOCKET, "agent.http.connection.TcpListeners", "listens on its TCP ports"),
            allow(Effect.CLOCK, "agent.http.connection.SocketActivation", "waits before it tries again to serve"),
            allow(Effect.SOCKET, "program.client.SocketExchange", "how the commands and the chat talk to the agent"),
            allow(Effect.SOCKET, "agent.http.connection.SocketFile", "listens on the daemon's Unix socket"),
            allow(Effect.CLOCK, "program.client.SocketExchange", "gives up on a daemon that does not answer"),
            allow(Effect.CLOCK, "agent.cli.RepairDialog", "waits for the agent to see a repair"),
            allow(Effect.CLOCK, "agent.cli.command.Watch", "shows a page again after a pause"),
            allow(Effect.CLOCK, "agent.cli.command.Restart", "waits for an agent that starts again"),
            allow(Effect.CLOCK, "agent.cli.command.Startup", "waits for a service that it started"),
            allow(Effect.CLOCK, "agent.cli.command.EnforcementReport", "waits for the members to confirm"),
            allow(Effect.CLOCK, "agent.cli.inventory.MatchCommand", "waits for what is pending"),
            allow(Effect.CONSOLE, "agent.cli.Weft", "a command's pages are its standard output"),
            allow(Effect.CONSOLE, "agent.cli.AgentCommand", "the daemon's log is its standard error"),
            allow(Effect.CONSOLE, "agent.cli.plane.CoordinatorCommand", "the coordinator's log is its standard error"),
            allow(Effect.PROCESS, "lab.process.LabTool", "the lab's tools, hosts and agents"),
            allow(Effect.SOCKET, "lab.page.PageServer", "the lab's page on loopback"),
            allow(Effect.CLOCK, "lab.process.Deadline", "the lab waits for what it started"),
            allow(Effect.SOCKET, "chat.terminal.DaemonClient", "how the terminal interface talks to the daemon"),
            allow(Effect.CLOCK, "chat.terminal.FileSaver", "waits for a file that is still coming"),
            allow(Effect.CLOCK, "chat.terminal.TerminalInterface", "waits before it connects to the daemon again"),
            allow(Effect.FILE, "controlplane.feed.SqliteFeedStore", "the durable store"),
            allow(Effect.FILE, "controlplane.account.AccountFile", "keeps what this machine has seen of the members"),
            allow(Effect.FILE, "controlplane.feed.DiskReserve", "room kept for a full disk"),
            allow(Effect.FILE, "controlplane.feed.StoreFile", "looks at a store before it is opened"),
            allow(Effect.FILE, "controlplane.feed.SqliteLibrary", "where SQLite unpacks its library"),
            allow(Effect.FILE, "controlplane.identity.SecretFiles", "key files, written atomically"),
            allow(Effect.FILE, "controlplane.nodeplane.StateFolder", "one node's folder and its lock"),
            allow(Effect.SOCKET, "controlplane.nodeplane.UdpSockets", "the one UDP port of the control plane"),
            allow(Effect.SOCKET, "controlplane.udp.AddressSockets", "the same ports, for one local address each"),
            allow(Effect.SOCKET, "controlplane.nodeplane.ConnectedSockets", "the same port, for one peer each"),
            allow(Effect.THREAD, "controlplane.nodeplane.EventLoop", "the one thread that drives the core"),
            allow(Effect.THREAD, "controlplane.nodeplane.SignatureChecks", "a newcomer verifies on all processors"),
            allow(Effect.CLOCK, "controlplane.time.SystemTime", "the time that the cores are given"),
            allow(Effect.CHANCE, "controlplane.identity.Entropy", "the chance that the cores are given"),
            allow(Effect.FILE, "controlplane.coordinator.service.CoordinatorFolder", "the coordinator's folder"),
            allow(Effect.SOCKET, "controlplane.coordinator.service.ServiceLoop", "the machines' reports"),
            allow(Effect.THREAD, "controlplane.coordinator.service.ServiceLoop", "drives the coordinator's core"),
            allow(Effect.SOCKET, "controlplane.coordinator.service.HttpsPort", "the coordinator's HTTPS port"),
            allow(Effect.THREAD, "controlplane.coordinator.service.HttpsPort", "slow clients wait beside the core"),
            allow(Effect.SOCKET, "controlplane.coordinator.HttpsLink", "a machine's requests to its coordinator"),
            allow(
                    Effect.SOCKET,
                    "controlplane.underlay.Underlay",
                    "the way to name servers, TCP listeners and a coordinator"),
            allow(Effect.THREAD, "controlplane.coordinator.ClientLoop", "drives the client's core"),
            allow(Effect.CLOCK, "controlplane.coordinator.ClientLoop", "pauses after a failed turn"),
            allow(Effect.FILE, "controlplane.planes.MembersFileReader", "the signed file of a static plane"),
            allow(Effect.THREAD, "controlplane.planes.PlaneSwitch", "looks for a newer file now and then"),
            allow(Effect.CONSOLE, "chat.cli.WeftChat", "a command's pages are its standard output"),
            allow(Effect.PROCESS, "chat.cli.NotifyProgram", "the user's own program for notifications"),
            allow(Effect.PROCESS, "chat.cli.ChatService", "has systemd run the daemon"),
            allow(Effect.CLOCK, "chat.cli.SetupCommand", "waits for the daemon that it has set up"),
            allow(Effect.CLOCK, "chat.cli.FollowCommand", "waits for a daemon that is restarted"),
            allow(Effect.CONSOLE, "chat.cli.RunCommand", "the daemon's log is its standard error"),
            allow(Effect.SOCKET, "program.http.LoopbackJetty", "interfaces for browsers on this machine"),
            allow(Effect.CLOCK, "chat.ChatLoop", "the edge of the chat: pauses while nobody watches"),
            allow(Effect.SOCKET, "chat.web.WebServer", "the chat's interface on loopback"),
            allow(Effect.SOCKET, "chat.net.MeshListeners", "listens on the mesh addresses"),
            allow(Effect.SOCKET, "chat.net.ChatNetwork", "dials other chats"));

    private static AllowedEffect allow(Effect effect, String type, String reason) {
        return new AllowedEffect(effect, type, reason);
    }

    boolean covers(Effect other, String root, JavaClass javaClass) {
        return effect == other && named(root, javaClass.getName());
    }

    boolean named(String root, String className) {
        String full = root + "." + type;
        return type.endsWith(".")
                ? className.startsWith(full)
                : className.equals(full) || className.startsWith(full + "$");
    }
}
