package dev.weft.agent.http.json;

import dev.weft.agent.decision.json.GuestJson;
import dev.weft.agent.decision.json.NamedNodeJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a name stands for, and how this machine gets there.
 *
 * @param kind {@code member}, {@code guest} or {@code host}
 * @param id the id by which rules know it; null for a host
 * @param tags as in force, sorted
 * @param guest null unless it is one
 * @param signedBy the owner who gave the name, or who added or last changed the guest; null for a member
 * @param paths one for each address; empty for a member
 */
public record LookupJson(
        String kind,
        String name,
        @Nullable String id,
        List<String> tags,
        @Nullable GuestJson guest,
        @Nullable NamedNodeJson signedBy,
        List<PathJson> paths) {
    public static final String MEMBER = "member";
    public static final String GUEST = "guest";
    public static final String HOST = "host";

    /**
     * The way from this machine to one address.
     *
     * @param via the member that carries the packets; null if none does
     * @param usable false if it is known that Weft carries no packet there; true is no promise of an answer
     * @param text the way, or the obstacle and its remedy, for people
     */
    public record PathJson(String address, @Nullable NamedNodeJson via, boolean usable, String text) {}
}
