package dev.weft.agent.daemon;

import dev.weft.agent.announcement.OwnAnnouncement;
import dev.weft.agent.http.json.RotationJson;
import dev.weft.agent.routing.Statements;
import dev.weft.controlplane.ControlPlaneException;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.FirstKey;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.nodeplane.NodePlane;
import dev.weft.controlplane.surroundings.Surroundings;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the interface another key.
 *
 * <pre>
 *   what happens, in this order          killed right after it, and started again
 *   the key file holds the new key       interface and announcement follow the file
 *   the entry is stored, then sent       the interface follows the file
 *   the interface takes the new key      nothing is left to do
 * </pre>
 *
 * <p>Where the entry cannot be stored, the old key goes back into the file, and nobody has heard of the new one.
 */
final class KeyRotation {
    private static final Logger LOG = LoggerFactory.getLogger(KeyRotation.class);

    private final AgentDaemon.Parts parts;
    private final OwnAnnouncement announcement;
    private final FirstKey first;

    KeyRotation(AgentDaemon.Parts parts, OwnAnnouncement announcement) {
        this.parts = parts;
        this.announcement = announcement;
        PublicKey32 used = parts.facts().key();
        this.first =
                new FirstKey(used, announcedIn(parts.controlPlane().snapshot()).orElse(used));
    }

    private static Optional<PublicKey32> announcedIn(Snapshot snapshot) {
        return snapshot.view().member(snapshot.self()).map(Member::wireguardKey);
    }

    /** A machine that was restored from a backup lacks a newer key, so only a fresh one can replace a retired one. */
    void replaceIfRetired() {
        Snapshot snapshot = parts.controlPlane().snapshot();
        if (snapshot.standing() == Snapshot.Standing.MEMBER
                && announcedIn(snapshot)
                        .filter(announced -> first.isRetired(parts.facts().key(), announced))
                        .isPresent()) {
            try {
                rotate();
            } catch (RuntimeException e) {
                LOG.warn("cannot replace the retired key that the backup held", e);
            }
        }
    }

    /** Returns when the entry that announces the new key is stored. */
    RotationJson rotate() {
        Snapshot.Standing standing = parts.controlPlane().snapshot().standing();
        if (standing != Snapshot.Standing.MEMBER) {
            throw new ControlPlaneException("this machine is not a member (but " + standing.word()
                    + "), so nobody would accept a new key from it");
        }
        NodePlane.KeyChange change = parts.keys().get();
        use(change.after());
        try {
            return report(change, Statements.await(announcement.announceFacts(), Surroundings.FOREVER));
        } catch (RuntimeException e) {
            // No peer has seen the new key.
            use(change.before());
            change.undo().run();
            // The control plane would otherwise announce it once it can store again.
            var _ = announcement.announceFacts();
            throw e;
        }
    }

    private static RotationJson report(NodePlane.KeyChange change, Snapshot snapshot) {
        String cause = snapshot.view()
                .member(snapshot.self())
                .map(own -> own.cause().shortText())
                .orElse("");
        LOG.atInfo()
                .addKeyValue("cause", cause)
                .addKeyValue("key", change.after())
                .addKeyValue("before", change.before())
                .log("key.rotated");
        return new RotationJson(change.after().toString(), change.before().toString());
    }

    private void use(PublicKey32 key) {
        parts.facts().useKey(key);
        parts.reconciler().settings().useKey(key);
    }
}
