package dev.weft.agent.cli.command;

import dev.weft.agent.config.AgentConfig;
import dev.weft.agent.daemon.AgentPaths;
import dev.weft.agent.instance.FolderOwner;
import dev.weft.agent.plane.InvitedPlane;
import dev.weft.agent.rendezvous.StoredTicket;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.View;
import dev.weft.controlplane.identity.BouncyCastleCrypto;
import dev.weft.controlplane.identity.IdentityKeys;
import dev.weft.controlplane.identity.Ipv4Range;
import dev.weft.controlplane.identity.Ipv6Range;
import dev.weft.controlplane.identity.NetworkId;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.RecoveryPhrase;
import dev.weft.controlplane.invite.BootstrapNode;
import dev.weft.controlplane.invite.InviteToken;
import dev.weft.controlplane.nodeplane.Enrolment;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.nodeplane.NodePlaneConfig;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Founds or joins a network, using only the state folder. */
public final class Setup {
    private Setup() {}

    public static boolean exists(Path stateFolder) {
        return Enrolment.exists(stateFolder);
    }

    public static Enrolled found(
            AgentPaths paths,
            String networkName,
            Ipv4Range range,
            RecoveryPhrase recovery,
            @Nullable List<BootstrapNode> bootstrap) {
        Enrolment.found(paths.stateFolder(), networkName, range, recovery, bootstrap);
        return describe(paths);
    }

    /** Reads back only the keys: a newcomer's ledger knows nothing more yet, and opening it would delay the agent. */
    public static Enrolled join(AgentPaths paths, String token) {
        NetworkId network = InvitedPlane.join(paths.stateFolder(), token);
        StoredTicket.keep(paths.stateFolder(), Enrolment.read(token));
        NodeId self = NodeId.of(new BouncyCastleCrypto()
                .signingPublicKey(IdentityKeys.load(paths.stateFolder()).signing()));
        paths.keepOwner(FolderOwner.find());
        return new Enrolled(
                network.toString(),
                null,
                self.toString(),
                null,
                new Ipv6Range(network).addressOf(self).getHostAddress());
    }

    /** Takes the members' addresses from a token of this machine's own network, also while its agent runs. */
    public static Enrolled learnContacts(AgentPaths paths, String token) {
        InviteToken read = Enrolment.read(token);
        Enrolment.learnContacts(paths.stateFolder(), read);
        StoredTicket.keep(paths.stateFolder(), read);
        paths.keepOwner(FolderOwner.find());
        return FormerMembership.ask(paths)
                .map(status -> new Enrolled(
                        status.network().id(),
                        status.network().name().isEmpty()
                                ? null
                                : status.network().name(),
                        status.node().id(),
                        status.node().meshIp4(),
                        Objects.requireNonNullElseGet(
                                status.node().meshIp6(),
                                () -> new Ipv6Range(
                                                NetworkId.parse(status.network().id()))
                                        .addressOf(NodeId.parse(status.node().id()))
                                        .getHostAddress())))
                .orElseGet(() -> describe(paths));
    }

    /** The snapshot from the agent's last run. Needs exclusive access to the state folder. */
    public static Snapshot lastKnown(AgentPaths paths, AgentConfig config) {
        return lastKnown(paths, config.controlPort());
    }

    static Snapshot lastKnown(AgentPaths paths) {
        return lastKnown(paths, NodePlaneConfig.DEFAULT_PORT);
    }

    private static Snapshot lastKnown(AgentPaths paths, int controlPort) {
        try (NodePlane plane =
                NodePlane.open(paths.stateFolder(), NodePlaneConfig.of(new InetSocketAddress(controlPort)))) {
            return plane.snapshot();
        } finally {
            paths.keepOwner(FolderOwner.find());
        }
    }

    /** Reads back what was written, so that what is printed is what the agent will see. */
    private static Enrolled describe(AgentPaths paths) {
        Snapshot snapshot = lastKnown(paths);
        View view = snapshot.view();
        boolean known = snapshot.standing() == Snapshot.Standing.MEMBER;
        Inet4Address meshIp4 =
                known ? view.member(snapshot.self()).map(self -> self.meshIp4()).orElse(null) : null;
        return new Enrolled(
                view.network().toString(),
                known ? view.networkName() : null,
                snapshot.self().toString(),
                meshIp4 == null ? null : meshIp4.getHostAddress(),
                view.member(snapshot.self())
                        .map(Member::meshIp6)
                        .orElse(view.ipv6Range().addressOf(snapshot.self()))
                        .getHostAddress());
    }
}
