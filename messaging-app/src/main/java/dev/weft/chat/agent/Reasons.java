package dev.weft.chat.agent;

import tools.jackson.databind.JsonNode;

/** Extracts the reason for a member's status from the agent's explanation. */
final class Reasons {
    static final int MAX_LENGTH = 300;

    private Reasons() {}

    /**
     * Adds the entry and reason to a member.
     *
     * @param entry the entry that caused its status; empty to use the newest entry about the member
     * @param explanation the agent's answer to {@code /v1/members/ID/explain}
     */
    static AgentMember explain(AgentMember member, String entry, JsonNode explanation) {
        JsonNode found = null;
        for (JsonNode candidate : explanation.path("entries")) {
            boolean fits = entry.isEmpty() || candidate.path("entry").asString().equals(entry);
            if (fits && !candidate.path("kind").asString().equals("missed-probe")) {
                found = candidate;
            }
        }
        if (found == null) {
            return member.because(entry, "");
        }
        return member.because(
                found.path("entry").asString(), shortened(found.path("text").asString()));
    }

    static String shortened(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "…";
    }
}
