package dev.weft.house;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;

/**
 * Allows a class, or a package if the name ends with a dot, to have an effect, and gives the reason. Names are relative
 * to the root package. Never add a core. What the agent or a command can get from its {@code Surroundings} needs no
 * line, and whatever does not is missing in the virtual world.
 */
record AllowedEffect(Effect effect, String type, String reason) {

    static final List<AllowedEffect> TABLE = List.of(
            allow(Effect.CLOCK, "controlplane.surroundings.RealSurroundings", "the one way out of the process"),
            allow(Effect.CHANCE, "controlplane.surroundings.RealSurroundings", "the one way out of the process"),
            allow(Effect.THREAD, "controlplane.surroundings.RealSurroundings", "the one way out of the process"),
            allow(Effect.SOCKET, "controlplane.surroundings.RealSurroundings", "the one way out of the process"),
            allow(Effect.FILE, "controlplane.surroundings.RealSurroundings", "the one way out of the process"),
            allow(Effect.MACHINE, "controlplane.surroundings.RealSurroundings", "the one way out of the process"),
            allow(Effect.WAIT, "controlplane.surroundings.", "the one way to wait"),
            allow(Effect.THREAD, "agent.os.LocalHost", "the edge Host: signals"),
            allow(Effect.MACHINE, "agent.os.LocalHost", "the edge Host: the environment"),
            allow(Effect.MACHINE, "agent.os.Echo", "behind the edge Host"),
            allow(Effect.MACHINE, "agent.os.machine.KernelAccess", "the edge to the kernel"),
            allow(Effect.THREAD, "agent.os.netlink.NetworkWatch", "behind that edge"),
            allow(Effect.THREAD, "agent.os.ProcessRunner", "the edge CommandRunner: a child's streams"),
            allow(Effect.WAIT, "agent.os.ProcessRunner", "the same"),
            allow(Effect.MACHINE, "agent.os.ProcessRunner", "the same: the PATH"),
            allow(Effect.THREAD, "agent.http.connection.JettyTransport", "the edge Transport"),
            allow(Effect.SOCKET, "agent.http.connection.JettyTransport", "the same"),
            allow(Effect.MACHINE, "agent.portmap.RouterSockets", "listens for the gateway's announcements"),
            allow(Effect.MACHINE, "agent.cli.Weft", "hands the environment to the commands"),
            allow(Effect.MACHINE, "program.command.MachineZone", "the zone belongs to the process, and is set in main"),
            allow(Effect.MACHINE, "controlplane.feed.SqliteFeedStore", "behind the edge FeedStore"),
            allow(Effect.WAIT, "controlplane.embedded.", "the caller is another program"),
            allow(
                    Effect.WAIT,
                    "controlplane.coordinator.service.",
                    "the coordinator's process, of which the world runs only the core"),
            allow(Effect.PROCESS, "agent.os.ProcessRunner", "the one place that starts programs"),
            allow(Effect.CLOCK, "agent.os.ProcessRunner", "ends programs that hang"),
            allow(Effect.SOCKET, "agent.hook.Poster", "the edge Poster: alerts by HTTP"),
            allow(Effect.PROCESS, "agent.os.ProcessExec", "lets a program take this process over"),
            allow(Effect.NATIVE, "agent.os.LibC", "the calls that Java does not offer"),
            allow(Effect.CLOCK, "agent.os.Echo", "times a member's answers"),
            allow(Effect.SOCKET, "agent.portmap.RouterSockets", "asks the default gateway for a port mapping"),
            allow(
                    Effect.SOCKET,
                    "agent.os.machine.UserSpaceConnection",
                    "asks wireguard-go as wg does, without a process"),
            allow(Effect.SOCKET, "agent.http.HttpServer", "answers on the daemon's interface"),
            allow(Effect.SOCKET, "agent.http.connection.OpenSocketConnector", "the same, on its Unix socket"),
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
            allow(Effect.FILE, "controlplane.account.JournalFile", "keeps what this machine has seen of the members"),
            allow(Effect.FILE, "controlplane.feed.NoteFile", "small notes beside a store"),
            allow(Effect.FILE, "controlplane.feed.DiskReserve", "room kept for a full disk"),
            allow(Effect.FILE, "controlplane.feed.StoreFile", "looks at a store before it is opened"),
            allow(Effect.FILE, "controlplane.feed.SqliteLibrary", "where SQLite unpacks its library"),
            allow(Effect.FILE, "controlplane.identity.SecretFiles", "key files"),
            allow(Effect.FILE, "controlplane.identity.AtomicFile", "the one way to replace a file"),
            allow(Effect.RENAME, "controlplane.identity.AtomicFile", "the same"),
            allow(Effect.RENAME, "agent.instance.PutAside", "moves what is in the way, and replaces nothing"),
            allow(Effect.RENAME, "agent.instance.LegacyStateMigration", "moves an old state folder to its place"),
            allow(Effect.FILE, "controlplane.nodeplane.StateFolder", "one node's folder and its lock"),
            allow(Effect.FILE, "controlplane.coordinator.service.CoordinatorFolder", "the coordinator's folder"),
            allow(Effect.SOCKET, "controlplane.coordinator.service.ServiceLoop", "the machines' reports"),
            allow(Effect.THREAD, "controlplane.coordinator.service.ServiceLoop", "drives the coordinator's core"),
            allow(Effect.SOCKET, "controlplane.coordinator.service.HttpsPort", "the coordinator's HTTPS port"),
            allow(Effect.THREAD, "controlplane.coordinator.service.HttpsPort", "slow clients wait beside the core"),
            allow(Effect.SOCKET, "controlplane.coordinator.HttpsLink", "a machine's requests to its coordinator"),
            allow(Effect.FILE, "controlplane.planes.MembersFileReader", "the signed file of a static plane"),
            allow(Effect.CONSOLE, "chat.cli.WeftChat", "a command's pages are its standard output"),
            allow(Effect.PROCESS, "chat.cli.NotifyProgram", "the user's own program for notifications"),
            allow(Effect.PROCESS, "chat.cli.ChatService", "has systemd run the daemon"),
            allow(Effect.CLOCK, "chat.cli.SetupCommand", "waits for the daemon that it has set up"),
            allow(Effect.CLOCK, "chat.cli.FollowCommand", "waits for a daemon that is restarted"),
            allow(Effect.CONSOLE, "chat.cli.RunCommand", "the daemon's log is its standard error"),
            allow(Effect.THREAD, "program.http.LoopbackJetty", "the pages of the chat and the lab"),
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
