package dev.weft.agent.path;

import dev.weft.controlplane.Endpoint;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Service;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.invite.Contact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells a user what was tried to reach a peer directly, what came of it, and what happens next. */
final class PathAccount {
    private PathAccount() {}

    /** Whole sentences; none for a tunnel that is direct and answers. */
    static List<String> of(PeerPath path, Punching punching) {
        Peer peer = path.peer();
        return switch (path.state()) {
            case IDLE ->
                List.of(
                        peer.isOnDemand()
                                ? "Nothing is tried until a program sends something."
                                : "It is still joining, and will begin the handshake itself.");
            case DORMANT ->
                List.of(
                        "Its tunnel has stopped answering.",
                        "Next: a new handshake, as soon as a program sends something or its agent is back.");
            case UP, MOVING ->
                peer.isAt(peer.now()::isDetour)
                        ? search(
                                path,
                                punching,
                                peer.isDead()
                                        ? "a direct path is tried again when its agent is back"
                                        : "a direct path is tried again within " + Detours.KNOCK_MILLIS / 1_000 + " s")
                        : List.of();
            case SILENT -> search(path, punching, "programs fail at once until it is heard again");
            case SEARCHING -> search(path, punching, "its endpoints are tried in turn" + relay(path));
        };
    }

    private static List<String> search(PeerPath path, Punching punching, String next) {
        Peer peer = path.peer();
        List<String> sentences = new ArrayList<>();
        peer.directEndpoints()
                .forEach(endpoint -> sentences.add(endpoint + " " + outcome(endpoint, path, punching) + "."));
        cause(peer).ifPresent(sentences::add);
        sentences.add("Next: " + next + ".");
        return sentences;
    }

    private static String outcome(Endpoint endpoint, PeerPath path, Punching punching) {
        if (!path.peer().hasRouteTo(endpoint)) {
            return "cannot be tried, since this machine has no route there";
        } else if (path.peer().shuns(endpoint)) {
            return "lies in another VPN of this machine, and is only the last resort";
        } else if (punching.holdsBack(endpoint)) {
            return "is left alone for up to " + PunchSchedule.PAUSE_SECONDS + " s, so that both routers can open";
        } else if (!path.hasTried(endpoint)) {
            return "has not been tried yet";
        }
        return Contact.isPrivate(endpoint)
                ? "has not answered, and can only from within its own network"
                : "has not answered";
    }

    private static Optional<String> cause(Peer peer) {
        List<Endpoint> sightings = peer.now().snapshot().reach().sightings();
        if (peer.own().isOverTcp()) {
            return Optional.of("UDP does not get out of this machine's network.");
        } else if (!peer.present().hasHandshake() && peer.present().receivedBytes() > 0) {
            return Optional.of(
                    "Its handshakes arrive here, but none is completed, so the answers seem to be lost on their way there.");
        } else if (peer.directEndpoints().stream().allMatch(Contact::isPrivate)) {
            return Optional.of("It announces no public address.");
        } else if (peer.isDead() || !Punching.isBehindNat(peer.member()) || sightings.isEmpty()) {
            return Optional.empty();
        }
        boolean isSymmetric = sightings.stream().distinct().count()
                > sightings.stream().map(Endpoint::address).distinct().count();
        return Optional.of(
                isSymmetric
                        ? "This machine is seen at a different port by each peer, so a direct path needs a port forward at one end."
                        : "Both machines seem to be behind NATs; a port forward at one end would give a direct path.");
    }

    private static String relay(PeerPath path) {
        Peer peer = path.peer();
        Snapshot snapshot = peer.now().snapshot();
        Optional<Member> chosen = Optional.ofNullable(
                        snapshot.reach().relays().get(peer.member().id()))
                .flatMap(snapshot.view()::member);
        if (chosen.isPresent()) {
            return ", and " + chosen.get().name() + " has offered to relay";
        }
        boolean hasRelay = snapshot.view().members().stream()
                .anyMatch(member -> member.status().isPresent()
                        && !List.of(snapshot.self(), peer.member().id()).contains(member.id())
                        && StandingTunnels.offers(member, Service.RELAY));
        return !hasRelay
                ? "; no other member offers a relay"
                : path.isUnreached()
                        ? "; no relay has confirmed a tunnel to both machines"
                        : ", and a relay is asked within seconds";
    }
}
