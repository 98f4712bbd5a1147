package dev.weft.agent.reconcile;

import com.sun.jna.Native;
import dev.weft.agent.os.netlink.Netlink;
import dev.weft.agent.os.network.Ipv4Settings;
import dev.weft.agent.os.network.Link;
import dev.weft.agent.os.network.LinkState;
import dev.weft.agent.os.network.Lookup;
import dev.weft.agent.os.network.NetworkChange;
import dev.weft.agent.os.network.NetworkState;
import dev.weft.agent.os.network.Route;
import dev.weft.agent.os.network.Rule;
import dev.weft.agent.os.network.TableRoute;
import dev.weft.controlplane.identity.PrivateKey32;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Netlink inside a namespace: all sockets are opened by a single thread that has entered it. */
final class NamespaceNetwork implements NetworkState, AutoCloseable {
    private static final int CLONE_NEWNET = 0x40000000;

    static {
        Native.register(NamespaceNetwork.class, "c");
    }

    private final Netlink netlink = new Netlink();
    private final ExecutorService inside;

    private static native int open(String path, int flags);

    private static native int setns(int descriptor, int type);

    private static native int close(int descriptor);

    NamespaceNetwork(long pid) {
        inside = Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(
                    () -> {
                        enter(pid);
                        task.run();
                    },
                    "namespace-" + pid);
            thread.setDaemon(true);
            return thread;
        });
    }

    private static void enter(long pid) {
        int descriptor = open("/proc/" + pid + "/ns/net", 0);
        if (descriptor < 0 || setns(descriptor, CLONE_NEWNET) < 0) {
            throw new IllegalStateException("cannot enter the namespace, error " + Native.getLastError());
        }
        close(descriptor);
    }

    @Override
    public List<Link> links() {
        return call(netlink::links);
    }

    @Override
    public List<Route> routes() {
        return call(netlink::routes);
    }

    @Override
    public Optional<InetAddress> sourceTo(InetAddress address) {
        return call(() -> netlink.sourceTo(address));
    }

    @Override
    public Optional<String> deviceFor(Lookup packet) {
        return call(() -> netlink.deviceFor(packet));
    }

    @Override
    public OptionalInt mtuTo(InetAddress address) {
        return call(() -> netlink.mtuTo(address));
    }

    @Override
    public boolean passesIpv6() {
        return call(netlink::passesIpv6);
    }

    @Override
    public Optional<LinkState> link(String name) {
        return call(() -> netlink.link(name));
    }

    @Override
    public boolean createWireGuard(String name) {
        return call(() -> netlink.createWireGuard(name));
    }

    @Override
    public boolean setPrivateKey(String name, PrivateKey32 key) {
        return call(() -> netlink.setPrivateKey(name, key));
    }

    @Override
    public void setForwarding(String name, boolean on) {
        call(() -> {
            netlink.setForwarding(name, on);
            return name;
        });
    }

    @Override
    public void setSourceMark(String name, boolean on) {
        call(() -> {
            netlink.setSourceMark(name, on);
            return name;
        });
    }

    @Override
    public Map<String, Ipv4Settings> ipv4Settings() {
        return call(netlink::ipv4Settings);
    }

    @Override
    public void switchOff(int index) {
        call(() -> {
            netlink.switchOff(index);
            return index;
        });
    }

    @Override
    public OptionalInt filterGeneration() {
        return call(netlink::filterGeneration);
    }

    @Override
    public List<Rule> rules() {
        return call(netlink::rules);
    }

    @Override
    public List<TableRoute> routesThrough(String name) {
        return call(() -> netlink.routesThrough(name));
    }

    @Override
    public List<TableRoute> unreachableRoutes() {
        return call(netlink::unreachableRoutes);
    }

    @Override
    public void setRoute(TableRoute route, Optional<InetAddress> source) {
        call(() -> {
            netlink.setRoute(route, source);
            return route;
        });
    }

    @Override
    public void removeRoute(TableRoute route) {
        call(() -> {
            netlink.removeRoute(route);
            return route;
        });
    }

    @Override
    public Set<String> filterTables() {
        return call(netlink::filterTables);
    }

    @Override
    public boolean holdFilterTable(String table, int generation) {
        return call(() -> netlink.holdFilterTable(table, generation));
    }

    @Override
    public void releaseFilterTable(String table) {
        netlink.releaseFilterTable(table);
    }

    @Override
    public AutoCloseable watch(Consumer<NetworkChange> listener) {
        return call(() -> netlink.watch(listener));
    }

    @Override
    public void close() {
        inside.shutdownNow();
    }

    /** Runs an action so that its sockets are opened inside the namespace. */
    <T> T inside(Callable<T> action) {
        return call(action);
    }

    private <T> T call(Callable<T> question) {
        try {
            return inside.submit(question).get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new CompletionException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
