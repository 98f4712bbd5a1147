package dev.weft.controlplane.planes;

import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Observation;
import dev.weft.controlplane.encoding.MalformedException;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.time.Loops;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets members from a signed file, which can be copied here by any means. There is no failure detection, so all other
 * members are {@link MemberStatus#UNKNOWN}. A newer file is picked up automatically.
 */
final class StaticPlane extends LedPlane {
    static final long POLL_INTERVAL_SECONDS = 2;

    private static final Logger LOG = LoggerFactory.getLogger(StaticPlane.class);

    private final Loops.Loop loop = Loops.ofProcess().open("members-file");
    private final Path file;
    private final ScheduledExecutorService worker;
    private volatile @Nullable Future<?> polling;
    private volatile MembersFileReader.Stamp stamp = MembersFileReader.Stamp.NONE;
    private volatile Freshness freshness = Freshness.NONE;

    StaticPlane(NodePlane node, Path file, ScheduledExecutorService worker) {
        super(node);
        this.file = file;
        this.worker = worker;
    }

    /**
     * Reads a members file for this network.
     *
     * @throws ControlPlaneException when it is unreadable, damaged, or from another network
     */
    static MembersFile read(Path file, NetworkId network) {
        MembersFile members;
        try {
            members = MembersFile.parse(MembersFileReader.read(file, MembersFile.MAX_BYTES), new BouncyCastleCrypto());
        } catch (MalformedException e) {
            throw new ControlPlaneException(
                    file + " is not a complete members file: " + e.getMessage()
                            + ". Write one with 'weft export' and copy it again",
                    e);
        }
        if (!members.network().equals(network)) {
            throw new ControlPlaneException(file + " belongs to another network, " + members.network()
                    + "; this machine is in " + network + ". Export it on a member of this one");
        }
        return members;
    }

    @Override
    Observation judge(Member member, Observation byLedger) {
        return Observation.of(member.withStatus(MemberStatus.UNKNOWN));
    }

    @Override
    Freshness freshness() {
        return freshness;
    }

    @Override
    CompletableFuture<Void> begin(Runnable judgeAgain) {
        polling = worker.scheduleWithFixedDelay(
                () -> loop.run(this::poll), POLL_INTERVAL_SECONDS, POLL_INTERVAL_SECONDS, TimeUnit.SECONDS);
        return load();
    }

    private void poll() {
        if (!MembersFileReader.stamp(file).equals(stamp)) {
            load().exceptionally(failure -> null);
        }
    }

    /** A bad file does not affect the members that are already known. */
    private CompletableFuture<Void> load() {
        MembersFileReader.Stamp seen = MembersFileReader.stamp(file);
        MembersFile members;
        try {
            members = read(file, node.snapshot().view().network());
        } catch (ControlPlaneException e) {
            stamp = seen;
            freshness = new Freshness(freshness.asOf(), String.valueOf(e.getMessage()));
            LOG.atWarn()
                    .setMessage("members-file.refused")
                    .addKeyValue("reason", e.getMessage())
                    .log();
            return CompletableFuture.failedFuture(e);
        }
        stamp = seen;
        return node.take(members.entries())
                .thenCompose(left -> node.tookAll().thenApply(_ -> left))
                .thenAccept(left -> {
                    long refused = left.values().stream()
                            .filter(verdict -> !verdict.isHarmless() && !verdict.isOverruled())
                            .count();
                    freshness = new Freshness(
                            members.exportedAt(),
                            refused == 0
                                    ? ""
                                    : file + " holds " + refused + " entries that do not count: the log names them");
                    LOG.atInfo()
                            .setMessage("members-file.read")
                            .addKeyValue("file", file)
                            .addKeyValue("exportedAt", members.exportedAt())
                            .addKeyValue("entries", members.entries().size())
                            .log();
                })
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        stamp = MembersFileReader.Stamp.NONE;
                        freshness = new Freshness(
                                freshness.asOf(), "the entries of " + file + " could not be taken; trying again");
                    }
                });
    }

    @Override
    void close() {
        loop.close();
        Future<?> begun = polling;
        if (begun != null) {
            begun.cancel(false);
        }
    }
}
