package dev.weft.agent.decision.json;

import java.util.List;

/**
 * A revocation and its consequences.
 *
 * @param id the revoked member, 26 characters
 * @param name its display name
 * @param entry the entry that revokes it, {@code AUTHOR/SEQUENCE}
 * @param time RFC 3339, of that entry
 * @param cut the number of the member's last entry that counts
 * @param alsoOut the members revoked with it: those it invited after the cut, also in a console, those they invited,
 *     and so on
 * @param openInvites names of the still usable invites that it joined with, or that it issued and that were not
 *     withdrawn
 * @param keptOut what it had revoked or withdrawn after the cut, and this node has now revoked or withdrawn again
 * @param restored what it had revoked or withdrawn after the cut, and the request has restored
 * @param notes what was not taken back of the decisions in its console sessions
 * @param ruleNotes about the rules that still mention it, such as that another machine has its name
 */
public record RevocationJson(
        String id,
        String name,
        String entry,
        String time,
        long cut,
        List<NamedNodeJson> alsoOut,
        List<String> openInvites,
        ReadmissionsJson keptOut,
        ReadmissionsJson restored,
        List<String> notes,
        List<String> ruleNotes) {}
