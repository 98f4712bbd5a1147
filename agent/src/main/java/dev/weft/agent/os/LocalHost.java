package dev.weft.agent.os;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The machine on which this process runs. */
final class LocalHost implements Host {
    private static final int ROOT = 0;

    @Override
    public long ageMillis() {
        return ProcessAge.millis();
    }

    @Override
    public boolean isRoot() {
        try {
            return Integer.valueOf(ROOT).equals(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public Map<String, String> environment() {
        return System.getenv();
    }

    @Override
    public Runnable onSignal(String thread, Runnable task) {
        Thread hook = new Thread(task, thread);
        Runtime.getRuntime().addShutdownHook(hook);
        return () -> Runtime.getRuntime().removeShutdownHook(hook);
    }

    @Override
    public void exitCleanly() {
        // The JVM would exit with 143.
        Runtime.getRuntime().halt(0);
    }

    @Override
    public void closeAbandoned() {
        Abandoned.closeNow();
    }

    @Override
    public Optional<Duration> ping(InetAddress address) {
        return Echo.roundTrip(address);
    }

    @Override
    public ClientSocket connect(InetSocketAddress server, boolean isTcp, boolean isExempt, int interfaceIndex)
            throws IOException {
        return NativeSocket.connect(server, isTcp, isExempt, interfaceIndex);
    }

    @Override
    public SocketWatch newWatch() throws IOException {
        return new NativeWatch();
    }
}
