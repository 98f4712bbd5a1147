package dev.weft.agent.truth;

import dev.weft.agent.access.OneProcess;
import dev.weft.agent.testing.ClassFile;
import java.nio.file.Path;

/** Loads the product with stand-ins for its threads and its UDP sockets, so that whole daemons run in virtual time. */
final class VirtualSites {
    private static final String PLANE = "dev/weft/controlplane/";
    private static final String CONCURRENT = "java/util/concurrent/";
    private static final String WORKER = PLANE + "virtual/VirtualWorker";
    private static final OneProcess LOADER = new OneProcess(Site.class, VirtualSites::withStandIns);

    private VirtualSites() {}

    /** They share one clock, so close one before making another. */
    static Site of(Path folder, int size, long seed) {
        try {
            return LOADER.loadClass(Site.class.getPackageName() + ".virtual.VirtualSite")
                    .asSubclass(Site.class)
                    .getConstructor(Path.class, int.class, long.class)
                    .newInstance(folder, size, seed);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot make the site", e);
        }
    }

    private static ClassFile withStandIns(String name, ClassFile file) {
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "EventLoop" ->
                withoutThread(withFutures(file))
                        .replace(PLANE + "nodeplane/UdpSockets", PLANE + "nodeplane/VirtualSockets")
                        .construct(CONCURRENT + "ThreadPoolExecutor", PLANE + "nodeplane/VirtualSockets$Answers");
            case "CoordinatorClient" ->
                file.replace(PLANE + "coordinator/ClientLoop", PLANE + "coordinator/VirtualClientLoop")
                        .replace(PLANE + "coordinator/HttpsLink", PLANE + "coordinator/VirtualHttps");
            case "NodePlane", "CoreGovernance", "CoordinatorPlane" -> withFutures(file);
            case "Reconciler" -> withoutThread(file);
            case "AgentDaemon", "PlaneSwitch", "PlaneFollower", "EventHook" ->
                file.construct(CONCURRENT + "ScheduledThreadPoolExecutor", WORKER);
            case "EndpointSources" -> file.replace(CONCURRENT + "Executors", WORKER);
            default -> file;
        };
    }

    private static ClassFile withFutures(ClassFile file) {
        return file.construct(CONCURRENT + "CompletableFuture", PLANE + "virtual/VirtualFuture", "completedFuture");
    }

    private static ClassFile withoutThread(ClassFile file) {
        return file.construct("java/lang/Thread", PLANE + "virtual/IdleThread");
    }
}
