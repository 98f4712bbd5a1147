package dev.weft.agent.http.json;

import java.util.List;

/**
 * The view.
 *
 * @param viewVersion increases with every change on the responding node
 * @param members ordered by id
 */
public record MembersJson(long viewVersion, List<MemberJson> members) {}
