package dev.weft.agent.reconcile;

import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.identity.PublicKey32;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A new key that is already in the key file. The interface switches to it once it appears in the membership. */
final class NextKey {
    private volatile @Nullable PublicKey32 key;

    void use(PublicKey32 next) {
        key = next;
    }

    /** Returns the key once, as soon as the view shows it as this member's key. */
    Optional<PublicKey32> take(Snapshot snapshot) {
        PublicKey32 next = key;
        boolean isAnnounced = next != null
                && snapshot.view()
                        .member(snapshot.self())
                        .filter(own -> own.wireguardKey().equals(next))
                        .isPresent();
        if (!isAnnounced) {
            return Optional.empty();
        }
        key = null;
        return Optional.ofNullable(next);
    }
}
