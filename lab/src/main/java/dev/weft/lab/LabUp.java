package dev.weft.lab;

import dev.weft.lab.network.LabState;
import dev.weft.lab.network.Namespaces;
import dev.weft.lab.network.UnderlayNetwork;
import dev.weft.lab.process.Deadline;
import dev.weft.lab.process.LabException;
import dev.weft.lab.process.LabFolder;
import dev.weft.lab.process.Launcher;
import dev.weft.lab.process.PrivateFiles;
import dev.weft.lab.process.ProcessMark;
import java.time.Duration;
import java.util.function.Consumer;

/** Builds a lab from scratch. If a step fails, everything created so far is removed. */
public final class LabUp {
    public static final int MAX_NODES = 250;

    /** What runs in the hosts. */
    private enum Inside {
        NOTHING,
        AGENTS,
        AGENTS_AND_CHATS
    }

    private static final Duration CONVERGE_LIMIT = Duration.ofSeconds(60);
    private static final Duration CLEAR_LIMIT = Duration.ofSeconds(20);

    private final LabFolder folder;
    private final LabStore store;
    private final Lab lab;
    private final Consumer<String> progress;
    private volatile boolean cancelled;
    private volatile boolean finished;

    private LabUp(LabFolder folder, Consumer<String> progress) {
        this.folder = folder;
        this.store = new LabStore(folder);
        this.lab = new Lab(folder, Launcher.find());
        this.progress = progress;
    }

    /**
     * Builds the lab and waits until each node sees all others alive.
     *
     * @param progress receives one line per step
     */
    public static Lab run(LabFolder folder, int nodes, Consumer<String> progress) {
        return run(folder, nodes, false, progress);
    }

    /**
     * Builds the lab and waits until each node sees all others alive.
     *
     * @param withChats whether to run a chat daemon in each node and wait until all are connected to each other
     * @param progress receives one line per step
     */
    public static Lab run(LabFolder folder, int nodes, boolean withChats, Consumer<String> progress) {
        return run(folder, nodes, withChats, false, progress);
    }

    /**
     * Builds the lab, optionally with a coordinator.
     *
     * @param withCoordinator whether to run a coordinator on an extra node and then switch all nodes to it
     */
    public static Lab run(
            LabFolder folder, int nodes, boolean withChats, boolean withCoordinator, Consumer<String> progress) {
        Lab lab = run(folder, nodes, withChats ? Inside.AGENTS_AND_CHATS : Inside.AGENTS, withCoordinator, progress);
        if (withCoordinator) {
            try {
                new LabCoordinator(lab).lead(progress);
            } catch (RuntimeException | Error e) {
                new Removal(folder).run();
                throw e;
            }
        }
        return lab;
    }

    /** Builds only the hosts and their links, without agents. */
    public static Lab bareHosts(LabFolder folder, int nodes, Consumer<String> progress) {
        return run(folder, nodes, Inside.NOTHING, false, progress);
    }

    private static Lab run(
            LabFolder folder, int nodes, Inside inside, boolean withCoordinator, Consumer<String> progress) {
        if (nodes < 1 || nodes > MAX_NODES) {
            throw LabException.wrongUsage("a lab has 1 to %d nodes".formatted(MAX_NODES));
        }
        Requirements.check();
        Requirements.checkNeighbourTable(nodes).ifPresent(progress);
        LabUp up = new LabUp(folder, progress);
        up.makeFolder();
        Thread cleaner = new Thread(up::cleanUp, "lab-cleaner");
        Runtime.getRuntime().addShutdownHook(cleaner);
        try (LabLock lock = LabLock.take(folder)) {
            lock.hold(() -> up.build(nodes, inside, withCoordinator));
        } catch (RuntimeException | Error e) {
            new Removal(folder).run();
            throw e;
        } finally {
            up.finished = true;
            forget(cleaner);
        }
        return up.lab;
    }

    /**
     * Shutdown hook for an interrupted build. The builder keeps running until it notices the cancellation, so removal
     * is repeated until the builder has stopped.
     */
    private void cleanUp() {
        cancelled = true;
        Deadline.of(CLEAR_LIMIT).until(() -> {
            boolean builderIsDone = finished;
            try {
                new Removal(folder).run();
            } catch (LabException e) {
                // The builder has just put a file into a folder that was being deleted.
                return false;
            }
            return builderIsDone;
        });
    }

    private void throwIfCancelled() {
        if (cancelled) {
            throw new LabException("the lab was taken down meanwhile");
        }
    }

    private static void forget(Thread cleaner) {
        try {
            Runtime.getRuntime().removeShutdownHook(cleaner);
        } catch (IllegalStateException e) {
            // The process is already shutting down, and the cleaner is running.
        }
    }

    private void makeFolder() {
        if (!PrivateFiles.makeFolder(folder.path())) {
            throw new LabException("lab '%1$s' exists already; 'weft lab down%2$s' removes it, --name makes another one"
                    .formatted(
                            folder.name(),
                            folder.name().equals(LabFolder.DEFAULT_NAME) ? "" : " --name " + folder.name()));
        }
    }

    private void build(int count, Inside inside, boolean withCoordinator) {
        Deadline clock = Deadline.of(CONVERGE_LIMIT);
        makeHosts(count, withCoordinator);
        progress.accept("%d hosts on one bridge after %d ms".formatted(count, clock.elapsedMillis()));
        if (inside != Inside.NOTHING) {
            new MeshStart(
                            lab,
                            this::current,
                            line -> progress.accept(line + " after %d ms".formatted(clock.elapsedMillis())))
                    .run(count);
        }
        if (inside == Inside.AGENTS_AND_CHATS) {
            makeChats(count, clock);
        }
        store.save(store.load().orElseThrow().with(LabState.Phase.UP));
    }

    private void makeChats(int count, Deadline clock) {
        for (LabState.Node node : current().nodes()) {
            throwIfCancelled();
            ProcessMark chat = lab.chats().start(node);
            store.save(current().with(node.number(), changed -> changed.withChat(chat)));
        }
        current().nodes().forEach(lab.chats()::awaitReady);
        if (!Deadline.of(CONVERGE_LIMIT).until(() -> {
            throwIfCancelled();
            return current().nodes().stream().allMatch(node -> lab.chats().reachesOthers(node, count - 1));
        })) {
            throw new LabException("after %d s not every chat is connected to the %d others"
                    .formatted(CONVERGE_LIMIT.toSeconds(), count - 1));
        }
        progress.accept("every chat is connected to all others after %d ms".formatted(clock.elapsedMillis()));
    }

    private void makeHosts(int count, boolean withCoordinator) {
        store.save(LabState.starting(count, withCoordinator));
        ProcessMark switchHost = Namespaces.startNetworkHost(folder);
        store.save(current().with(switchHost));
        UnderlayNetwork underlayNetwork = new UnderlayNetwork(switchHost);
        underlayNetwork.makeBridge();
        for (LabState.Node node : current().hosts()) {
            folder.node(node.name()).folders().forEach(PrivateFiles::makeFolder);
            ProcessMark host = Namespaces.startNodeHost(folder, node);
            store.save(current().with(node.number(), changed -> changed.withHost(host)));
            underlayNetwork.plugIn(node, host);
        }
    }

    private LabState current() {
        throwIfCancelled();
        return store.load().orElseThrow(() -> new LabException("the lab was taken down meanwhile"));
    }
}
