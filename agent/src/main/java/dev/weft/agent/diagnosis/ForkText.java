package dev.weft.agent.diagnosis;

import dev.weft.agent.finding.Code;
import dev.weft.agent.finding.Finding;
import dev.weft.agent.finding.Remedies;
import dev.weft.controlplane.Fork;
import dev.weft.controlplane.Member;
import dev.weft.controlplane.MemberStatus;
import dev.weft.controlplane.Snapshot;
import dev.weft.controlplane.feed.EntryRef;
import dev.weft.controlplane.identity.NodeId;
import dev.weft.controlplane.ledger.event.AcceptedForks;
import dev.weft.controlplane.rules.MemberNames;
import dev.weft.program.command.Remedy;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** Explains a fork to the user, and what to do about it. */
final class ForkText {
    private ForkText() {}

    static Finding found(Fork fork, Member member, Snapshot snapshot) {
        return Code.FORK
                .found(member, of(fork, member, member.id().equals(snapshot.self())))
                .mendedBy(remedy(member, snapshot));
    }

    private static String of(Fork fork, Member member, boolean isSelf) {
        String name = member.name();
        long entry = fork.sequence();
        boolean isRevoked = member.status() == MemberStatus.REVOKED;
        // Its own forks have put it out, rather than a revocation.
        boolean isForkedOut = member.cause().equals(new EntryRef(member.id(), 1));
        List<String> times = fork.times().stream().map(Instant::toString).toList();
        String what = (isSelf ? "this machine" : name) + " signed " + (times.size() == 2 ? "two" : times.size())
                + " entries number " + entry + " (" + String.join(", ", times)
                + "): its state was cloned or restored from an old backup.";
        if (isRevoked && isForkedOut && isSelf) {
            // The others may have refused the last fork, and the finding about its membership has the remedy.
            return what;
        } else if (isRevoked) {
            return what
                    + (isForkedOut
                            ? " Its history has forked too often, so it is out, and so is every machine that joined through it."
                                    + " If it was an owner, 'weft recover " + name + " --cut " + (entry - 1)
                                    + "' brings the others back; otherwise they need new invites."
                            : " It is revoked, so there is nothing to do.");
        }
        String advice =
                " If only one machine runs with its keys, there is nothing to do. If a copy runs too, run 'weft join --new-identity' there, with a new invite. If its keys were stolen: ";
        return what
                + advice
                + "let an admin who invited it run 'weft revoke " + name
                + "', and let the machine join again";
    }

    /** There is none while a copy is known to run. */
    private static Remedy remedy(Member member, Snapshot snapshot) {
        if (!MemberNames.isCurrent(member) || CloneWatch.runsTwice(member)) {
            return Remedy.PERSON;
        }
        List<NodeId> owners = snapshot.view().owners().bySeniority();
        return owners.stream()
                .filter(owner -> AcceptedForks.isIndependent(owner, member.id(), owners))
                .flatMap(owner -> snapshot.view().member(owner).stream())
                .max(Comparator.comparing((Member owner) -> owner.id().equals(snapshot.self()))
                        .thenComparing(owner -> owner.status().isPresent()))
                .map(owner -> Remedy.on(
                        Remedies.where(owner, snapshot),
                        "If you have restored it, to end this note",
                        "weft accept-fork " + Names.argument(member, snapshot.view())))
                .orElse(Remedy.PERSON);
    }
}
