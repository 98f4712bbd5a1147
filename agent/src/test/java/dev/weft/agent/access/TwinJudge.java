package dev.weft.agent.access;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Holds the accesses after a theft against those of its twin. There may be none more. One may be missing only if the
 * preview has named that closing, and the thief has caused it: naming a loss does not justify taking an owner's work.
 *
 * @param before the accesses just before the command that ended the theft
 * @param misdeeds the thief's commands
 */
record TwinJudge(Set<Access> twin, Set<Access> before, List<String> misdeeds, String preview) {
    List<Access> gains(Set<Access> found) {
        return sorted(found.stream().filter(access -> !twin.contains(access)));
    }

    List<Access> losses(Set<Access> found) {
        return sorted(twin.stream().filter(access -> !found.contains(access) && !isNamedClosing(access, found)));
    }

    private static List<Access> sorted(Stream<Access> accesses) {
        return accesses.sorted(Comparator.comparing(Access::toString)).toList();
    }

    private boolean isNamedClosing(Access access, Set<Access> found) {
        String who = access.who();
        if (!who.equals(Machines.SERVER) && !found.contains(Access.key(who))) {
            return thiefTyped("(revoke|invite --replace) " + who)
                    ? stays(who)
                    : thiefTyped("(guest renew|tag set --yes) " + who) && shows("guest +" + who + ": .* -> none");
        } else if (access.isPortOf(Machines.ROUTER) && !found.contains(Access.key(Machines.ROUTER))) {
            return isNamedClosing(Access.key(Machines.ROUTER), found);
        } else if (access.isName()) {
            return thiefTyped("name") && stays(Access.ALIAS);
        } else if (access.equals(Firm.ROUTE)) {
            return thiefTyped("route remove")
                    && (stays(Machines.LAN) || shows("Note: .*" + Machines.LAN + "' stays removed."));
        } else if (access.isRole() && before.contains(access)) {
            // A stranger has given back the role that the thief took, and the preview shows that it goes again.
            return thiefTyped("role set " + who + " (admin|member)") && shows("role +" + who + " .*: owner -> .*");
        } else if (before.contains(access)) {
            return false;
        } else if (access.isRole()) {
            return thiefTyped("role set " + who) && stays(who);
        }
        return (thiefTyped("(rules|tag)") && stays("rules")) || (access.isPort() && isClosedByOwnRules(access));
    }

    /** Only its signer can change an owner's own rules. Those of anna bind the machines that she has invited. */
    private boolean isClosedByOwnRules(Access port) {
        String signers = port.isPortOf(Machines.ROUTER) ? "(anna|router)" : "anna";
        return thiefTyped("rules apply --yes --own")
                && shows("Note: it has changed the own rules of " + signers + ",.*");
    }

    private boolean thiefTyped(String beginning) {
        return misdeeds.stream().anyMatch(command -> command.matches(beginning + "( .*)?"));
    }

    private boolean stays(String subject) {
        return shows(".*stays closed.*\\b" + subject + "\\b.*");
    }

    private boolean shows(String pattern) {
        return preview.lines().anyMatch(line -> line.strip().matches(pattern));
    }
}
