package dev.weft.controlplane.nodeplane;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.Crypto;
import dev.weft.controlplane.identity.Invite;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.Ledger;
import dev.weft.controlplane.ledger.Verdict;
import dev.weft.controlplane.ledger.event.Event.Admission;
import dev.weft.controlplane.ledger.event.EventCodec;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Loads stored entries, in any order, into an empty ledger. */
public final class StoredEntries {
    /**
     * An entry that should not have been stored.
     *
     * @param verdict what is wrong with it; early when what it builds on is missing
     */
    public record Misfit(Entry entry, Verdict verdict) {}

    private StoredEntries() {}

    /**
     * Fills the ledger. Entries overruled by a revocation may be left out, along with all that build on them; sync
     * fetches them if they ever count again.
     *
     * @return the first entry that does not fit; empty if all do
     */
    public static Optional<Misfit> fill(Ledger ledger, List<Entry> entries) {
        List<Misfit> left = new ArrayList<>();
        ledger.load(entries).forEach((entry, verdict) -> left.add(new Misfit(entry, verdict)));
        var _ = ledger.takeProofs().isEmpty();
        return misfit(left);
    }

    /** Verifies the signatures that {@link #fill} takes on trust: the author's, and those inside an admission. */
    static boolean isGenuine(Entry entry, Crypto crypto) {
        if (!entry.verify(crypto)) {
            return false;
        } else if (EventCodec.decode(entry) instanceof Admission admission) {
            Invite invite = admission.invite();
            byte[] proven = invite.admissionBytes(entry.authorKey(), admission.controlKey(), admission.wireguardKey());
            return invite.hasValidSignature(crypto) && crypto.verify(invite.inviteKey(), proven, admission.proof());
        }
        return true;
    }

    private static Optional<Misfit> misfit(List<Misfit> left) {
        Set<NodeId> overruled = new HashSet<>();
        int before;
        do {
            before = overruled.size();
            left.stream()
                    .filter(each ->
                            each.verdict().isOverruled() || wasDemoted(each) || isInvitedBy(overruled, each.entry()))
                    .forEach(each -> overruled.add(each.entry().author()));
        } while (overruled.size() > before);
        return left.stream()
                .filter(each -> each.verdict() != Verdict.LET_GO)
                .filter(each -> !overruled.contains(each.entry().author()))
                .findFirst();
    }

    /** The admission was valid when it was stored, so its inviter has lost its role since. */
    private static boolean wasDemoted(Misfit misfit) {
        return misfit.verdict() == Verdict.INVITER_NOT_ADMIN;
    }

    private static boolean isInvitedBy(Set<NodeId> inviters, Entry entry) {
        return EventCodec.decode(entry) instanceof Admission admission
                && inviters.contains(admission.invite().inviterId());
    }
}
