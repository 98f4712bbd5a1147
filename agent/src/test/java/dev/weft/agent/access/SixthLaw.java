package dev.weft.agent.access;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says from the commands' own reports whether somebody may have an access: only if a command showed that gain, and
 * after each reported loss only if one did whose signer knew of the loss. A signer counts until a command reports that
 * it has lost its role. What it has taken away stays so even then, unless it was stolen. Nothing here knows how the
 * agents decide.
 */
final class SixthLaw {
    final List<Decision> heard;
    final List<Decision> trusted;
    private final Instant from;
    private final Instant until;

    /**
     * @param heard what the machine that enforces the access has heard of
     * @param from when the probes began
     * @param until when they ended
     */
    SixthLaw(Collection<Decision> heard, Instant from, Instant until) {
        this.heard = heard.stream()
                .sorted(Comparator.comparingInt(decision -> decision.number))
                .toList();
        this.trusted = this.heard.stream().filter(this::isTrusted).toList();
        this.from = from;
        this.until = until;
    }

    private boolean isTrusted(Decision decision) {
        if (heard.stream().anyMatch(later -> later.undoes.contains(decision))) {
            return false;
        }
        Access role = Access.role(decision.signer, decision.needs);
        // The walk lets no doubtful signer take an owner's role, so such a loss always stands.
        return decision.losses.contains(role)
                || heard.stream()
                        .filter(removal -> removal.losses.contains(role))
                        .allMatch(removal -> spares(removal, decision)
                                || decision.knew.stream()
                                        .anyMatch(later -> later.gains.contains(role) && later.knew.contains(removal)));
    }

    /** Losing a machine is not a theft. A trial ends with its signer's role, and what it has reopened is not closed. */
    private boolean isKept(Decision loss, Access access) {
        Access role = Access.role(loss.signer, loss.needs);
        return !loss.isByThief
                && !loss.isByGhost
                && loss.earliestEnd == null
                && heard.stream()
                        .noneMatch(other -> other.undoes.contains(loss)
                                || (other.endsTheft && other.losses.contains(role))
                                || (other.signer.equals(loss.signer)
                                        && other.knew.contains(loss)
                                        && other.gains.contains(access)));
    }

    private static boolean spares(Decision removal, Decision decision) {
        if (removal.signer.equals(decision.signer)) {
            // A machine that leaves does not disown its past, even if it was restored and has forgotten that.
            return decision.number < removal.number;
        }
        return removal.knew.contains(decision) && !(removal.endsTheft && decision.isByThief);
    }

    private boolean isLasting(Decision decision) {
        return decision.earliestEnd == null || trusted.stream().anyMatch(later -> decision.equals(later.keeps));
    }

    boolean closes(Decision decision) {
        return isLasting(decision) || (decision.earliestEnd != null && until.isBefore(decision.earliestEnd));
    }

    /** Rules that are signed during a trial are compared with it, so what it opens may stay without another word. */
    boolean opens(Decision decision) {
        Instant end = decision.latestEnd;
        return end == null
                || from.isBefore(end)
                || trusted.stream()
                        .anyMatch(later -> later.signsRules
                                && !later.equals(decision)
                                && later.knew.contains(decision)
                                && later.time.isBefore(end));
    }

    private Stream<Decision> gains(Access access) {
        return trusted.stream()
                .filter(decision ->
                        (decision.gains.contains(access) || wasForestalled(decision, access)) && opens(decision));
    }

    /** An owner has asked for it, and could not be shown the gain, because a thief had opened the same before. */
    private boolean wasForestalled(Decision decision, Access access) {
        return decision.repeats.contains(access)
                && heard.stream()
                        .anyMatch(other -> decision.knew.contains(other)
                                && other.gains.contains(access)
                                && !trusted.contains(other));
    }

    private Stream<Decision> standingLosses(Access access) {
        return heard.stream()
                .filter(loss -> loss.losses.contains(access)
                        && closes(loss)
                        && (trusted.contains(loss) || isKept(loss, access)))
                .filter(loss -> gains(access).noneMatch(gain -> gain.knew.contains(loss)));
    }

    /** Whether it is there to be lost, if only once a trial is over. */
    boolean mayLast(Access access) {
        return gains(access).findAny().isPresent() && standingLosses(access).noneMatch(this::isLasting);
    }

    /** Empty if the access is allowed. */
    Optional<String> objection(Access access) {
        Optional<String> lost = standingLosses(access).findFirst().map(loss -> loss + " reported that as lost");
        return lost.isPresent() || gains(access).findAny().isPresent()
                ? lost
                : Optional.of("no trusted command has shown that gain");
    }
}
