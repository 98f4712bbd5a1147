package dev.weft.agent.http.json;

import java.util.List;

/** The tags that somebody has or that rules know, by name. */
public record TagsJson(List<TagJson> tags) {
    /**
     * One tag.
     *
     * @param used whether a rule in force refers to it
     * @param holders by name
     */
    public record TagJson(String name, boolean used, List<HolderJson> holders) {}

    /**
     * A member or a guest that has a tag.
     *
     * @param source {@link #RULES}, {@link #INVITE} or {@link #GUEST}
     */
    public record HolderJson(String id, String name, String source) {
        /** A line of the network's rules. */
        public static final String RULES = "rules";

        /** The member's invite. */
        public static final String INVITE = "invite";

        /** The terms of the guest. */
        public static final String GUEST = "guest";
    }
}
