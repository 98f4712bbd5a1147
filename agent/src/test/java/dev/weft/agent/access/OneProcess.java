package dev.weft.agent.access;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Makes {@link Machines} in this process. Commands and routes read the system's clock and draw from its entropy, so the
 * product is loaded a second time, with these two and the commands' pauses taken from the test, as libfaketime would do
 * it. Nothing else in its classes changes.
 */
public final class OneProcess extends ClassLoader {
    private static final String VIRTUAL = "dev/weft/agent/access/virtual/";
    private static final OneProcess LOADER = new OneProcess();

    private OneProcess() {
        super(OneProcess.class.getClassLoader());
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

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("dev.weft.") || name.startsWith(Machines.class.getName())) {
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
            byte[] bytes = redirected(name, file.readAllBytes());
            return defineClass(name, bytes, 0, bytes.length, OneProcess.class.getProtectionDomain());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] redirected(String name, byte[] bytes) throws IOException {
        return switch (name) {
            case "dev.weft.agent.os.Clock$1", "dev.weft.controlplane.time.SystemTime" ->
                replace(name, bytes, "java/lang/System", "VirtualTime");
            case "dev.weft.agent.cli.rules.EnforcementReport",
                    "dev.weft.agent.cli.command.Restart",
                    "dev.weft.agent.endpoint.ManualSource" ->
                replace(name, bytes, "java/util/concurrent/locks/LockSupport", "VirtualTime");
            case "dev.weft.controlplane.identity.Entropy" ->
                replace(name, bytes, "java/security/SecureRandom", "SeededEntropy");
            default -> bytes;
        };
    }

    /** Replaces the name of a class among the constants of a class file. */
    private static byte[] replace(String user, byte[] bytes, String real, String standIn) throws IOException {
        String file = new String(bytes, StandardCharsets.ISO_8859_1);
        if (!file.contains(constant(real))) {
            throw new AssertionError(user + " no longer uses " + real);
        }
        return file.replace(constant(real), constant(VIRTUAL + standIn)).getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String constant(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new DataOutputStream(bytes).writeUTF(text);
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }
}
