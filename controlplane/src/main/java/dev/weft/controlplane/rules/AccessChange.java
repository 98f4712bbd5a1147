package dev.weft.controlplane.rules;

import java.util.ArrayList;
import java.util.List;

/** A sentence about who gains or loses a tag, or access to what. */
public record AccessChange(boolean isGain, String text) {
    private static final int MAX_NAMES = 8;

    /** A loss, a gain, both or neither for these senders. */
    static List<AccessChange> of(List<String> from, List<String> to, PortSet before, PortSet after) {
        return sentences(list(from), from.size() == 1 ? "s" : "", list(to), before, after);
    }

    static AccessChange ofTag(List<String> who, String tag, boolean isGain) {
        return new AccessChange(
                isGain, list(who) + (isGain ? " gain" : " lose") + (who.size() == 1 ? "s" : "") + " tag:" + tag + ".");
    }

    /** The ports of all other senders, including those that join later. */
    static List<AccessChange> ofAllBut(List<String> named, List<String> to, PortSet before, PortSet after) {
        return sentences("Everybody" + (named.isEmpty() ? "" : " but " + list(named)), "s", list(to), before, after);
    }

    private static List<AccessChange> sentences(
            String who, String verbEnding, String to, PortSet before, PortSet after) {
        List<AccessChange> changes = new ArrayList<>();
        PortSet lost = before.minus(after);
        if (!lost.isEmpty()) {
            String what = after.isEmpty() ? "all access to " + to : "access to " + to + on(lost);
            changes.add(new AccessChange(false, who + " lose" + verbEnding + " " + what + "."));
        }
        PortSet gained = after.minus(before);
        if (!gained.isEmpty()) {
            String ports = after.isAll() ? " on all ports" : on(gained);
            changes.add(new AccessChange(true, who + " gain" + verbEnding + " access to " + to + ports + "."));
        }
        return changes;
    }

    /** Names the ports, or the other ports if that is shorter. */
    static String on(PortSet ports) {
        String these = ports.toString();
        String others = PortSet.ALL.minus(ports).toString();
        return others.length() < these.length() ? " on all ports but " + others : " on port " + these;
    }

    static String list(List<String> names) {
        int shown = names.size() > MAX_NAMES ? MAX_NAMES : names.size() - 1;
        String last = names.size() > MAX_NAMES ? (names.size() - shown) + " more" : names.get(shown);
        return shown == 0 ? last : String.join(", ", names.subList(0, shown)) + " and " + last;
    }
}
