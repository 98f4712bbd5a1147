package dev.weft.controlplane.embedded;

import dev.weft.controlplane.ControlPlane;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.InviteRequest;
import dev.weft.controlplane.LocalFacts;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MembershipEvent;
import dev.weft.controlplane.Role;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.Snapshot.Standing;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import dev.weft.controlplane.rules.MemberNames;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
    private final InetSocketAddress boundAddress;

    /** The caller's own future, which it may cancel without hiding a failure from {@link #members}. */
    private final CompletableFuture<String> failure;

    private final CompletableFuture<String> planeFailure;

    private EmbeddedMember(NodePlane plane, InetSocketAddress boundAddress, Duration maxWait) {
        this.plane = plane;
        this.boundAddress = boundAddress;
        this.maxWait = maxWait;
        this.planeFailure = plane.failure();
        this.failure = planeFailure.copy();
    }

    /** Whether the folder holds a membership, which {@link #resume} can start. */
    public static boolean exists(Path folder) {
        return Enrolment.exists(folder);
    }

    /**
     * Founds a network, and starts its first member, which owns it. The network is named after that member. A founding
     * whose member never started, as on a taken port, can be repeated with the same folder.
     *
     * @param folder created if it is missing; it must hold no membership
     */
    public static EmbeddedMember found(Path folder, MemberConfig config) {
        config.check();
        if (!exists(folder)) {
            Enrolment.found(folder, config.name(), Ipv4Range.DEFAULT);
        } else if (!Enrolment.isUnstartedFounding(folder)) {
            throw inUse(folder);
        }
        return start(folder, config, MAX_WAIT);
    }

    /**
     * The same for a member without metadata, which the others reach where it listens.
     *
     * @param name 1 to 63 lower-case letters, digits and hyphens
     */
    public static EmbeddedMember found(Path folder, String name, Endpoint address) {
        return found(folder, MemberConfig.of(name, address.toSocketAddress()));
    }

    /**
     * Joins a network, and waits until this member knows all others. A join that could not start or got no answer can
     * be repeated with the same folder and token.
     *
     * @param folder created if it is missing; it must hold no membership
     * @param token from {@link #invite}
     */
    public static EmbeddedMember join(Path folder, MemberConfig config, String token) {
        return join(folder, config, token, MAX_WAIT);
    }

    /** The same for a member without metadata, which the others reach where it listens. */
    public static EmbeddedMember join(Path folder, String name, Endpoint address, String token) {
        return join(folder, MemberConfig.of(name, address.toSocketAddress()), token);
    }

    static EmbeddedMember join(Path folder, MemberConfig config, String token, Duration maxWait) {
        config.check();
        if (!exists(folder)) {
            Enrolment.join(folder, token);
        } else if (!Enrolment.isJoiningWith(folder, Enrolment.read(token).invite())) {
            throw inUse(folder);
        }
        return start(folder, config, maxWait);
    }

    /**
     * Starts the member that the folder holds, after {@link #close} or a crash. No other member has to be running. The
     * name, the addresses and the metadata may differ from those of its last run.
     */
    public static EmbeddedMember resume(Path folder, MemberConfig config) {
        config.check();
        if (!exists(folder)) {
            throw new ControlPlaneException(folder + " holds no membership: found a network, or join one");
        }
        return start(folder, config, MAX_WAIT);
    }

    /** The same for a member without metadata, which the others reach where it listens. */
    public static EmbeddedMember resume(Path folder, String name, Endpoint address) {
        return resume(folder, MemberConfig.of(name, address.toSocketAddress()));
    }

    private static ControlPlaneException inUse(Path folder) {
        return new ControlPlaneException(folder + " holds a membership already: resume it, or use another folder");
    }

    private static EmbeddedMember start(Path folder, MemberConfig config, Duration maxWait) {
        NodePlane plane = NodePlane.open(folder, NodePlaneConfig.of(config.bind()));
        try {
            PublicKey32 key = plane.wireguardPublicKey();
            int port = plane.startWith(bound -> config.facts(key, bound));
            EmbeddedMember member = new EmbeddedMember(
                    plane, new InetSocketAddress(config.bind().getAddress(), port), maxWait);
            Standing standing = member.awaitAnnounced(config.facts(key, port));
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

    private Standing awaitAnnounced(LocalFacts facts) {
        CompletableFuture<Standing> settled = new CompletableFuture<>();
        ControlPlane.Subscription subscription = plane.subscribe((snapshot, events) -> {
            if (isSettled(snapshot, facts)) {
                settled.complete(snapshot.standing());
            }
        });
        try (subscription) {
            await(CompletableFuture.anyOf(settled, planeFailure));
        }
        requireWorking();
        return settled.join();
    }

    /** A node announces itself a moment after its start, and is missing from {@link #members} until then. */
    private static boolean isSettled(Snapshot snapshot, LocalFacts facts) {
        if (snapshot.standing() != Standing.MEMBER) {
            return snapshot.standing() != Standing.JOINING;
        }
        return snapshot.view()
                .member(snapshot.self())
                .filter(self -> self.status().isUndoubted() && factsOf(self).equals(facts))
                .isPresent();
    }

    private static LocalFacts factsOf(Member member) {
        return new LocalFacts(
                member.name(), member.wireguardKey(), member.endpoints(), member.controlEndpoints(), member.services());
    }

    private void requireWorking() {
        if (planeFailure.isDone()) {
            throw new ControlPlaneException(
                    "this member has stopped (" + planeFailure.join() + "): close it, and resume it from its folder");
        }
    }

    /** Where this member listens, with the port that the system chose for port 0. */
    public InetSocketAddress boundAddress() {
        return boundAddress;
    }

    /** This member as it has announced itself. Its {@link Member#controlEndpoints} hold the advertised address. */
    public Member self() {
        requireWorking();
        Snapshot snapshot = plane.snapshot();
        return snapshot.view()
                .member(snapshot.self())
                .orElseThrow(() -> new ControlPlaneException(
                        "this member was revoked: join with a new invite and another folder"));
    }

    /**
     * Replaces this member's {@link Member#metadata}, and waits until that is stored. Watchers everywhere then get
     * {@code UPDATED}. Each change is a signed entry that all members store, so this suits what changes rarely.
     *
     * @param metadata within the limits of {@link MemberConfig#withMetadata}
     */
    public synchronized void setMetadata(Map<String, String> metadata) {
        LocalFacts facts = MemberConfig.withMetadata(factsOf(self()), metadata);
        await(plane.announce(facts));
        // A member that has written too much lately announces later.
        if (awaitAnnounced(facts) != Standing.MEMBER) {
            throw new ControlPlaneException("this member has left or was revoked, so nobody sees its metadata");
        }
    }

    /**
     * Issues an invite. The founder may do so, and whoever joined with an invite for an admin.
     *
     * @return the token for {@link #join}, which is a secret
     */
    public String invite(InviteRequest request) {
        return await(plane.invite(request));
    }

    /**
     * The members as this one sees them now: itself too, and also the dead, but not those that are gone for good. After
     * {@link #close}, they are those that it saw last.
     *
     * @throws ControlPlaneException after a {@link #failure}, since nobody checks any more who is alive
     */
    public List<Member> members() {
        requireWorking();
        return NamedEvents.current(plane.snapshot().view());
    }

    /**
     * Tells the watcher of each of the {@link #members} ({@code JOINED}, or {@code DEAD} for a dead one), and then of
     * every change. A newcomer is reported once its name is known.
     *
     * @param watcher called on the protocol's thread, so it must return at once and hand other work to another thread.
     *     What it throws is logged, and the calls go on; only an {@link OutOfMemoryError} is a {@link #failure}
     * @return closing it ends the calls
     */
    public ControlPlane.Subscription watch(Consumer<MembershipEvent> watcher) {
        return plane.subscribe(new NamedEvents(watcher));
    }

    /** Completes with the reason if this member cannot go on. Its watchers hear nothing from then on. */
    public CompletableFuture<String> failure() {
        return failure;
    }

    /** The whole contract, for revoking a member, announcing services or reading the signed ledger. */
    public ControlPlane controlPlane() {
        return plane;
    }

    /**
     * Leaves the network for good, tells the members that can be reached, and closes. The folder is of no more use.
     *
     * @throws ControlPlaneException if other members remain, and this is the last living one that may invite. It goes
     *     on running then. {@code controlPlane().leave()} leaves even so
     */
    public void leave() {
        requireAnotherInviter(plane.snapshot());
        await(plane.leave());
        close();
    }

    private static void requireAnotherInviter(Snapshot snapshot) {
        View view = snapshot.view();
        List<Member> current =
                view.members().stream().filter(MemberNames::isCurrent).toList();
        List<NodeId> inviters = current.stream()
                .filter(member -> view.owners().roleOf(member) != Role.MEMBER)
                .filter(member -> member.status().isPresent() || member.id().equals(snapshot.self()))
                .map(Member::id)
                .toList();
        if (current.size() > 1 && inviters.equals(List.of(snapshot.self()))) {
            throw new ControlPlaneException("nobody could invite any more, since no other living member may. First "
                    + (view.owners().contains(snapshot.self())
                            ? "hand over with controlPlane().governance().setRole(id, Role.OWNER)"
                            : "let a member join with an invite for an admin")
                    + ", or let the others leave. close() stops without leaving, and controlPlane().leave() leaves"
                    + " even so");
        }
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
