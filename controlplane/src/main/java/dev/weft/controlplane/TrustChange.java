package dev.weft.controlplane;

import dev.weft.controlplane.feed.Entry;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.identity.PublicKey32;
import dev.weft.controlplane.identity.RecoveryPhrase;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A change of who belongs to the network, or of who may decide. {@link Governance#preview} shows its outcome. */
public sealed interface TrustChange {
    /**
     * Revokes a member.
     *
     * @param cut the number of its last entry that counts; if empty, the last one known here
     * @param restored those of the {@link ControlPlane#readmissions} that may return
     */
    record Revoke(NodeId member, OptionalLong cut, Readmissions restored) implements TrustChange {
        /** Everything that the member has signed so far counts. */
        public Revoke(NodeId member) {
            this(member, OptionalLong.empty(), Readmissions.NONE);
        }
    }

    /** Revokes a member, so that another machine can take its place. */
    record Replace(Revoke revocation) implements TrustChange {}

    /** Promotes or demotes a member. */
    record SetRole(NodeId member, Role role) implements TrustChange {}

    /** See {@link Governance#state}. */
    record State<T>(Topic<T> topic, String key, @Nullable T value) implements TrustChange {}

    /**
     * See {@link ControlPlane#signRules}.
     *
     * @param onlyOwn whether an owner's rules bind only it and those who joined through it
     * @param seen unless null, signing fails if it would replace rules other than these
     */
    record SignRules(
            String text,
            long trialMillis,
            boolean onlyOwn,
            @Nullable List<SignedRules> seen) implements TrustChange {
        /** Replaces whichever rules there are. */
        public SignRules(String text, long trialMillis, boolean onlyOwn) {
            this(text, trialMillis, onlyOwn, null);
        }
    }

    /** See {@link ControlPlane#withdrawInvite}. */
    record Withdraw(String invite) implements TrustChange {}

    /**
     * Withdraws the invites of a member that are still open after the changes before this one.
     *
     * @param except the names of those that stay open
     */
    record WithdrawAll(NodeId issuer, Set<String> except) implements TrustChange {}

    /** Ends the rights of the key of an admin or an owner that has left. */
    record Retire(NodeId member) implements TrustChange {}

    /** Shuts out the newcomers that owners give this tag without knowing that its holders were removed. */
    record BanTag(String tag) implements TrustChange {}

    /**
     * Issues an invite, as the last change of a {@link Governance#decide decision}. A preview does not hold it, because
     * its key is made when it is signed.
     *
     * @param owner whether the machine that joins becomes an owner
     * @param replaces the member whose place it takes, after a {@link Replace}
     */
    record Issue(
            InviteRequest request, boolean owner, @Nullable NodeId replaces) implements TrustChange {
        /** The role of those who join with it. */
        public Role role() {
            return owner ? Role.OWNER : request.admin() ? Role.ADMIN : Role.MEMBER;
        }

        /** Whether it makes neither an owner nor a successor. */
        public boolean isPlain() {
            return !owner && replaces == null;
        }
    }

    /**
     * Notes in the ledger that a {@link Governance#decide decision} came from the console on a member or a guest.
     *
     * @param earlier entries that this node has already signed for that device, and that are noted as well
     */
    record FromDevice(NodeId device, String name, List<Entry> earlier) implements TrustChange {}

    /** Gives a network that has no recovery key this one. Only its founder can. */
    record SetRecoveryKey(PublicKey32 key) implements TrustChange {}

    /** This machine leaves. */
    record Leave() implements TrustChange {}

    /**
     * Revokes machines with the recovery key, and makes this one the most senior owner. Works on a revoked machine too.
     */
    record Recover(RecoveryPhrase phrase, List<Governance.Loss> losses) implements TrustChange {}
}
