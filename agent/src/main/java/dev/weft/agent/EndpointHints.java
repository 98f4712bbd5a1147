package dev.weft.agent;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.invite.Contact;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Knows endpoints that the members do not announce: those in the tokens that this machine was given. */
final class EndpointHints implements AutoCloseable {
    /** How soon a running agent notices a token that {@code weft join} has stored. */
    static final int REFRESH_SECONDS = 5;

    private static final Logger LOG = LoggerFactory.getLogger(EndpointHints.class);

    private final Supplier<List<Contact>> stored;
    private final Function<List<Contact>, CompletableFuture<?>> controlPlane;
    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "endpoints");
        thread.setDaemon(true);
        return thread;
    });
    private volatile List<Contact> contacts = List.of();

    /**
     * Starts nothing yet.
     *
     * @param stored reads the contacts from the state folder
     * @param controlPlane is given the contacts whenever they change
     */
    EndpointHints(Supplier<List<Contact>> stored, Function<List<Contact>, CompletableFuture<?>> controlPlane) {
        this.stored = stored;
        this.controlPlane = controlPlane;
    }

    /** @param listener is called when {@link #addTo} may have a new result */
    void start(Runnable listener) {
        var unused = worker.scheduleWithFixedDelay(() -> refresh(listener), 0, REFRESH_SECONDS, TimeUnit.SECONDS);
    }

    private void refresh(Runnable listener) {
        try {
            List<Contact> now = stored.get();
            if (!now.equals(contacts)) {
                var unused = controlPlane.apply(now).join();
                contacts = now;
                listener.run();
            }
        } catch (RuntimeException e) {
            // For example, root has replaced the file and not yet given it to the service's user.
            LOG.debug("cannot refresh the contacts", e);
        }
    }

    /** The snapshot for the data plane, in which members also have the WireGuard endpoints that the hints imply. */
    Snapshot addTo(Snapshot snapshot) {
        View view = snapshot.view();
        List<Member> members = view.members().stream().map(this::addTo).toList();
        return members.equals(view.members())
                ? snapshot
                : new Snapshot(
                        snapshot.version(),
                        snapshot.self(),
                        snapshot.standing(),
                        view.withMembers(members),
                        snapshot.reach());
    }

    private Member addTo(Member member) {
        List<Endpoint> implied = contacts.stream()
                .filter(contact -> contact.node().equals(member.id()))
                .flatMap(contact -> contact.endpoints().stream())
                .filter(control -> isUnannounced(control, member))
                .map(control -> wireguardBeside(control, member))
                .toList();
        return implied.isEmpty()
                ? member
                : new Member(
                        member.id(),
                        member.name(),
                        member.status(),
                        member.incarnation(),
                        member.since(),
                        member.cause(),
                        member.admin(),
                        member.meshIp4(),
                        member.meshIp6(),
                        member.wireguardKey(),
                        Stream.concat(implied.stream(), member.endpoints().stream())
                                .distinct()
                                .toList(),
                        member.controlEndpoints(),
                        member.services(),
                        member.forked(),
                        member.inviter());
    }

    /**
     * Whether a token's endpoint leads through a NAT that the member does not announce for WireGuard. A member that
     * announces another public address has moved, unless its agent is seen at this one.
     */
    private static boolean isUnannounced(Endpoint control, Member member) {
        List<Endpoint> announced = member.endpoints();
        if (announced.isEmpty()
                || member.controlEndpoints().isEmpty()
                || announced.stream().anyMatch(endpoint -> endpoint.address().equals(control.address()))) {
            return false;
        }
        return member.controlEndpoints().contains(control)
                || (!Contact.isPrivate(control) && announced.stream().allMatch(Contact::isPrivate));
    }

    /** The inverse of {@link PublicEndpoint}. A member's last endpoint has the port that it listens on. */
    private static Endpoint wireguardBeside(Endpoint control, Member member) {
        boolean keepsPorts = control.port() == lastPort(member.controlEndpoints());
        return new Endpoint(
                control.address(), keepsPorts ? lastPort(member.endpoints()) : Math.max(1, control.port() - 1));
    }

    private static int lastPort(List<Endpoint> endpoints) {
        return endpoints.get(endpoints.size() - 1).port();
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }
}
