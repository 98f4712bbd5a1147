package dev.weft.agent.access;

import dev.weft.agent.testing.ClassFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.BiFunction;

/**
 * Makes {@link Machines} in this process. Commands and routes read the system's clock and draw from its entropy, so the
 * product is loaded a second time, with these two and the commands' pauses taken from the test, as libfaketime would do
 * it. {@code Requests} can kill an agent, or come from a device. Nothing else in the classes changes.
 */
public final class OneProcess extends ClassLoader {
    private static final String VIRTUAL = "dev/weft/agent/access/virtual/";
    private static final OneProcess LOADER = new OneProcess(Machines.class, OneProcess::withStandIns);

    private final Class<?> shared;
    private final BiFunction<String, ClassFile, ClassFile> further;

    /**
     * @param shared the one type through which the test speaks to what this loads
     * @param further gives a class further stand-ins
     */
    public OneProcess(Class<?> shared, BiFunction<String, ClassFile, ClassFile> further) {
        super(OneProcess.class.getClassLoader());
        this.shared = shared;
        this.further = further;
    }

    /** They share one clock, so close them before making others. */
    public static Machines machines(Path folder, long seed) {
        try {
            return LOADER.loadClass(VIRTUAL.replace('/', '.') + "VirtualMachines")
                    .asSubclass(Machines.class)
                    .getConstructor(Path.class, long.class)
                    .newInstance(folder, seed);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot make the machines", e);
        }
    }

    private static ClassFile withStandIns(String name, ClassFile file) {
        return switch (name) {
            case "dev.weft.agent.decision.GuestSetup" ->
                file.construct("java/util/concurrent/CompletableFuture", VIRTUAL + "GatewayWait");
            case "dev.weft.agent.http.AgentServer" ->
                file.construct("java/util/concurrent/ScheduledThreadPoolExecutor", VIRTUAL + "Unscheduled");
            case "dev.weft.agent.http.client.AgentClient" ->
                file.replace("dev/weft/program/client/SocketExchange", VIRTUAL + "Requests");
            case "dev.weft.agent.http.console.Console" ->
                file.replace("dev/weft/agent/http/connection/AccessCheck", VIRTUAL + "Requests");
            default -> file;
        };
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("dev.weft.") || name.startsWith(shared.getName())) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = redirected(name, new ClassFile(file.readAllBytes())).toBytes();
            return defineClass(name, bytes, 0, bytes.length, OneProcess.class.getProtectionDomain());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ClassFile redirected(String name, ClassFile file) {
        return switch (name) {
            case "dev.weft.agent.os.Clock$1", "dev.weft.controlplane.time.SystemTime" ->
                file.replace("java/lang/System", VIRTUAL + "VirtualTime");
            case "dev.weft.agent.cli.command.EnforcementReport",
                    "dev.weft.agent.cli.command.Restart",
                    "dev.weft.agent.cli.inventory.MatchCommand",
                    "dev.weft.agent.endpoint.ManualSource" ->
                file.replace("java/util/concurrent/locks/LockSupport", VIRTUAL + "VirtualTime");
            case "dev.weft.controlplane.identity.Entropy" ->
                file.replace("java/security/SecureRandom", VIRTUAL + "SeededEntropy");
            default -> further.apply(name, file);
        };
    }
}
