package dev.weft.agent.access;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says from the commands and their reports whether somebody may lack an access. What a trusted command has granted goes
 * only by one that was meant to take it, and has shown that loss if it could know of it. A cut, a recovery or a
 * take-back is meant to take only what stems from the commands that it disowns, whatever else it shows.
 */
record Grants(SixthLaw law, Cast cast) {
    /** Those that are in force for certain. */
    Stream<Decision> all() {
        return law.trusted.stream().filter(law::closes);
    }

    /** Empty if the access may be missing. */
    Optional<Decision> standing(Access access) {
        return all().filter(grant -> grant.granted.contains(access))
                .filter(grant -> law.heard.stream()
                        .noneMatch(other -> knew(grant, other)
                                ? hasLapsedUnder(other, grant, access)
                                : holds(other) && takes(other, grant, access)))
                .findFirst();
    }

    /** No command names the beginning among what it knew. */
    private static boolean knew(Decision later, Decision earlier) {
        return earlier.number == 0 || later.knew.contains(earlier);
    }

    /** A cut keeps what its target has closed, and a recovery does not. */
    private boolean holds(Decision closing) {
        return law.opens(closing)
                && law.heard.stream().noneMatch(recovery -> recovery.recovers && disowns(recovery, closing));
    }

    private boolean disowns(Decision remedy, Decision other) {
        return remedy.undoes.contains(other)
                || (remedy.endsTheft
                        && other.isByThief
                        && remedy.losses.contains(Access.role(other.signer, Access.OWNER)));
    }

    private boolean hasLapsedUnder(Decision trial, Decision grant, Access access) {
        return trial.latestEnd != null
                && !law.closes(trial)
                && (grant.isInvite || grant.time.isBefore(trial.latestEnd))
                && aimsAt(trial, access);
    }

    private boolean takes(Decision closing, Decision grant, Access access) {
        if (shows(closing, access)) {
            return !closing.endsTheft || mayUndo(closing, grant, access);
        } else if (closing.endsTheft || !aimsAt(closing, access)) {
            return false;
        } else if (!knew(closing, grant)) {
            // Two versions of the rules, or of one fact, need a finding.
            return access.isPort() && closing.signsRules != grant.signsRules;
        }
        // It could not show the loss of what a trial or a thief was holding back, or a thief was holding open.
        return closing.knew.stream()
                .anyMatch(hiding -> !grant.knew.contains(hiding)
                        && (shows(hiding, access)
                                || (!law.trusted.contains(hiding)
                                        && (hiding.repeats.contains(access) || liftsADeny(hiding, access)))));
    }

    private boolean liftsADeny(Decision decision, Access access) {
        return Report.words(decision.step).contains("-deny") && aimsAt(decision, access);
    }

    private boolean shows(Decision closing, Access access) {
        String place = cast.has(access.who()) ? cast.get(access.who()).place : access.who();
        return closing.taken.contains(access) || closing.taken.contains(Access.place(place));
    }

    private boolean mayUndo(Decision remedy, Decision grant, Access access) {
        Cast.Device holder = cast.get(access.who());
        return remedy.named.stream()
                        .anyMatch(device -> device.place.equals(holder.place) && !remedy.step.contains("take-back"))
                || law.heard.stream()
                        .anyMatch(other -> mayBeOnAVoidBranch(remedy, other) && other.gains.contains(access))
                || law.heard.stream()
                        .filter(other -> disowns(remedy, other))
                        .anyMatch(disowned -> disowned.gains.contains(Access.place(holder.place))
                                || (holder.isGuest() && names(disowned, holder.place))
                                || (access.isPort()
                                        && (grant.isInvite || grant.knew.contains(disowned))
                                        && aimsAt(disowned, access)));
    }

    private static boolean mayBeOnAVoidBranch(Decision remedy, Decision other) {
        return remedy.voidsABranch && remedy.losses.contains(Access.role(other.signer, Access.OWNER));
    }

    /** Whether what was typed concerns the access at all. */
    private boolean aimsAt(Decision decision, Access access) {
        List<String> words = Report.words(decision.step);
        if (!access.isPort() && !access.isTag()) {
            return words.contains(Access.ALIAS) ? access.isName() : words.contains("dns") && access.isQueries();
        } else if (words.contains("undo") || words.contains("job")) {
            return true;
        } else if (words.contains("allow") || words.contains("deny") || words.contains("-deny")) {
            return access.isPort()
                    && (names(decision, access.who()) || words.contains("tag"))
                    && access.fits(words.subList(words.lastIndexOf("to"), words.size()));
        }
        return decision.step.contains("+tag") || names(decision, access.who());
    }

    private boolean names(Decision decision, String place) {
        List<String> words = Report.words(decision.step.substring(decision.step.indexOf(':') + 1));
        return cast.all()
                .anyMatch(device ->
                        device.place.equals(place) && (words.contains(device.label) || words.contains(device.name)));
    }

    private Stream<List<Decision>> concurrentPairs() {
        return law.heard.stream()
                .filter(one -> one.number > 0)
                .flatMap(one -> law.heard.stream()
                        .filter(other -> other.number > one.number && !other.knew.contains(one))
                        .map(other -> List.of(one, other)));
    }

    boolean hasConcurrency() {
        return concurrentPairs().findAny().isPresent();
    }

    /** Whether two signers have not known of each other, and no rules have been signed since that know of both. */
    boolean areRulesApart() {
        return concurrentPairs()
                .anyMatch(pair ->
                        law.trusted.stream().noneMatch(merge -> merge.signsRules && merge.knew.containsAll(pair)));
    }
}
