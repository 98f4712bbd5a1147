package dev.weft.agent.reconcile;

import dev.weft.agent.kernel.DesiredPeer;
import dev.weft.agent.kernel.Step;
import dev.weft.agent.os.LineFile;
import dev.weft.agent.os.MachineException;
import dev.weft.agent.wireguard.PeerState;
import dev.weft.controlplane.identity.KeyFileException;
import dev.weft.controlplane.identity.PublicKey32;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a device connect again after its clock was set back. WireGuard ignores its handshakes as replays, and counts
 * nothing, so the peer of every guest is made anew once its session is over. That also erases the time of its latest
 * handshake, which is therefore kept in the state folder.
 */
final class GuestSessions {
    static final String FILE = "guest-handshakes";

    /** A handshake that is under way has ended by then. */
    private static final long QUIET_SECONDS = 2;

    private static final Logger LOG = LoggerFactory.getLogger(GuestSessions.class);

    private record Heard(long bytes, long seconds) {}

    private final LineFile file;
    private final Map<PublicKey32, Heard> heard = new HashMap<>();
    private volatile Map<PublicKey32, Long> erased = Map.of();
    private boolean isDamaged;

    GuestSessions(Path stateFolder) {
        file = new LineFile(stateFolder.resolve(FILE), "weft guest handshakes 1");
        Map<PublicKey32, Long> saved = new HashMap<>();
        try {
            file.read("Delete it", line -> {
                String[] words = line.split(" ", 2);
                saved.put(PublicKey32.parse(words[0]), Long.parseLong(words[words.length - 1]));
            });
            erased = saved;
        } catch (MachineException | KeyFileException e) {
            isDamaged = true;
            LOG.warn("the guests' earlier handshakes are unknown: {}", e.getMessage());
        }
    }

    /** The steps that make peers anew, with the addresses that they have. */
    List<Step> renewals(Map<PublicKey32, PeerState> peers, long nowSeconds) {
        heard.keySet().retainAll(peers.keySet());
        Map<PublicKey32, Long> times = new TreeMap<>();
        List<Step> steps = new ArrayList<>();
        peers.forEach((key, peer) -> {
            Heard last = heard.merge(
                    key,
                    new Heard(peer.receivedBytes(), nowSeconds),
                    (before, now) -> before.bytes == now.bytes ? before : now);
            if (!peer.hasSession(nowSeconds)) {
                Optional.of(remembering(peer))
                        .filter(PeerState::hasHandshake)
                        .ifPresent(known -> times.put(key, known.latestHandshakeSeconds()));
                if (last.bytes > 0 && nowSeconds - last.seconds >= QUIET_SECONDS) {
                    heard.remove(key);
                    steps.add(new Step.RemovePeer(key, ""));
                    steps.add(new Step.AddPeer(
                            new DesiredPeer(key, "", peer.allowedIps(), List.of(), 0), peer.endpoint()));
                }
            }
        });
        if (!times.equals(erased) && !isDamaged) {
            file.write(times.entrySet().stream()
                    .map(time -> time.getKey() + " " + time.getValue())
                    .toList());
        }
        erased = times;
        return steps;
    }

    /** The peer with the handshake that it had before it was made anew, unless it has had another. For any thread. */
    PeerState remembering(PeerState peer) {
        return peer.hasHandshake() ? peer : peer.withLatestHandshake(erased.getOrDefault(peer.key(), 0L));
    }
}
