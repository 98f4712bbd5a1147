package dev.weft.controlplane;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a ledger says about an invite that its issuer has published.
 *
 * @param entry the earliest that publishes it
 * @param issuedAt by the issuer's clock
 * @param joined the members that joined with it, unless they have been forgotten, ordered by id
 * @param makesOwner whether the machine that joins becomes an owner
 * @param replaces the member whose place that machine takes; null for none
 */
public record IssuedInvite(
        Entry entry,
        Instant issuedAt,
        List<NodeId> joined,
        boolean hasRight,
        boolean isWithdrawn,
        boolean isUsedUp,
        boolean makesOwner,
        @Nullable NodeId replaces) {}
