package dev.weft.controlplane.embedded;

import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.Snapshot.Standing;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NodeName;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * A member of a network that runs inside this program. It needs one UDP port, and a folder for its keys and its ledger.
 *
 * <p>All methods may be called from any thread but that of a {@linkplain #watch watcher}. Those that wait do so for at
 * most 30 seconds, and throw {@link ControlPlaneException} with the cause if they cannot do what was asked.
 */
public final class EmbeddedMember implements AutoCloseable {
    private static final Duration MAX_WAIT = Duration.ofSeconds(30);

    private final NodePlane plane;
    private final Duration maxWait;

    private EmbeddedMember(NodePlane plane, Duration maxWait) {
        this.plane = plane;
        this.maxWait = maxWait;
    }

    /** Whether the folder holds a membership, which {@link #resume} can start. */
    public static boolean exists(Path folder) {
        return Enrolment.exists(folder);
    }

    /**
     * Founds a network, and starts its first member, which owns it. The network is named after that member.
     *
     * @param folder created if it is missing; it must hold no membership
     * @param name 1 to 63 lower-case letters, digits and hyphens
     * @param address where this member listens, and where the others reach it
     */
    public static EmbeddedMember found(Path folder, String name, Endpoint address) {
        check(name, address);
        requireUnused(folder);
        Enrolment.found(folder, name, Ipv4Range.DEFAULT);
        return start(folder, name, address, MAX_WAIT);
    }

    /**
     * Joins a network, and waits until this member knows all others. A join that got no answer can be repeated with the
     * same folder and token. The other parameters are those of {@link #found}.
     *
     * @param token from {@link #invite}
     */
    public static EmbeddedMember join(Path folder, String name, Endpoint address, String token) {
        return join(folder, name, address, token, MAX_WAIT);
    }

    static EmbeddedMember join(Path folder, String name, Endpoint address, String token, Duration maxWait) {
        check(name, address);
        if (!exists(folder)
                || !Enrolment.isJoiningWith(folder, Enrolment.read(token).invite())) {
            requireUnused(folder);
            Enrolment.join(folder, token);
        }
        return start(folder, name, address, maxWait);
    }

    /**
     * Starts the member that the folder holds, after {@link #close} or a crash. No other member has to be running. The
     * name and the address may differ from those of its last run.
     */
    public static EmbeddedMember resume(Path folder, String name, Endpoint address) {
        check(name, address);
        if (!exists(folder)) {
            throw new ControlPlaneException(folder + " holds no membership: found a network, or join one");
        }
        return start(folder, name, address, MAX_WAIT);
    }

    private static void check(String name, Endpoint address) {
        NodeName.check(name);
        if (address.address().isAnyLocalAddress()) {
            throw new IllegalArgumentException(
                    "the others cannot reach a member at " + address + ": name one address of this machine");
        }
    }

    private static void requireUnused(Path folder) {
        if (exists(folder)) {
            throw new ControlPlaneException(folder + " holds a membership already: resume it, or use another folder");
        }
    }

    private static EmbeddedMember start(Path folder, String name, Endpoint address, Duration maxWait) {
        NodePlane plane = NodePlane.open(folder, NodePlaneConfig.of(address.toSocketAddress()));
        EmbeddedMember member = new EmbeddedMember(plane, maxWait);
        try {
            plane.start(new LocalFacts(name, plane.wireguardPublicKey(), List.of(), List.of(address), List.of()));
            Standing standing = member.awaitStanding(address);
            if (standing != Standing.MEMBER) {
                throw new ControlPlaneException("the member in " + folder
                        + (standing == Standing.LEFT ? " has left" : " was revoked")
                        + ": join with a new invite and another folder");
            }
            return member;
        } catch (RuntimeException e) {
            plane.close();
            throw e;
        }
    }

    private Standing awaitStanding(Endpoint address) {
        CompletableFuture<Standing> settled = new CompletableFuture<>();
        plane.failure().thenAccept(reason -> settled.completeExceptionally(new ControlPlaneException(reason)));
        ControlPlane.Subscription subscription = plane.subscribe((snapshot, events) -> {
            if (isSettled(snapshot, address)) {
                settled.complete(snapshot.standing());
            }
        });
        try (subscription) {
            return await(settled);
        }
    }

    /** A node announces itself a moment after its start, and is missing from {@link #members} until then. */
    private static boolean isSettled(Snapshot snapshot, Endpoint address) {
        if (snapshot.standing() != Standing.MEMBER) {
            return snapshot.standing() != Standing.JOINING;
        }
        return snapshot.view()
                .member(snapshot.self())
                .filter(self ->
                        self.status().isUndoubted() && self.controlEndpoints().contains(address))
                .isPresent();
    }

    /**
     * Issues an invite. The founder may do so, and whoever joined with an invite for an admin.
     *
     * @return the token for {@link #join}, which is a secret
     */
    public String invite(InviteRequest request) {
        return await(plane.invite(request));
    }

    /** The members as this one sees them now: itself too, and also the dead, but not those that are gone for good. */
    public List<Member> members() {
        return NamedEvents.current(plane.snapshot().view());
    }

    /**
     * Tells the watcher of each of the {@link #members} ({@code JOINED}, or {@code DEAD} for a dead one), and then of
     * every change. A newcomer is reported once its name is known.
     *
     * @param watcher called on the protocol's thread, so it must return at once and hand other work to another thread
     * @return closing it ends the calls
     */
    public ControlPlane.Subscription watch(Consumer<MembershipEvent> watcher) {
        return plane.subscribe(new NamedEvents(watcher));
    }

    /** Completes with the reason if this member cannot go on. What it reports is stale from then on. */
    public CompletableFuture<String> failure() {
        return plane.failure();
    }

    /** The whole contract, for revoking a member, announcing services or reading the signed ledger. */
    public ControlPlane controlPlane() {
        return plane;
    }

    /** Leaves the network for good, tells the members that can be reached, and closes. The folder is of no more use. */
    public void leave() {
        await(plane.leave());
        close();
    }

    /** Stops without leaving. The others see this member as dead until it {@linkplain #resume resumes}. */
    @Override
    public void close() {
        plane.close();
    }

    private <T> T await(CompletableFuture<T> result) {
        try {
            return result.get(maxWait.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new ControlPlaneException(String.valueOf(cause.getMessage()), cause);
        } catch (TimeoutException e) {
            String note = plane.status().note();
            throw new ControlPlaneException(
                    "gave up after " + maxWait.toSeconds() + " s" + (note.isEmpty() ? "" : ": " + note), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ControlPlaneException("interrupted while waiting for the control plane", e);
        }
    }
}
