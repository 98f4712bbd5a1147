package dev.weft.agent.http.json;

import dev.weft.agent.decision.json.GuestJson;
import org.jspecify.annotations.Nullable;

/**
 * The member or guest that a name stands for when it is to be put out. It is neither if it is a removed guest.
 *
 * @param member null unless it is one, or was
 * @param guest null unless it is one
 */
public record DeviceJson(
        @Nullable MemberJson member, @Nullable GuestJson guest) {}
