package dev.weft.bench.lab;

import dev.weft.bench.ProcessUse;
import dev.weft.bench.SizedFigures.Figure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/** The kinds of process in a lab, for breaking down CPU time. */
enum ProcessKind {
    CHAT("weft-chat.jar", "Chats", "all chats"),
    AGENT("dev.weft.agent.cli.Weft", "Agents", "all agents"),
    TUNNEL("wireguard-go", "Tunnels", "all wireguard-go"),
    WRITER("dev.weft.bench.load.ChatLoad", "Writers", "the programs that write the messages");

    /** A string that occurs only in the command lines of this kind of process. */
    private final String mark;

    private final String key;
    private final String words;

    ProcessKind(String mark, String key, String words) {
        this.mark = mark;
        this.key = key;
        this.words = words;
    }

    /** The figure for CPU time per message, summed over all processes of this kind. */
    Figure cpuPerMessage() {
        return new Figure("cpuMillisPerMessageOf" + key, "  of " + words, 2, false);
    }

    /** Returns the CPU time used so far by each kind of process. The bench sees only its own lab. */
    static Map<ProcessKind, Double> cpuSeconds() {
        Map<ProcessKind, Double> used = new EnumMap<>(ProcessKind.class);
        ProcessHandle.allProcesses().map(ProcessHandle::pid).forEach(pid -> {
            String command = commandLine(pid);
            for (ProcessKind kind : values()) {
                if (command.contains(kind.mark)) {
                    used.merge(kind, ProcessUse.cpuSeconds(pid), Double::sum);
                }
            }
        });
        return used;
    }

    /** Empty when the process has ended. */
    private static String commandLine(long pid) {
        try {
            return Files.readString(Path.of("/proc", String.valueOf(pid), "cmdline"));
        } catch (IOException e) {
            return "";
        }
    }
}
